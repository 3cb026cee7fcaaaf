import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Program } from '../../../shared/programs/program.ts';
import type { WorkQueue } from '../../model/types.ts';
import {
  everyPhotoSaved,
  poisonSetAside,
  queueEndsEmpty,
  refusedAtMost,
  retriedWithin,
  savedOnce,
  staysUp,
} from './checks.ts';
import { workerDriver } from './driver.ts';
import { BACK_OFF, DEAD_LETTER, DELETE_LAST, IDEMPOTENT, RETRY, STARTER } from './solutions.ts';

const parameters = {
  workers: 3,
  itemCount: 12,
  arrivalRatePerSecond: 0.6,
  processingMs: 1_200,
  failAfterMs: 600,
  failureProbability: 0.25,
  visibilityTimeoutMs: 10_000,
  linkMs: 250,
  storeLinkMs: 200,
  linkJitterMs: 40,
  dependencyConcurrency: 12,
  dependencyMs: 100,
  dependencyRefuseMs: 50,
  // Neither limit is ever reached. They make the picture show the dead letters and the floor.
  maxReceiveCount: 1_000,
  deadLetterRetentionMs: 3_600_000,
} as const satisfies ParamOverrides<WorkQueue>;

export const workerProgram: Program<WorkQueue> = {
  id: 'worker',
  title: 'Build a worker',
  world: 'work-queue',
  processKind: 'worker',
  driver: workerDriver,
  restartsAfterKill: true,
  starter: STARTER,
  api: [
    { signature: 'queue.receive()', sentence: 'Waits for a job, and hides it from other workers for 10 s.' },
    { signature: 'queue.delete(job)', sentence: 'Removes the job for good.' },
    { signature: 'queue.release(job, delayMs?)', sentence: 'Gives the job back, to be delivered after the delay.' },
    { signature: 'queue.extend(job, ms?)', sentence: 'Keeps the job hidden for this long from now.' },
    { signature: 'queue.deadLetter(job, reason?)', sentence: 'Moves the job to the dead-letter queue.' },
    { signature: 'photos.resize(job)', sentence: 'Returns a thumbnail, or throws ResizeFailed or Unavailable.' },
    { signature: 'album.save(thumbnail, key?)', sentence: 'Saves it, unless the album has seen this key.' },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'job.id', sentence: 'The same in every delivery.' },
    { signature: 'job.deliveryCount', sentence: 'How often the queue has delivered it, from 1.' },
    { signature: 'error.name', sentence: 'ResizeFailed, Unavailable, ReceiptExpired, or Timeout after 5 s.' },
  ],
  levels: [
    {
      id: 'failures',
      title: 'Failures',
      brief: 'Three workers run your code. One resize in four fails, but a later try works.',
      hint: 'Catch the error. Then call `photos.resize` again, or `queue.release` a job that you haven’t deleted.',
      solution: RETRY,
      introduces: ['queue.receive', 'queue.delete', 'queue.release', 'photos.resize'],
      untilMs: 60_000,
      parameters,
      getScript: () => [],
      checks: [everyPhotoSaved, retriedWithin(6), queueEndsEmpty],
    },
    {
      id: 'crashes',
      title: 'Crashes',
      brief: 'Workers are killed in the middle of a job. They restart after 5 s, and remember nothing.',
      hint: 'No `catch` or `finally` runs in a killed process. But the queue delivers a job again until it is deleted.',
      solution: DELETE_LAST,
      introduces: ['queue.receive', 'queue.delete', 'queue.release'],
      untilMs: 70_000,
      parameters,
      getScript: (seed) =>
        [4_000, 12_000].map((ms) => ({ atMs: around(ms, seed), do: 'crash', target: 'busy-worker' })),
      checks: [everyPhotoSaved, queueEndsEmpty],
    },
    {
      id: 'outage',
      title: 'Outage',
      brief: 'The photo store is down for 40 s. Don’t flood it, and don’t give up.',
      hint: 'Wait longer after each failure. `queue.release` takes a delay, and `job.deliveryCount` rises.',
      solution: BACK_OFF,
      introduces: ['queue.release', 'job.deliveryCount', 'sleep'],
      untilMs: 130_000,
      parameters: { ...parameters, itemCount: 8 },
      getScript: (seed) => [
        { atMs: around(4_000, seed), do: 'outage' },
        { atMs: around(44_000, seed), do: 'recover' },
      ],
      checks: [everyPhotoSaved, refusedAtMost(50), staysUp, queueEndsEmpty],
    },
    {
      id: 'poison',
      title: 'Poison',
      brief: 'Two photos are broken, and fail every time. Their error looks like any other failed resize.',
      hint: 'Give up after a few deliveries, with `queue.deadLetter`. An outage is not the photo’s fault.',
      solution: DEAD_LETTER,
      introduces: ['queue.deadLetter', 'error.name'],
      untilMs: 240_000,
      parameters,
      getParameters: (seed) => ({ poisonItems: [2 + (seed % 4), 7 + (seed % 3)] }),
      getScript: () => [],
      checks: [everyPhotoSaved, poisonSetAside, queueEndsEmpty],
    },
    {
      id: 'duplicates',
      title: 'Duplicates',
      brief:
        'A worker freezes for 14 s, so the queue gives its job to another. Later, a save times out, and may or may not have worked.',
      hint: 'No worker can know what another has saved. The album can, if `album.save` gets a key.',
      solution: IDEMPOTENT,
      introduces: ['album.save', 'job.id'],
      untilMs: 80_000,
      parameters,
      getScript: (seed) => [
        { atMs: around(1_500, seed), do: 'pause', target: 'busy-worker', forMs: 14_000 },
        { atMs: around(16_000, seed), do: 'drop', kind: seed % 2 === 1 ? 'stored' : 'store' },
      ],
      checks: [everyPhotoSaved, savedOnce, queueEndsEmpty],
    },
  ],
};
