import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Program } from '../../../common/programs/program.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import type { LeaderElection, View } from '../../model/types.ts';
import { coordinatorDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { describeOutcome } from './outcome.ts';
import { STARTER } from './solutions.ts';

/** Every job is done, and no write is being planned or on its way. */
function isIdle(view: View): boolean {
  const board = getProcess(view, BROKER)?.data;
  if (board === undefined || board.submitted < view.parameters.itemCount || board.waiting.length > 0) return false;
  if (getProcess(view, STORAGE)?.data?.open.length !== 0) return false;
  if (view.inFlight().some(({ message }) => message.kind === 'write')) return false;
  return getProcesses(view, 'coordinator').every((process) => {
    const isWorking = getPendingCalls(process)?.some(({ name }) => name === 'jobs.plan' || name === 'storage.write');
    return process.status !== 'paused' && !isWorking;
  });
}

export const coordinatorProgram: Program<LeaderElection> = {
  id: 'coordinator',
  title: 'Build a leader election',
  world: 'leader-election',
  processKind: 'coordinator',
  driver: coordinatorDriver,
  isIdle,
  describeOutcome,
  starter: STARTER,
  api: [
    {
      signature: 'lock.acquire(ttlMs)',
      sentence:
        'Returns a new lease, or null if another coordinator holds the lease. If you already hold it, you get a new one.',
    },
    {
      signature: 'lock.renew(lease)',
      sentence: 'Restarts the lease’s countdown. Throws LeaseLost if the lease has already ended.',
    },
    { signature: 'lock.release(lease)', sentence: 'Ends the lease early.' },
    {
      signature: 'jobs.next()',
      sentence: 'Waits for the oldest unassigned job. Other coordinators can get the same job.',
    },
    {
      signature: 'jobs.plan(job)',
      sentence: 'Chooses a worker for the job and returns that plan. This takes a while.',
    },
    {
      signature: 'storage.write(plan, token?)',
      sentence:
        'Assigns the job, even if it’s already assigned. Throws StaleToken if storage has seen a higher fencing token.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'lease.token', sentence: 'The fencing token: a number that goes up with each new lease.' },
    {
      signature: 'error.name',
      sentence:
        '`LeaseLost`, `StaleToken` or `Timeout`. A call times out after 30 s without an answer, but it may still have worked. If you don’t catch an error, your process restarts 5 s later.',
    },
  ],
  backgroundCalls: ['lock.renew', 'lock.release'],
  levels,
  freePlay,
  limitations: [
    'Fencing doesn’t guarantee exactly-once. Storage still accepts an old leader’s write if it arrives before the new leader’s first write. It also accepts a late write from the same leader, so make your writes idempotent too.',
    'When the leader crashes, no jobs are assigned until its lease expires. And while the lock service is unavailable, nobody can take over.',
    'If the leader’s work gets stuck but it keeps renewing its lease, no standby can take over.',
    'The clocks in these levels are always right. In production, measure deadlines with a monotonic clock (one that never jumps) and leave a margin for drift.',
  ],
};
