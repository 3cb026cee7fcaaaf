import type { Program } from '../../../common/programs/program.ts';
import type { Distribution } from '../../model/types.ts';
import { balancerDriver, isIdle } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { describeOutcome } from './outcome.ts';
import { STARTER } from './solutions.ts';

export const balancerProgram: Program<Distribution> = {
  id: 'balancer',
  title: 'Build a load balancer',
  world: 'distribution',
  processKind: 'dispatcher',
  driver: balancerDriver,
  restartsAfterKill: true,
  isIdle,
  describeOutcome,
  starter: STARTER,
  api: [
    {
      signature: 'requests.next()',
      sentence: 'Waits for the next request, which carries one job. The client times out after 10 s.',
    },
    {
      signature: 'requests.reject(request)',
      sentence: 'Tells the client “not now”, like HTTP 503. You can’t take a rejection back.',
    },
    {
      signature: 'http.send(worker, request, timeoutMs?)',
      sentence:
        'Sends the request to a worker, and returns once that worker has sent the result to the client. If it throws, retry or reject the request.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    {
      signature: 'workers',
      sentence: 'An array of the four workers’ names. Each worker does one job at a time, in 1 s, and queues the rest.',
    },
    {
      signature: 'error.name',
      sentence:
        '`ServerError` (the job or the connection failed) or `Timeout` (no answer in time, 10 s by default). After a timeout, the worker still keeps the job.',
    },
  ],
  backgroundCalls: ['requests.reject', 'http.send'],
  limitations: [
    'A call that timed out may still succeed, so a retry can run the job twice. Only retry requests that are idempotent (safe to repeat).',
    'At most two workers go silent at the same time here, so retries without an overall deadline can pass by luck. Give each request one deadline for all its attempts.',
    'Every job takes 1 s here. Real jobs vary, so base your timeout and your limit on measured latencies.',
    'Every error here is the worker’s fault. In a real system, a request that fails on every worker can take healthy workers out of rotation.',
    'These clients never retry. Real clients do, and their retries multiply with yours.',
    'Your balancer is a single point of failure. If you add a second balancer, it won’t see the calls that the first one has in flight.',
  ],
  levels,
  freePlay,
};
