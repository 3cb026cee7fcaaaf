import { createPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { WebAppPresetId } from '../library/index.ts';
import { challenge } from './challenge.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const shift = { 'web-3': 1, 'web-4': 1, 'web-1': 3 };
const playground = createPlaygroundStep('sandbox-web-app');

export const workshop: WorkshopContent<WebAppPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  shortPlans: {
    45: ['hung-payments', 'bulkhead', 'stall', 'deadlines', 'should-start', 'recap', 'shift'],
    20: ['hung-payments', 'bulkhead', 'stall', 'deadlines', 'recap'],
  },
  csharp: { 'should-start': { minutes: 19 } },
  contingencies: [
    {
      when: '“We have far more than six threads.”',
      then: '“And how many calls a second?” The threads in use are the rate times the wait. At 50 calls a second, a hung provider takes 200 threads in 4 s.',
    },
    {
      when: '“We have a circuit breaker.”',
      then: '“What does it count, and how long is your timeout?” A hung call only counts as a failure once it times out. In the playground, set *Call timeout* to *2 s and a breaker*.',
    },
    {
      when: '“Our health checks would notice.”',
      then: '“What would the load balancer do then?” Every server has the same problem, so there’s no healthy one to send the requests to.',
    },
  ],
};
