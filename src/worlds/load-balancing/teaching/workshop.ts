import { createShortPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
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

const shift = { 'balancer-1': 1, 'balancer-4': 1, 'balancer-2': 1 };
const playground = createShortPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<DistributionPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  names: { beside: 'C#', pairs: names },
  shortPlans: {
    45: [
      'game',
      'round-robin',
      'slow-worker',
      'overload',
      'your-balancer',
      'build',
      'retries',
      'retry-budget',
      'recap',
      'shift',
    ],
    20: ['game', 'round-robin', 'slow-worker', 'overload', 'recap'],
  },
  csharp: {
    game: { minutes: 3.5, note: 'To leave time for C#, leave out round two.' },
    overload: { minutes: 4, note: 'To leave time for C#, show the solution once the first people have met the goal.' },
    'your-settings': { minutes: 4, note: 'To leave time for C#, hear only one answer.' },
    build: { minutes: [6, 10] },
    'choose-worker': { minutes: 17 },
    admit: { minutes: 12 },
    'build-failures': { minutes: [10, 4] },
    'build-overload': { minutes: 8 },
    'last-level': { minutes: 6 },
    'circuit-breaker': { minutes: 4.5, note: 'To leave time for C#, run only one wrong fix before the right one.' },
    'retry-budget': { minutes: 3.5, note: 'To leave time for C#, run only one wrong fix before the right one.' },
    'break-it': { minutes: 1, note: 'To leave time for C#, try one fault, on the screen only.' },
  },
  contingencies: [
    {
      when: '“The game is unfair, I was too slow.”',
      then: '“A load balancer that takes too long to decide has the same problem. Look at the jobs that waited for you.”',
      of: ['game'],
    },
    {
      when: '“We use Kubernetes, it balances.”',
      then: '“A Service picks a pod only once per connection. Do your clients keep their connections open?” If they do, as with gRPC, all of a connection’s requests go to one pod, however busy it is.',
    },
    {
      when: '“Just add workers.”',
      then: '“How long does one take to start?” If that’s longer than clients will wait, the new worker comes too late for the jobs in the queue. At “When you are full”, open “Why not add workers?”.',
      of: ['build-overload'],
    },
    {
      when: '“We only see errors when we deploy.”',
      then: 'At “Check these on Monday”, press *Tools*, and open “Errors at every deploy”.',
      of: ['recap'],
    },
  ],
};
