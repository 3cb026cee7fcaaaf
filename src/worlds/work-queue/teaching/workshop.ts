import { createShortPlaygroundStep } from '../../../curriculum/playgroundStep.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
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

const playground = createShortPlaygroundStep(playgrounds[0]!);

export const workshop: WorkshopContent<WorkQueuePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: [...reflect, playground] },
  verdicts,
  challenge,
  shortPlans: {
    45: ['naive', 'worker-dies', 'retry-at-once', 'exponential', 'starter', 'poison', 'your-worker', 'build', 'recap'],
    20: ['naive', 'worker-dies', 'visibility-too-short', 'idempotent', 'recap'],
  },
  contingencies: [
    {
      when: '“We use SQS or Kafka, it does all that.”',
      then: '“Does your setup lose jobs or duplicate them? Look up one setting now.” The page “In the cloud” lists the settings.',
    },
    {
      when: '“Just use a lock.” “Just use a transaction.”',
      then: '“Good. What happens if the worker that holds it crashes?”',
    },
    {
      when: 'A pair has passed its levels early',
      then: '“No level needs jitter. Add it, and pass them all again.”',
      of: ['build'],
    },
    {
      when: '“Our workers never crash.”',
      then: '“Do you deploy?” After the step “Two deliveries, one result”, press *Tools* and open “Exactly once, deploys and batches”.',
      of: ['idempotent'],
    },
  ],
};
