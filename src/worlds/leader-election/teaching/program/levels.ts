import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { createFreePlay } from '../../../common/programs/freePlay.ts';
import { around } from '../../../common/programs/levelHelpers.ts';
import type { Level } from '../../../common/programs/program.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { LeaderElection } from '../../model/types.ts';
import { assignedOnce, assignedWithin } from './checks.ts';
import { describeFencing, describeLease, describeRecovery, describeRenewal, describeStepDown } from './patterns.ts';
import { noLeakedTimers } from './renewalTimers.ts';
import { BAD_DAY, CUT_OFF, EARLY_FROZEN, FROZEN, LONG_JOB, ONE_LEADER } from './solutions.ts';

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

/** A process freezes only at an `await`, so without this delay a look at the clock would be enough. */
const DELAY_WRITE = { atMs: 4_000, do: 'delay', kind: 'write', byMs: FREEZE_MS } as const;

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

/** From this seed on, a write arrives after the successor's, so only a fencing token can stop it. */
const FIRST_LATE_WRITE_SEED = 21;

/** Only the first leader survives, so a coordinator that has lost its lease must lead again. */
function getBadDay(seed: number): Script {
  const hasLateWrite = seed >= FIRST_LATE_WRITE_SEED;
  // The leader has sent its first write by then.
  const startMs = around(7_000, seed);
  return [
    ...(hasLateWrite ? [DELAY_WRITE] : []),
    { atMs: startMs - 1_000, do: 'crash', target: 'any-standby' },
    ...(hasLateWrite ? [freezeLeader(startMs)] : loseLease(startMs, seed)),
    { atMs: startMs + FREEZE_MS - 3_000, do: 'crash', target: 'leader' },
    ...(hasLateWrite ? [] : hitSurvivor(startMs + 62_000, seed)),
  ];
}

/** Each `untilMs` gives the level's last job its whole time limit. */
export const levels: readonly Level<LeaderElection>[] = [
  {
    id: 'one-leader',
    title: 'One leader',
    brief:
      'Three coordinators run your code, and they all see the same jobs. Let only one of them, the leader, assign jobs. When the leader is killed, another must take over.',
    goal: 'Let only the leader assign jobs, and have another take over when it’s killed.',
    idea: 'A lease is a lock that expires unless its holder renews it.',
    hint: 'Keep calling `lock.acquire` until it returns a lease, with a `sleep` between tries. Ask for a lease of about 10 s, and renew it for each job.',
    ...ONE_LEADER,
    getPattern: describeLease,
    introduces: ['lock.acquire', 'lock.renew', 'sleep'],
    seedCount: 20,
    untilMs: 55_000,
    parameters: { ...parameters, itemCount: 12 },
    // Some seeds hit the first job, so that a long lease for that job alone doesn't get through the next level.
    getScript: (seed) => [{ atMs: seed % 5 === 0 ? 3_200 : around(6_000, seed), do: 'crash', target: 'leader' }],
    checks: [assignedOnce, assignedWithin(25), noLeakedTimers],
  },
  {
    id: 'long-job',
    title: 'Long job',
    brief:
      'Planning a job now takes 35 s, but a lease that long would make failover too slow. Make your leader keep its lease until the job is assigned.',
    goal: 'Make your leader keep its lease while it plans a job for 35 s.',
    idea: 'The lease keeps counting down while you’re busy, so you can’t wait until the work is done to renew it.',
    hint: 'Renew the lease in the background, with `setInterval` or a second loop. Aim for about three renewals per lease duration.',
    ...LONG_JOB,
    getPattern: describeRenewal,
    introduces: ['lock.renew', 'setInterval'],
    seedCount: 20,
    untilMs: 70_000,
    parameters: { ...parameters, itemCount: 1, prepareMs: 35_000 },
    getScript: () => [],
    checks: [assignedOnce, assignedWithin(50), noLeakedTimers],
  },
  {
    id: 'cut-off',
    title: 'Isolated',
    brief:
      'The leader can still reach storage, but its calls to the lock service hang for 30 s. In half of the runs, planning a job takes 30 s. Don’t let it assign a job twice.',
    goal: 'Don’t assign a job twice when the leader can’t reach the lock service.',
    idea: 'Nobody tells a leader that its lease has expired, so it has to step down by itself.',
    hint: 'Record `performance.now()` just before you send a renewal. If the renewal succeeds, your deadline is that time plus the lease’s length. Check the deadline after you plan a job and before you write it.',
    ...CUT_OFF,
    getPattern: describeStepDown,
    introduces: ['performance.now', 'error.name'],
    seedCount: 20,
    untilMs: 100_000,
    parameters: { ...parameters, itemCount: 12 },
    // The long plan ends after the lease, but before a renewal times out and crashes the leader by luck.
    getParameters: (seed) => (isOdd(seed) ? { itemCount: 1, prepareMs: 30_000 } : {}),
    getScript: (seed) => [cutLeader(around(4_000, seed))],
    checks: [assignedOnce, assignedWithin(70), noLeakedTimers],
  },
  {
    id: 'frozen',
    title: 'Frozen',
    brief:
      'The leader freezes for 35 s. In half of the runs, the network also delays one of its writes by 35 s. Make sure that a late write can’t assign a job twice.',
    goal: 'Make sure that a late write can’t assign a job twice.',
    idea: 'Each lease has a higher number than the last, called its fencing token. Storage can use that number to recognise an old leader.',
    hint: 'Once a write is in flight, your code can’t stop it. But storage can refuse it if you pass `lease.token` with every write.',
    ...FROZEN,
    early: EARLY_FROZEN,
    getPattern: describeFencing,
    introduces: ['storage.write', 'lease.token'],
    seedCount: 20,
    untilMs: 80_000,
    parameters: { ...parameters, arrivalRatePerSecond: 0.25, itemCount: 11 },
    getScript(seed) {
      const freeze = freezeLeader(around(8_500, seed));
      return isOdd(seed) ? [DELAY_WRITE, freeze] : [freeze];
    },
    checks: [assignedOnce, assignedWithin(35), noLeakedTimers],
  },
  {
    id: 'bad-day',
    title: 'Bad day',
    brief:
      'The leader is cut off, slowed or frozen, and the other two coordinators are killed. Then the leader loses the lock service for a while, or a write is late or times out. Make it go back to assigning jobs.',
    goal: 'Go back to assigning jobs after each fault, and never assign one twice.',
    idea: 'After stepping down, a leader must drop its old work and timers and become a candidate again. An uncaught error crashes the process, which restarts 5 s later with no timers left.',
    hint: 'If you step down with `return`, your renewal timer keeps the idle process alive. Throw an error instead, so that it crashes and restarts 5 s later. Or clear the timer and acquire a new lease. Either way, never reuse an old plan, and keep passing `lease.token`.',
    ...BAD_DAY,
    getPattern: describeRecovery,
    introduces: ['lock.acquire', 'clearInterval', 'error.name'],
    seedCount: 23,
    untilMs: 190_000,
    parameters: { ...parameters, arrivalRatePerSecond: 0.2, itemCount: 19 },
    getScript: getBadDay,
    checks: [assignedOnce, assignedWithin(90), noLeakedTimers],
  },
];

export const freePlay = createFreePlay<LeaderElection>(levels, {
  untilMs: 130_000,
  parameters: { ...parameters, itemCount: 45 },
  checks: [assignedOnce, assignedWithin(35)],
});
