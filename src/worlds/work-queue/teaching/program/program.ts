import type { Program } from '../../../shared/programs/program.ts';
import type { WorkQueue } from '../../model/types.ts';
import { isIdle, workerDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { STARTER } from './solutions.ts';

export const workerProgram: Program<WorkQueue> = {
  id: 'worker',
  title: 'Build a worker',
  world: 'work-queue',
  processKind: 'worker',
  driver: workerDriver,
  restartsAfterKill: true,
  isIdle,
  starter: STARTER,
  api: [
    { signature: 'queue.receive()', sentence: 'Waits for a job, and hides it from other workers for 10 s.' },
    { signature: 'queue.delete(job)', sentence: 'Removes the job from the queue for good.' },
    { signature: 'queue.release(job, delayMs?)', sentence: 'Lets the queue deliver the job again, after the delay.' },
    { signature: 'queue.extend(job, ms?)', sentence: 'Restarts the job’s visibility timeout, by default with 10 s.' },
    { signature: 'queue.deadLetter(job, reason?)', sentence: 'Moves the job to the dead-letter queue.' },
    { signature: 'photos.resize(job)', sentence: 'Returns a thumbnail in about 2 s, or throws.' },
    { signature: 'album.save(thumbnail, key?)', sentence: 'Saves it, unless the album has seen this key.' },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'job.id', sentence: 'The same in every delivery.' },
    { signature: 'job.deliveryCount', sentence: 'How many times the queue has delivered it, from 1.' },
    {
      signature: 'error.name',
      sentence:
        'ResizeFailed, Unavailable (an outage), Timeout (no answer in 5 s) or ReceiptExpired (the job is no longer yours).',
    },
    { signature: 'return', sentence: 'Stops the worker for good. Only a crashed worker restarts.' },
  ],
  backgroundCalls: ['queue.extend'],
  limitations: [
    'A key protects only the album. Any other effect, such as an email, can still happen twice.',
    'A resize here is 2 s of work. Work that outlasts the visibility timeout needs `queue.extend` while it runs.',
    'No level needs jitter. Without it, thousands of jobs that failed together retry together.',
    'A real good job can also fail after an outage has used up its deliveries, so someone must watch the dead letters.',
    'A job that kills its worker reaches no `catch`, so limit the deliveries in the queue too.',
  ],
  levels,
  freePlay,
};
