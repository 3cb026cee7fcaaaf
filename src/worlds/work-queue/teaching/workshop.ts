import { createShortPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { WorkQueuePresetId } from '../library/index.ts';
import { playgrounds } from '../picture/playground.ts';
import { challenge } from './challenge.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const shift = { 'queue-1': 1, 'queue-4': 1, 'queue-2': 1 };
const playground = createShortPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<WorkQueuePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  shortPlans: {
    45: ['naive', 'worker-dies', 'starter', 'poison', 'build', 'visibility-too-short', 'recap', 'shift'],
    20: ['naive', 'worker-dies', 'visibility-too-short', 'idempotent', 'recap'],
  },
  csharp: {
    'worker-dies': { minutes: 3.5, note: 'To leave time for C#, go on right after the verdict.' },
    'retry-at-once': { minutes: 3, note: 'To leave time for C#, don’t collect ideas.' },
    starter: { minutes: 1.5, note: 'To leave time for C#, play the recording only once.' },
    build: { minutes: [5, 9, 8] },
    rule: { minutes: 17 },
    'on-result': { minutes: 12 },
    'last-level': { minutes: [3, 8] },
    'break-it': { minutes: 3, note: 'To leave time for C#, let each pair try only one fault.' },
  },
  contingencies: [
    {
      when: '“We use SQS or Kafka, it does all that.”',
      then: '“Does your setup lose jobs or duplicate them? Look up one setting now.” It loses them if a job is acknowledged before the work, and may duplicate them if afterwards. The page “In the cloud” lists the settings.',
    },
    {
      when: '“Just use a lock.” “Just use a transaction.”',
      then: '“Good. What happens if the worker that holds it crashes?” The lock has to expire, or the transaction rolls back. Then another worker takes the job, and may repeat what happened outside the database.',
    },
    {
      when: 'A pair has passed its levels early',
      then: '“No level needs jitter. Add it, and pass them all again.”',
      of: ['build'],
    },
    {
      when: '“Our workers never crash.”',
      then: '“Do you deploy?” A deploy stops workers too, and they may be in the middle of a job. After the step “Two deliveries, one result”, press *Tools* and open “Exactly once, deploys and batches”.',
      of: ['idempotent'],
    },
  ],
};
