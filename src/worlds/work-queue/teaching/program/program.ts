import type { Program } from '../../../common/programs/program.ts';
import type { WorkQueue } from '../../model/types.ts';
import { isIdle, workerDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { describeOutcome } from './outcome.ts';
import { STARTER } from './solutions.ts';

export const workerProgram: Program<WorkQueue> = {
  id: 'worker',
  title: 'Build a worker',
  world: 'work-queue',
  processKind: 'worker',
  driver: workerDriver,
  restartsAfterKill: true,
  isIdle,
  describeOutcome,
  starter: STARTER,
  api: [
    { signature: 'queue.receive()', sentence: 'Waits for a job and hides it from other workers for 10 s.' },
    { signature: 'queue.delete(job)', sentence: 'Removes the job from the queue for good.' },
    {
      signature: 'queue.release(job, delayMs?)',
      sentence: 'Returns the job to the queue, which can deliver it again after the delay.',
    },
    {
      signature: 'queue.extend(job, ms?)',
      sentence: 'Restarts the job’s visibility timeout, for `ms` (10 s by default).',
    },
    { signature: 'queue.deadLetter(job, reason?)', sentence: 'Moves the job to the dead-letter queue.' },
    { signature: 'photos.resize(job)', sentence: 'Returns a thumbnail after about 2 s, or throws an error.' },
    {
      signature: 'album.save(thumbnail, key?)',
      sentence: 'Saves the thumbnail. If the album has already seen this key, nothing is saved.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'job.id', sentence: 'The job’s id, which stays the same in every delivery.' },
    { signature: 'job.deliveryCount', sentence: 'How many times the job has been delivered, starting at 1.' },
    {
      signature: 'error.name',
      sentence:
        '`ResizeFailed`, `Unavailable` (an outage), `Timeout` (no answer in 5 s) or `ReceiptExpired` (the job is no longer yours).',
    },
    { signature: 'return', sentence: 'Stops the worker for good. Only a crashed worker restarts.' },
  ],
  backgroundCalls: ['queue.extend'],
  limitations: [
    'An idempotency key only protects the album. Any other side effect, such as sending an email, can still happen twice.',
    'A resize takes only 2 s here. If your work takes longer than the visibility timeout, call `queue.extend` while it runs.',
    'These levels don’t need jitter (a random variation in the delay). But without it, thousands of jobs that failed together also retry together.',
    'In a real system, a valid job can also fail after an outage has used up its deliveries. It then becomes a dead letter, so someone has to watch the dead-letter queue.',
    'If a job kills its worker, your `catch` never runs, so set a delivery limit on the queue too.',
  ],
  levels,
  freePlay,
};
