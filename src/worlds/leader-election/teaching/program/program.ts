import { getProcess, getProcesses } from '../../../../simulation/kernel/processLookup.ts';
import { getPendingCalls } from '../../../../simulation/programs/protocol.ts';
import { BROKER } from '../../../shared/model/addresses.ts';
import type { Program } from '../../../shared/programs/program.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import type { LeaderElection, View } from '../../model/types.ts';
import { coordinatorDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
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
  starter: STARTER,
  api: [
    {
      signature: 'lock.acquire(ttlMs)',
      sentence: 'Returns a new lease, even if you hold one, or null if another does.',
    },
    { signature: 'lock.renew(lease)', sentence: 'Restarts the lease’s time. Throws LeaseLost if it has ended.' },
    { signature: 'lock.release(lease)', sentence: 'Ends the lease early.' },
    { signature: 'jobs.next()', sentence: 'Waits for the oldest unassigned job. Others can get it too.' },
    { signature: 'jobs.plan(job)', sentence: 'Takes a while to choose a worker, and returns the plan.' },
    {
      signature: 'storage.write(plan, token?)',
      sentence: 'Assigns the job, even a second time. Throws StaleToken if storage has seen a higher fencing token.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'lease.token', sentence: 'The fencing token: a number that rises with each new lease.' },
    {
      signature: 'error.name',
      sentence:
        'LeaseLost, StaleToken, or Timeout after 30 s without an answer. A call that timed out may have worked. After an uncaught error, the process restarts in 5 s.',
    },
  ],
  backgroundCalls: ['lock.renew', 'lock.release'],
  levels,
  freePlay,
  limitations: [
    'Fencing isn’t exactly-once. An old leader’s write still gets in if it arrives before the new leader’s first one, and so does a late write of the same leader. Make the write idempotent too.',
    'After a leader crashes, no job is assigned until its lease expires. Without the lock service, nobody can take over.',
    'A leader that renews its lease while its work is stuck keeps the standbys out.',
    'No level has a wrong clock. At work, measure a deadline with a monotonic clock, and leave a margin for drift.',
  ],
};
