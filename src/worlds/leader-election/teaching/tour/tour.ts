import { formatMs } from '../../../../format/duration.ts';
import { microsToMs } from '../../../../simulation/kernel/time.ts';
import type { Command, ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { HOUR_MS } from '../../../../simulation/scenarios/commands.ts';
import type { ScenarioEntry } from '../../../../simulation/scenarios/types.ts';
import { setAll, startFrom } from '../../../../tours/start.ts';
import type { Beat, Preparation, Start, Tap, Tour } from '../../../../tours/tour.ts';
import { BROKER } from '../../../shared/model/addresses.ts';
import { FIRST_TOKEN, SECOND_TOKEN } from '../../library/define.ts';
import { LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import type { LeaderElection } from '../../model/types.ts';
import { getShortName } from '../../picture/context.ts';
import { catalogue } from '../../play.ts';
import { type Election, readElection } from './election.ts';
import { drawElection, type Part } from './parts.ts';

type ElectionBeat = Beat<Election, Part>;
type Overrides = ParamOverrides<LeaderElection>;

/** C1 leads at the start of every run. */
const C1 = 'coordinator-1';
const C2 = 'coordinator-2';
const NAMES: { readonly [address: string]: string } = {
  [C1]: 'coordinator 1',
  [C2]: 'coordinator 2',
  [BROKER]: 'the job board',
  [LOCK_SERVICE]: 'the lock service',
  [STORAGE]: 'storage',
};
const LEASE_MS = 3_000;
/** A write or an expiry counts only once it’s on disk. */
const DISK_WRITE_MS = 10;

/** Jobs come only when a beat adds them, and nothing is left to chance. */
const PARAMETERS: Overrides = {
  coordinators: 2,
  workers: 1,
  plainJobs: true,
  arrivalRatePerSecond: 0,
  assignIntervalMs: 100,
  prepareMs: 700,
  linkMs: 400,
  expiryJudgedBy: 'service',
  leaseDurationMs: LEASE_MS,
  renewDeadlineMs: 2_800,
  retryPeriodMs: 1_000,
  retryJitterFactor: 0,
};

const start = (
  parameters: Overrides,
  opensAtMs = 1_000,
  script: readonly ScenarioEntry<LeaderElection>[] = [],
): Start =>
  startFrom<LeaderElection>(catalogue, 'paused-zombie', {
    opensAtMs,
    script,
    parameters: { ...PARAMETERS, ...parameters },
  });

/** This preset's storage checks tokens, and its picture shows them. */
const startFenced = (): Start =>
  startFrom<LeaderElection>(catalogue, 'paused-zombie-fenced', { opensAtMs: 1_000, parameters: PARAMETERS });

const job = (id: number): string => `job {job:${id}}`;

/** Raises the producer's limit, because a job that is submitted by hand has a long number. */
const submitUpTo = (itemCount: number, arrivalRatePerSecond = 12): Command[] =>
  setAll<LeaderElection>({ itemCount, arrivalRatePerSecond });

const FREEZE: Command = { do: 'pause', target: C1 };
const WAKE: Command = { do: 'resume', target: C1 };
const KILL: Command = { do: 'crash', target: C1 };

const tapC1 = (verb: string, ...commands: Command[]): Tap<Election> => ({
  verb,
  targets: () => [C1],
  commands: () => commands,
});

const isC1Preparing = ({ preparing }: Election): boolean => preparing.includes(C1);
const isC2Leading = ({ leaders }: Election): boolean => leaders.includes(C2);
const hasNewWrite = (now: Election, { before }: { before: Election }): boolean =>
  now.writes.length > before.writes.length;
const hasC2Assigned = ({ writes, waiting }: Election): boolean => writes.at(-1)?.from === C2 && waiting === 0;

/** Skips to where C1 is about to write this job. */
const prepareJob = (id: number): Preparation<Election> => ({ commands: () => submitUpTo(id), until: isC1Preparing });

const oneLeader: readonly ElectionBeat[] = [
  {
    id: 'leader',
    start: start({ strategy: 'static', coordinators: 1 }),
    show: ['new jobs'],
    ask: 'Some work needs exactly one process in charge: a **leader**. Here that’s coordinator 1 (C1), which decides who does each job. Tap the job board to add a job.',
    tap: { verb: 'add', targets: () => [BROKER], commands: () => submitUpTo(1) },
    until: ({ writes, waiting }) => writes.length === 1 && waiting === 0,
  },
  {
    id: 'crash',
    ask: `Coordinator 1 assigned ${job(1)} by writing to storage. Now tap coordinator 1 to kill it, while more jobs arrive.`,
    tap: tapC1('kill', KILL, ...submitUpTo(7, 3)),
    until: ({ waiting }) => waiting === 6,
    result:
      'Jobs pile up, because nobody assigns them. Another coordinator should take over, and choosing it is called **leader election**.',
    highlight: () => [BROKER],
  },
];

const heartbeats: readonly ElectionBeat[] = [
  {
    id: 'heartbeats',
    start: start({ strategy: 'heartbeat' }, 900),
    until: ({ inFlight }) => inFlight.includes('heartbeat'),
    lingerMs: 2_200,
    result:
      'Start again with a **standby**, coordinator 2. Each **heartbeat** from the leader refills the standby’s {suspect:ring}. If the ring runs out, the standby takes over.',
  },
  {
    id: 'cut',
    prepare: [{ lingerMs: 300 }],
    ask: 'That would survive a crash, but networks fail too. Tap coordinator 2 to cut its link to coordinator 1.',
    tap: { verb: 'cut', targets: () => [C2], commands: () => [{ do: 'cut', from: C1, to: C2 }] },
  },
  {
    id: 'split-brain',
    ask: 'Both coordinators are healthy. Who will lead in a few seconds?',
    bet: {
      options: ['Only coordinator 1', 'Only coordinator 2', 'Both'],
      outcome: ({ leaders }) => (leaders.length === 2 ? 'Both' : `Only ${getShortName(leaders[0]!)}`),
    },
    until: isC2Leading,
    result:
      'Coordinator 2 can’t tell a cut link from a crash, and coordinator 1 has no reason to stop. Having two leaders is called **split brain**.',
  },
  {
    id: 'twice',
    show: ['new jobs'],
    prepare: [{ commands: () => submitUpTo(1) }],
    watch: 'A job arrives.',
    until: ({ writes, waiting }) => writes.length === 2 && waiting === 0,
    result: `Both leaders assigned ${job(1)}. If it’s a payment, someone pays {failed:twice}.`,
    highlight: () => [STORAGE],
  },
];

const leases: readonly ElectionBeat[] = [
  {
    id: 'lock',
    start: start({ leaseDurationMs: HOUR_MS }, 0),
    show: ['requests', 'denials'],
    until: ({ leaders }) => leaders.length === 1,
    lingerMs: 100,
    speed: 0.4,
    result:
      'Start again, and let a **lock service** decide. The first to ask gets the lock, and leads until it releases the lock.',
  },
  {
    id: 'stuck',
    showAfterQuestion: ['requests', 'denials'],
    ask: 'Now only one coordinator can lead. Tap coordinator 1 to kill it.',
    tap: tapC1('kill', KILL),
    watch: 'Coordinator 2 keeps asking for the lock.',
    until: ({ inFlight }) => inFlight.includes('denied'),
    lingerMs: 2_000,
    result:
      'Coordinator 1 can’t release the lock, and this lock service can’t see a crash. So coordinator 2 is denied every time, and nobody leads.',
    highlight: () => [LOCK_SERVICE],
  },
  {
    id: 'lease',
    start: start({}),
    reveal: ['lease'],
    show: ['renewals'],
    until: ({ inFlight }) => inFlight.includes('renew'),
    lingerMs: 2_200,
    result: `So start again with a **lease**: a lock that expires unless its holder renews it in time. This one lasts ${LEASE_MS / 1_000} s.`,
  },
  {
    id: 'expiry',
    prepare: [{ lingerMs: 300 }],
    showAfterQuestion: ['requests', 'denials'],
    ask: 'The bar shows the time left, and each renewal refills it. Kill coordinator 1 again.',
    tap: tapC1('kill', KILL),
    watch: 'The renewals have stopped.',
    until: ({ isLeaseHeld }) => !isLeaseHeld,
    lingerMs: DISK_WRITE_MS,
    result:
      'Without renewals, the lease has expired. Nobody has led since the crash, so a longer lease would mean a longer outage.',
    highlight: () => [LOCK_SERVICE],
  },
  {
    id: 'failover',
    show: ['requests'],
    watch: 'Coordinator 2 asks for the lease again.',
    until: isC2Leading,
    speed: 0.5,
    result: 'This time coordinator 2 got the lease, and took over. That’s a **failover**.',
    highlight: () => [C2],
  },
];

const FREEZE_MS = 3_000;
const MAX_FAILOVER_MS = 10_000;
const KILL_AT_MS = 8_500;

const chooseLease: ElectionBeat = {
  id: 'choose-lease',
  show: ['renewals'],
  ask: `The leader will freeze for ${formatMs(FREEZE_MS)}, and later crash. Choose a lease that survives the freeze, but fails over within ${formatMs(MAX_FAILOVER_MS)}.`,
  until: isC2Leading,
  speed: 2,
  turn: {
    label: 'Lease',
    values: [2_000, 3_000, 5_000, 8_000, 12_000, 15_000, 20_000],
    format: formatMs,
    initial: 20_000,
    good: 5_000,
    start: (leaseDurationMs) =>
      start({ leaseDurationMs, renewDeadlineMs: leaseDurationMs - 200 }, 1_000, [
        { atMs: 2_500, do: 'pause', target: C1 },
        { atMs: 2_500 + FREEZE_MS, do: 'resume', target: C1 },
        { atMs: KILL_AT_MS, do: 'crash', target: C1 },
      ]),
    figure: {
      id: 'failoverMs',
      label: 'Since the crash',
      unit: 'ms',
      read: ({ view }) => Math.max(0, microsToMs(view.nowMicros) - KILL_AT_MS),
    },
    judge(_, { amount }) {
      if (amount === 0)
        return {
          isMet: false,
          text: 'Too short. The lease ran out during the freeze, so a healthy leader was replaced.',
        };
      if (amount > MAX_FAILOVER_MS)
        return {
          isMet: false,
          text: `Too long. The standby had to wait out the dead leader’s lease, for more than ${formatMs(MAX_FAILOVER_MS)}.`,
        };
      return {
        isMet: true,
        text: 'The lease outlasted the freeze, and the standby soon took over. But no lease is longer than every freeze.',
      };
    },
  },
};

const freezeUntilReplaced = {
  tap: tapC1('freeze', FREEZE),
  watch: 'While it’s frozen, coordinator 1 can’t renew its lease.',
  until: hasC2Assigned,
  speed: 1.6,
} as const;

const freezes: readonly ElectionBeat[] = [
  {
    id: 'freeze',
    start: start({}),
    prepare: [prepareJob(1)],
    ask: `Start again. Leaders can also stall, say in a long garbage collection. Tap coordinator 1 to freeze it just before it writes ${job(1)}.`,
    ...freezeUntilReplaced,
  },
  {
    id: 'wake',
    ask: `Coordinator 1’s lease expired, so coordinator 2 took over and assigned ${job(1)}. When coordinator 1 wakes, what happens to the write that it was about to send?`,
    bet: {
      options: ['It’s dropped', 'It’s sent'],
      commands: () => [WAKE],
      outcome: (now, story) => (hasNewWrite(now, story) ? 'It’s sent' : 'It’s dropped'),
    },
    until: hasNewWrite,
    lingerMs: DISK_WRITE_MS,
    speed: 0.3,
    result: `Coordinator 1 carried on where it had stopped, and gave up leading only after its write. So ${job(1)} was assigned {failed:twice}, despite the lease.`,
    highlight: () => [STORAGE],
  },
  {
    id: 'check',
    // A round must outlast its check.
    start: start({ leaderChecksBeforeWrite: true, assignIntervalMs: 1_000 }),
    show: ['checks'],
    prepare: [{ commands: () => submitUpTo(1), until: ({ inFlight }) => inFlight.includes('check') }],
    until: ({ inFlight }) => inFlight.includes('checked'),
    lingerMs: 200,
    speed: 0.3,
    result: 'Start again with the obvious fix: before each write, coordinator 1 asks whether it still holds the lease.',
  },
  {
    id: 'freeze-again',
    prepare: [{ until: isC1Preparing }],
    ask: 'Tap coordinator 1 to freeze it once more.',
    ...freezeUntilReplaced,
    speed: 2.2,
  },
  {
    id: 'check-then-write',
    ask: `Coordinator 2 has taken over and assigned ${job(1)}. When coordinator 1 wakes, will the check prevent a second assignment?`,
    bet: {
      options: ['Yes', 'No'],
      commands: () => [WAKE],
      outcome: ({ writes }) => (writes.filter(({ accepted }) => accepted).length === 2 ? 'No' : 'Yes'),
    },
    until: hasNewWrite,
    lingerMs: DISK_WRITE_MS,
    speed: 0.4,
    result:
      'Coordinator 1 passed its check just before it froze, and that answer went out of date. However late you check, a freeze can still come before the write.',
    highlight: () => [STORAGE],
  },
];

const fencing: readonly ElectionBeat[] = [
  {
    id: 'token',
    start: startFenced(),
    prepare: [prepareJob(1)],
    until: ({ inFlight }) => inFlight.includes('write'),
    lingerMs: 200,
    result: `So start again, and let storage do the checking. Each new lease gets a higher number, its **fencing token**. Coordinator 1’s is ${FIRST_TOKEN}, and its writes carry it.`,
  },
  {
    id: 'fence',
    prepare: [{ until: ({ waiting }) => waiting === 0 }, prepareJob(2)],
    ask: `Storage remembers the highest token it has seen, and refuses lower ones. Freeze coordinator 1 before it writes ${job(2)}.`,
    ...freezeUntilReplaced,
  },
  {
    id: 'refused',
    showAfterQuestion: ['refusals'],
    ask: `Coordinator 2 got fencing token ${SECOND_TOKEN} with its lease, and has used it to assign ${job(2)}. Tap coordinator 1 to wake it.`,
    tap: tapC1('wake', WAKE),
    until: hasNewWrite,
    lingerMs: 200,
    speed: 0.3,
    result: `Coordinator 1 still sent its write, but storage {failed:refused} it, because ${FIRST_TOKEN} is lower than ${SECOND_TOKEN}.`,
    highlight: () => [STORAGE],
  },
  {
    id: 'old-leader-first',
    start: startFenced(),
    prepare: [
      prepareJob(1),
      { until: ({ writes, waiting }) => writes.length === 1 && waiting === 0 },
      prepareJob(2),
      { commands: () => [FREEZE], until: isC2Leading },
    ],
    ask: 'Rewind to when coordinator 2 has just got the lease. If coordinator 1 wakes now, what does storage do with its write?',
    bet: {
      options: ['Accepts it', 'Refuses it'],
      commands: () => [WAKE],
      outcome: ({ writes }) => (writes.at(-1)!.accepted ? 'Accepts it' : 'Refuses it'),
    },
    until: hasNewWrite,
    lingerMs: DISK_WRITE_MS,
    speed: 0.4,
    result: `Coordinator 2 hasn’t written yet, so storage accepted token ${FIRST_TOKEN}. Fencing stops an old leader only once storage has seen a newer token.`,
    highlight: () => [STORAGE],
  },
  {
    id: 'idempotent',
    watch: 'Coordinator 2 doesn’t know about that write.',
    until: hasNewWrite,
    lingerMs: DISK_WRITE_MS,
    speed: 0.5,
    result: `Coordinator 2 assigned ${job(2)} too. Fencing keeps old writes from replacing newer ones, but jobs must still be **idempotent**: safe to repeat.`,
  },
];

const ending: readonly ElectionBeat[] = [
  {
    id: 'at-work',
    show: ['renewals'],
    until: ({ inFlight }) => inFlight.includes('renew'),
    lingerMs: 2_000,
    result:
      'You’ll meet leases in Kubernetes, which uses one to pick its active scheduler, and in Redis locks that expire. By default, neither has fencing.',
  },
  {
    id: 'checks',
    tags: () => [
      { address: LOCK_SERVICE, words: 'leases expire', tone: 'working' },
      { address: STORAGE, words: 'checks tokens', tone: 'working' },
    ],
    result:
      'At work, check that your locks expire, and that storage refuses old tokens. And give each payment an id, so that a repeat can be ignored.',
  },
  {
    id: 'end',
    result: 'Now break it yourself. In the playground, you choose the faults, the lease’s length and the fixes.',
  },
];

export const tour: Tour<Election, Part> = {
  speed: 0.8,
  closeUpMs: 600,
  read: readElection,
  draw: drawElection,
  getName: (address) => NAMES[address]!,
  beats: [...oneLeader, ...heartbeats, ...leases, chooseLease, ...freezes, ...fencing, ...ending],
};
