import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Program } from '../../../shared/programs/program.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { LeaderElection } from '../../model/types.ts';
import { assignedOnce, assignedWithin } from './checks.ts';
import { coordinatorDriver } from './driver.ts';
import { FENCE, KEEP_ALIVE, LOCK, RENEW, STARTER, STEP_DOWN } from './solutions.ts';

const parameters = {
  expiryJudgedBy: 'service',
  arrivalRatePerSecond: 0.5,
  prepareMs: 800,
  linkMs: 100,
  linkJitterMs: 30,
} as const satisfies ParamOverrides<LeaderElection>;

export const coordinatorProgram: Program<LeaderElection> = {
  id: 'coordinator',
  title: 'Build a leader election',
  world: 'leader-election',
  processKind: 'coordinator',
  driver: coordinatorDriver,
  starter: STARTER,
  api: [
    { signature: 'lock.acquire(ttlMs)', sentence: 'Returns a lease for this long, or null if another holds one.' },
    { signature: 'lock.renew(lease)', sentence: 'Starts the lease’s time again. Too late, it throws LeaseLost.' },
    { signature: 'lock.release(lease)', sentence: 'Ends the lease early.' },
    { signature: 'jobs.next()', sentence: 'Waits for the oldest unassigned job. Others can get it too.' },
    { signature: 'jobs.plan(job)', sentence: 'Takes a while to choose a worker, and returns the plan.' },
    {
      signature: 'storage.write(plan, token?)',
      sentence: 'Assigns the job. Throws StaleToken if storage has seen a higher token.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time, which setInterval and performance.now use too.' },
    { signature: 'lease.token', sentence: 'Higher than that of every earlier lease.' },
    { signature: 'error.name', sentence: 'One of the names above, or Timeout after 30 s without an answer.' },
  ],
  levels: [
    {
      id: 'one-leader',
      title: 'One leader',
      brief: 'Three coordinators run your code, and all see the same jobs.',
      hint: 'Work only once `lock.acquire` has returned a lease. For now, it may be a very long one.',
      solution: LOCK,
      introduces: ['lock.acquire', 'jobs.next', 'sleep'],
      untilMs: 35_000,
      parameters,
      getScript: () => [],
      checks: [assignedOnce, assignedWithin(25)],
    },
    {
      id: 'failover',
      title: 'Failover',
      brief: 'The leader is killed, and stays down. Nobody gets a lease until its own has run out.',
      hint: 'Take a lease of a few seconds, and renew it while you work. The others must keep asking.',
      solution: RENEW,
      introduces: ['lock.acquire', 'lock.renew'],
      untilMs: 45_000,
      parameters,
      // Some seeds hit the first job, so that a long lease for that job alone doesn't get through the next level.
      getScript: (seed) => [{ atMs: seed % 5 === 0 ? 3_200 : around(6_000, seed), do: 'crash', target: 'leader' }],
      checks: [assignedOnce, assignedWithin(25)],
    },
    {
      id: 'long-job',
      title: 'Long job',
      brief: 'There is only one job, but planning it takes 35 s.',
      hint: 'Nothing in your loop runs while it waits for the plan. Renew beside it, with `setInterval` or a second loop.',
      solution: KEEP_ALIVE,
      introduces: ['lock.renew', 'sleep'],
      untilMs: 75_000,
      parameters: { ...parameters, itemCount: 1, prepareMs: 35_000 },
      getScript: () => [],
      checks: [assignedOnce, assignedWithin(50)],
    },
    {
      id: 'cut-off',
      title: 'Cut off',
      brief: 'The leader still reaches storage, but not the lock service. Its renewals don’t fail: they hang.',
      hint: 'Nobody tells you that your lease has ended. Note when you sent the last renewal that worked, and stop in time.',
      solution: STEP_DOWN,
      introduces: ['lock.renew', 'sleep', 'error.name'],
      untilMs: 45_000,
      parameters,
      getScript: (seed) => [{ atMs: around(6_000, seed), do: 'cut', from: 'leader', to: LOCK_SERVICE, bothWays: true }],
      checks: [assignedOnce, assignedWithin(25)],
    },
    {
      id: 'frozen',
      title: 'Frozen',
      brief: 'The leader freezes for 35 s. In every other run, its last write is held up on the way for as long.',
      hint: 'No check of yours can stop a write that has already left. Storage can, if the write has `lease.token`.',
      solution: FENCE,
      introduces: ['storage.write', 'lease.token'],
      untilMs: 55_000,
      parameters,
      getScript: (seed) => [
        ...(seed % 2 === 1 ? [{ atMs: around(4_000, seed), do: 'delay', kind: 'write', byMs: 35_000 } as const] : []),
        { atMs: around(7_000, seed), do: 'pause', target: 'leader', forMs: 35_000 },
      ],
      checks: [assignedOnce, assignedWithin(30)],
    },
  ],
};
