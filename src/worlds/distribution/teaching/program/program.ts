import { createAddress } from '../../../../simulation/kernel/addresses.ts';
import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Program } from '../../../shared/programs/program.ts';
import type { Distribution } from '../../model/types.ts';
import { nobodyGivesUp, succeedAtLeast } from './checks.ts';
import { balancerDriver } from './driver.ts';
import { EJECT_BROKEN, LEAST_OUTSTANDING, RETRY, ROUND_ROBIN, SHED, STARTER } from './solutions.ts';

const parameters = {
  workers: 4,
  arrivalRatePerSecond: 2.5,
  itemCount: 50,
  processingMs: 1_000,
  clientTimeoutMs: 10_000,
  failAfterMs: 100,
  linkMs: 80,
} as const satisfies ParamOverrides<Distribution>;

/** The seeds take turns, so that no program can know which worker is hit. */
const pickWorker = (seed: number): number => 1 + (seed % parameters.workers);

export const balancerProgram: Program<Distribution> = {
  id: 'balancer',
  title: 'Build a load balancer',
  world: 'distribution',
  processKind: 'dispatcher',
  driver: balancerDriver,
  starter: STARTER,
  api: [
    { signature: 'requests.next()', sentence: 'Waits for a request with a job. Its client gives up after 10 s.' },
    { signature: 'requests.reject(request)', sentence: 'Tells the client “not now”, like HTTP 503.' },
    {
      signature: 'http.send(worker, request, timeoutMs?)',
      sentence: 'Waits until the worker has answered the client. Throws ServerError if that was an error.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'workers', sentence: 'Four names. A worker does one job a second, and queues the others.' },
    { signature: 'error.name', sentence: 'ServerError, or Timeout (by default after 10 s). The worker isn’t told.' },
  ],
  backgroundCalls: ['requests.reject', 'http.send'],
  levels: [
    {
      id: 'spread',
      title: 'Spread',
      brief: 'Five jobs arrive every two seconds. That is too much for two workers, and easy for four.',
      hint: 'Use the workers in turn. And don’t wait for one answer before you take the next request.',
      solution: ROUND_ROBIN,
      introduces: ['requests.next', 'http.send', 'workers'],
      untilMs: 32_000,
      parameters,
      getScript: () => [],
      checks: [succeedAtLeast(85, 5), nobodyGivesUp],
    },
    {
      id: 'slow-worker',
      title: 'Slow worker',
      brief: 'One worker takes eight times as long as the others.',
      hint: 'Count each worker’s unanswered requests, and choose the worker with the fewest.',
      solution: LEAST_OUTSTANDING,
      introduces: ['http.send', 'workers'],
      untilMs: 44_000,
      parameters: { ...parameters, itemCount: 80 },
      getScript: (seed) => [{ atMs: 0, do: 'slow', target: createAddress('worker', pickWorker(seed)), factor: 8 }],
      checks: [succeedAtLeast(85, 5)],
    },
    {
      id: 'dead-worker',
      title: 'Crashed worker',
      brief: 'A worker is killed. It sends no error: it just never answers.',
      hint: 'Give `http.send` a timeout that a busy worker can meet, and then try another. The dead one will look idle.',
      solution: RETRY,
      introduces: ['http.send', 'error.name'],
      untilMs: 32_000,
      parameters,
      getScript: (seed) => [
        { atMs: around(3_000, seed), do: 'crash', target: createAddress('worker', pickWorker(seed)) },
      ],
      checks: [nobodyGivesUp, succeedAtLeast(85)],
    },
    {
      id: 'broken-worker',
      title: 'Broken worker',
      brief: 'One worker after another fails every job for 15 s. It fails fast, so it is never busy.',
      hint: 'After an error, leave that worker out for some seconds. Then give it another chance.',
      solution: EJECT_BROKEN,
      introduces: ['http.send', 'error.name'],
      untilMs: 64_000,
      parameters: { ...parameters, itemCount: 130 },
      getScript: (seed) =>
        [0, 1, 2].map((k) => ({
          atMs: 2_000 + k * 15_000,
          do: 'set',
          parameter: 'brokenWorkers',
          value: [pickWorker(seed + k)],
        })),
      checks: [succeedAtLeast(80), nobodyGivesUp],
    },
    {
      id: 'overload',
      title: 'Overload',
      brief: 'Eight jobs arrive each second, and the workers can do four.',
      hint: 'Limit the unanswered requests of each worker, and reject the rest at once.',
      solution: SHED,
      introduces: ['requests.next', 'requests.reject'],
      untilMs: 46_000,
      parameters: { ...parameters, arrivalRatePerSecond: 8, itemCount: 280 },
      getScript: () => [],
      checks: [nobodyGivesUp, succeedAtLeast(35)],
    },
  ],
};
