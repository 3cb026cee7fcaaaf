import { createShortPlaygroundStep } from '../../../curriculum/playgroundStep.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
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

const playground = createShortPlaygroundStep(playgrounds[0]!);

export const workshop: WorkshopContent<LeaderElectionPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: [...reflect, playground] },
  verdicts,
  challenge,
  names: { beside: 'elsewhere', pairs: names },
  shortPlans: {
    45: [
      'one-in-charge',
      'cut-off',
      'lease',
      'starter',
      'slow-clock',
      'one-winner',
      'build',
      'pause',
      'fencing',
      'recap',
    ],
    20: ['one-in-charge', 'cut-off', 'lease', 'kill', 'recap'],
  },
  contingencies: [
    {
      when: '“Just ask the lock service before each write.”',
      then: '“Good. When would a freeze have to come to defeat that?” Run that option in the step “A zombie’s write”.',
      of: ['fencing'],
    },
    {
      when: '“Isn’t the fencing token the same as Raft’s term?”',
      then: '“Yes! Keep that for Workshop 4.”',
      of: ['fencing', 'last-level'],
    },
    {
      when: '“We don’t have a leader.”',
      then: '“Who runs your nightly job? What if two servers think that it is their turn?”',
    },
  ],
};
