import type { Program } from '../../../shared/programs/program.ts';
import type { Distribution } from '../../model/types.ts';
import { balancerDriver, isIdle } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { STARTER } from './solutions.ts';

export const balancerProgram: Program<Distribution> = {
  id: 'balancer',
  title: 'Build a load balancer',
  world: 'distribution',
  processKind: 'dispatcher',
  driver: balancerDriver,
  restartsAfterKill: true,
  isIdle,
  starter: STARTER,
  api: [
    { signature: 'requests.next()', sentence: 'Waits for a request with one job. Its client times out after 10 s.' },
    { signature: 'requests.reject(request)', sentence: 'Tells the client “not now”, like HTTP 503. That is final.' },
    {
      signature: 'http.send(worker, request, timeoutMs?)',
      sentence: 'Returns once the worker has sent the client its result. If it throws, retry or reject.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'workers', sentence: 'An array of four names. A worker does a job in 1 s, and queues the others.' },
    {
      signature: 'error.name',
      sentence:
        'ServerError (the job or connection failed), or Timeout (by default after 10 s; the worker keeps the job).',
    },
  ],
  backgroundCalls: ['requests.reject', 'http.send'],
  limitations: [
    'A call that timed out may still succeed, so a retry can do a job twice. Retry only idempotent requests.',
    'Every job here takes 1 s. Real ones vary, so take your timeout and limit from measured latencies.',
    'Every error here is the worker’s fault. A request that fails everywhere can take healthy workers out.',
    'These clients never retry. Real ones do, and their attempts multiply with yours.',
    'The balancer is a single point of failure, and a second one would not see its open calls.',
  ],
  levels,
  freePlay,
};
