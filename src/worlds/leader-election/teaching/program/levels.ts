import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import type { ScenarioEntry } from '../../../../simulation/scenarios/types.ts';
import { createFreePlay } from '../../../shared/programs/freePlay.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Level } from '../../../shared/programs/program.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { LeaderElection } from '../../model/types.ts';
import { assignedOnce, assignedWithin } from './checks.ts';
import { describeFencing, describeLease, describeRecovery, describeRenewal, describeStepDown } from './patterns.ts';
import { BAD_DAY, CUT_OFF, FROZEN, LONG_JOB, ONE_LEADER } from './solutions.ts';

type Script = readonly ScenarioEntry<LeaderElection>[];

const parameters = {
  expiryJudgedBy: 'service',
  plainJobs: true,
  arrivalRatePerSecond: 0.5,
  prepareMs: 800,
  linkMs: 100,
  linkJitterMs: 30,
} as const satisfies ParamOverrides<LeaderElection>;

/** Time for any successor that passes the first level to write. Until it has, no program can fence the old leader. */
const FREEZE_MS = 35_000;

const isOdd = (seed: number): boolean => seed % 2 === 1;

const cutLeader = (atMs: number) => ({ atMs, do: 'cut', from: 'leader', to: LOCK_SERVICE, bothWays: true }) as const;
const freezeLeader = (atMs: number) => ({ atMs, do: 'pause', target: 'leader', forMs: FREEZE_MS }) as const;

function loseLease(atMs: number, seed: number): Script {
  const cut: Script = [cutLeader(atMs), { atMs: atMs + 24_000, do: 'heal', id: 'cut-1' }];
  // This plan outlasts the successor, so it can be written under a newer lease than it was read under.
  const stall = { atMs, do: 'slow', target: 'leader', factor: 100, forMs: 60_000 } as const;
  const variants = [[stall, ...cut], cut, [freezeLeader(atMs)]];
  return variants[seed % variants.length]!;
}

function hitSurvivor(atMs: number, seed: number): Script {
  const variants: readonly Script[] = [
    [{ atMs, do: 'drop', kind: 'write' }],
    [cutLeader(atMs), { atMs: atMs + 24_000, do: 'heal', id: 'cut-1' }],
    [{ atMs, do: 'drop', kind: 'written' }],
    [
      { atMs, do: 'crash', target: LOCK_SERVICE },
      { atMs: atMs + 15_000, do: 'restart', target: LOCK_SERVICE },
    ],
  ];
  return variants[seed % variants.length]!;
}

/** Only the first leader survives, so a coordinator that has lost its lease must lead again. */
function getBadDay(seed: number): Script {
  // The leader has assigned its first job by then.
  const startMs = around(7_000, seed);
  return [
    { atMs: startMs - 1_000, do: 'crash', target: 'any-standby' },
    ...loseLease(startMs, seed),
    { atMs: startMs + FREEZE_MS - 3_000, do: 'crash', target: 'leader' },
    ...hitSurvivor(startMs + 62_000, seed),
  ];
}

/** Each `untilMs` gives the level's last job its whole time limit. */
export const levels: readonly Level<LeaderElection>[] = [
  {
    id: 'one-leader',
    title: 'One leader',
    brief:
      'Three coordinators run your code, and all see the same jobs. Let only one work. It will be killed, and another must take over.',
    idea: 'A lease is a lock that expires unless its holder renews it.',
    hint: 'Call `lock.acquire` until it returns a lease, with a `sleep` between tries. Ask for about 10 s, and renew it for each job.',
    ...ONE_LEADER,
    getPattern: describeLease,
    introduces: ['lock.acquire', 'lock.renew', 'sleep'],
    untilMs: 55_000,
    parameters: { ...parameters, itemCount: 12 },
    // Some seeds hit the first job, so that a long lease for that job alone doesn't get through the next level.
    getScript: (seed) => [{ atMs: seed % 5 === 0 ? 3_200 : around(6_000, seed), do: 'crash', target: 'leader' }],
    checks: [assignedOnce, assignedWithin(25)],
  },
  {
    id: 'long-job',
    title: 'Long job',
    brief: 'Planning a job now takes 35 s. A lease that long would fail the first level.',
    idea: 'A lease runs down while its holder is busy, so renewing can’t wait for the work.',
    hint: 'Renew beside the work, with `setInterval` or a second loop, about three times per lease.',
    ...LONG_JOB,
    getPattern: describeRenewal,
    introduces: ['lock.renew', 'setInterval'],
    untilMs: 70_000,
    parameters: { ...parameters, itemCount: 1, prepareMs: 35_000 },
    getScript: () => [],
    checks: [assignedOnce, assignedWithin(50)],
  },
  {
    id: 'cut-off',
    title: 'Isolated',
    brief:
      'The leader still reaches storage, but its calls to the lock service hang for 30 s. In half of the runs, it is busy with a plan of 30 s.',
    idea: 'Nobody tells a leader that its lease has expired. It has to step down by itself.',
    hint: 'Note `performance.now()` when you send a renewal. If that renewal works, your lease counts from then. Check that deadline between the plan and the write.',
    ...CUT_OFF,
    getPattern: describeStepDown,
    introduces: ['performance.now', 'error.name'],
    untilMs: 100_000,
    parameters: { ...parameters, itemCount: 12 },
    // The long plan ends after the lease, but before a renewal times out and crashes the leader by luck.
    getParameters: (seed) => (isOdd(seed) ? { itemCount: 1, prepareMs: 30_000 } : {}),
    getScript: (seed) => [cutLeader(around(4_000, seed))],
    checks: [assignedOnce, assignedWithin(70)],
  },
  {
    id: 'frozen',
    title: 'Frozen',
    brief: 'The leader freezes for 35 s. In half of the runs, one of its writes is delayed in the network for as long.',
    idea: 'Each lease has a higher number than the last: its fencing token. With it, storage can recognise an old leader.',
    hint: 'No check of yours can stop a write that has already left. Storage can, if the write has `lease.token`.',
    ...FROZEN,
    getPattern: describeFencing,
    introduces: ['storage.write', 'lease.token'],
    untilMs: 80_000,
    parameters: { ...parameters, arrivalRatePerSecond: 0.25, itemCount: 11 },
    getScript(seed) {
      const freeze = freezeLeader(around(8_500, seed));
      // A process freezes only at an `await`, so without the delay a look at the clock would be enough.
      const delay = { atMs: 4_000, do: 'delay', kind: 'write', byMs: FREEZE_MS } as const;
      return isOdd(seed) ? [delay, freeze] : [freeze];
    },
    checks: [assignedOnce, assignedWithin(35)],
  },
  {
    id: 'bad-day',
    title: 'Bad day',
    brief:
      'The leader is cut off, slowed or frozen, and the other two are killed. Then the survivor loses the lock service for a while, or a write times out.',
    idea: 'A leader that has stepped down must become a candidate again, with none of its old work or timers.',
    hint: 'A timer keeps your process alive after a `return`. Throw instead: the process crashes, and restarts after 5 s. Or clear the timer, and acquire again. Never reuse an old plan.',
    ...BAD_DAY,
    getPattern: describeRecovery,
    introduces: ['lock.acquire', 'clearInterval', 'error.name'],
    untilMs: 190_000,
    parameters: { ...parameters, arrivalRatePerSecond: 0.2, itemCount: 19 },
    getScript: getBadDay,
    checks: [assignedOnce, assignedWithin(90)],
  },
];

export const freePlay = createFreePlay<LeaderElection>(levels, {
  untilMs: 130_000,
  parameters: { ...parameters, itemCount: 45 },
  checks: [assignedOnce, assignedWithin(35)],
});
