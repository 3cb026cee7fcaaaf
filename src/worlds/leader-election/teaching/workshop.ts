import { createShortPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { LeaderElectionPresetId } from '../library/index.ts';
import { playgrounds } from '../picture/playground.ts';
import { challenge } from './challenge.ts';
import { names } from './names.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const shift = { 'leader-1': 1, 'leader-5': 1, 'leader-2': 1 };
const playground = createShortPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<LeaderElectionPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  names: { beside: 'elsewhere', pairs: names },
  shortPlans: {
    45: ['one-in-charge', 'cut-off', 'lease', 'build', 'pause', 'add-token', 'recap', 'shift'],
    20: ['one-in-charge', 'cut-off', 'lease', 'kill', 'recap'],
  },
  csharp: {
    build: {
      minutes: [10, 3.5],
      suppliedLevel: 'long-job',
      note: 'At *Long job*, pairs press *Show the C#* and paste our solution.',
    },
    rule: { minutes: 18 },
    'build-deadline': { minutes: 12, suppliedLevel: 'long-job' },
    'add-token': { minutes: 6, suppliedLevel: 'long-job' },
    'last-level': { minutes: [3, 5] },
    accept: { minutes: 10 },
    lease: { minutes: 4, note: 'To leave time for C#, run only one wrong fix before the right one.' },
    fencing: { minutes: 5, note: 'To leave time for C#, run only one wrong fix before the right one.' },
    'break-it': { minutes: 1, note: 'To leave time for C#, try one fault, on the screen only.' },
  },
  contingencies: [
    {
      when: '“Just ask the lock service before each write.”',
      then: '“Good. When would a freeze have to come to defeat that?” Between the lock service’s answer and the write. Run that option in the step “A zombie’s write”.',
      of: ['fencing'],
    },
    {
      when: '“Isn’t the fencing token the same as Raft’s term?”',
      then: '“It’s the same idea: each new leader gets a higher number.”',
      of: ['fencing', 'add-token', 'last-level'],
    },
    {
      when: '“Now the lock service is the single point of failure.”',
      then: '“Here, yes. A real one, such as etcd, runs on several servers, so it needs a quorum itself: a majority of them.”',
      of: ['lease', 'build'],
    },
    {
      when: '“We don’t have a leader.”',
      then: '“Who runs your nightly job? What if two servers think that it’s their turn?” Then the job runs twice.',
    },
  ],
};
