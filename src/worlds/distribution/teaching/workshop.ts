import { createShortPlaygroundStep } from '../../../curriculum/playgroundStep.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
import type { DistributionPresetId } from '../library/index.ts';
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

export const workshop: WorkshopContent<DistributionPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: [...reflect, playground] },
  verdicts,
  challenge,
  names: { beside: 'C#', pairs: names },
  shortPlans: {
    45: [
      'game',
      'round-robin',
      'slow-worker',
      'overload',
      'your-settings',
      'your-balancer',
      'build',
      'retries',
      'retry-budget',
      'recap',
    ],
    20: ['game', 'round-robin', 'slow-worker', 'overload', 'recap'],
  },
  contingencies: [
    {
      when: '“The game is unfair, I was too slow.”',
      then: '“A load balancer that takes too long to decide has the same problem. Look at the jobs that waited for you.”',
      of: ['game'],
    },
    {
      when: '“We use Kubernetes, it balances.”',
      then: '“It picks a pod only once per connection. Do your clients keep their connections open?”',
    },
    {
      when: '“Just add workers.”',
      then: '“How long does one take to start?” At “When you are full”, open “Why not add workers?”.',
      of: ['build-overload'],
    },
    {
      when: '“We only see errors when we deploy.”',
      then: 'At “Check these on Monday”, press *Tools*, and open “Errors at every deploy”.',
      of: ['recap'],
    },
  ],
};
