import type { Address } from '#engine/simulation/kernel/types.ts';
import type { GroundTruth } from './groundTruth.ts';
import { getTotalLag } from './streams.ts';
import { countCommittedLikes, countDuplicateLikes } from './verdicts/likes.ts';
import { countLostLikes } from './verdicts/sharedState.ts';

/**
 * The numbers that a headline must contain, in order. Undefined skips an aggregate over time that has its own tests.
 * A list allows any of its numbers.
 */
export type ExpectedNumbers = (truth: GroundTruth, periods: RunPeriods) => readonly (number | number[] | undefined)[];

/** Measures the periods in which a condition holds. Call `update` after each event. */
class PeriodTracker {
  sinceMs: number | undefined;
  totalMs = 0;
  lastMs = 0;
  count = 0;

  update(holds: boolean, nowMs: number): void {
    if (holds === (this.sinceMs !== undefined)) return;
    if (holds) this.sinceMs = nowMs;
    else {
      const ms = nowMs - this.sinceMs!;
      this.sinceMs = undefined;
      if (ms === 0) return;
      this.totalMs += ms;
      this.lastMs = ms;
      this.count++;
    }
  }

  currentPeriodMs = (at: number): number => (this.sinceMs === undefined ? 0 : at - this.sinceMs);
}

export class RunPeriods {
  readonly leaderless = new PeriodTracker();
  readonly split = new PeriodTracker();
  /** The replicated queue's finished jobs, according to the server that has applied the most entries. */
  finished: { readonly applied: number; readonly jobs: readonly number[] } = { applied: 0, jobs: [] };

  constructor() {
    // A run starts without a leader.
    this.leaderless.update(true, 0);
  }
}

const distinct = (truth: GroundTruth, kind: string): number => truth.jobs(kind).size;
const count = (truth: GroundTruth, kind: string, where = {}): number => truth.findEntries(kind, where).length;
const countRepeatedEffects = (truth: GroundTruth): number =>
  truth.findEntries('effectApplied').filter(({ data }) => (data.times as number) > 1).length;

// Work queue

const submitted = (truth: GroundTruth): number => distinct(truth, 'itemEnqueued');
/** The jobs that the queue holds: waiting, in flight or delayed. */
export const getQueuedJobs = (truth: GroundTruth): ReadonlySet<number> =>
  new Set([...(truth.memoryOrDisk('broker')?.messages.values() ?? [])].map(({ item }) => item.id));
/** The number of dead letters, excluding those that are back in the queue. */
const countDeadLetters = (truth: GroundTruth): number => {
  const queued = getQueuedJobs(truth);
  const all: { item: { id: number }; redriveTries: number }[] = truth.memoryOrDisk('dead-letter-queue')?.letters ?? [];
  return all.filter(({ item, redriveTries }) => redriveTries === 0 || !queued.has(item.id)).length;
};
const done = (truth: GroundTruth): number => distinct(truth, 'effectApplied');
const lost = (truth: GroundTruth): number => distinct(truth, 'jobLost');

const workQueue = {
  waiting: (truth: GroundTruth) => [truth.memoryOrDisk('broker')?.readyQueue.size ?? 0, done(truth)],
  duplicates: (truth: GroundTruth) => [done(truth), countRepeatedEffects(truth)],
  effects: (truth: GroundTruth) => [
    count(truth, 'effectApplied') + count(truth, 'duplicateRecognised'),
    count(truth, 'effectApplied'),
  ],
  deliveries: (truth: GroundTruth) => [count(truth, 'itemDelivered'), submitted(truth), countDeadLetters(truth)],
  quietWaitMs: (truth: GroundTruth) => [done(truth), submitted(truth), undefined],
  letters: (truth: GroundTruth) => [done(truth), submitted(truth), countDeadLetters(truth)],
  calls: (truth: GroundTruth) => [done(truth), submitted(truth), lost(truth), rateOfCalls(truth)],
  callsRefused: (truth: GroundTruth) => [count(truth, 'callRefused'), lost(truth)],
  done: (truth: GroundTruth) => [done(truth), submitted(truth), lost(truth)],
};

/** Calls per second over the last ten seconds. The window starts on a half-second boundary. */
function rateOfCalls(truth: GroundTruth): number {
  const sinceMs = Math.max(0, Math.floor(truth.nowMs / 500) * 500 - 10_000);
  const calls = truth.findEntries('callArrived').filter(({ atMicros }) => atMicros >= sinceMs * 1_000).length;
  return truth.nowMs === sinceMs ? 0 : (calls * 1_000) / (truth.nowMs - sinceMs);
}

// Work distribution

const distribution = {
  inTime: (truth: GroundTruth) => [count(truth, 'clientAnswered', { isDone: true }), count(truth, 'itemCreated')],
  lost: (truth: GroundTruth) => [count(truth, 'jobLost'), done(truth)],
  failed: (truth: GroundTruth) => [count(truth, 'workFailed') + count(truth, 'connectionFailed'), done(truth)],
  refused: (truth: GroundTruth) => [count(truth, 'jobRefused'), undefined],
  calls: (truth: GroundTruth) => [undefined, count(truth, 'clientAnswered', { isDone: true })],
  restarts: (truth: GroundTruth) => [
    count(truth, 'workerReplaced'),
    count(truth, 'workFailed') + count(truth, 'connectionFailed'),
  ],
  failedStarts: (truth: GroundTruth) => [count(truth, 'workerReplaced', { wasStarting: true }), undefined],
  totalWait: () => [undefined],
  lostAndWait: (truth: GroundTruth) => [count(truth, 'jobLost'), undefined],
  longestWait: () => [undefined],
};

// Leader election

export const getActingLeaders = (truth: GroundTruth): readonly Address[] =>
  truth
    .processesOfKind('coordinator')
    .flatMap(({ address, status }) => (status === 'up' && truth.memoryOrDisk(address)?.isLeading ? [address] : []));

/** Whether there are acting leaders, and storage has accepted a higher fencing token than any of theirs. */
export function hasOnlyStaleLeaders(truth: GroundTruth): boolean {
  const tokens: number[] = getActingLeaders(truth).map((leader) => truth.memoryOrDisk(leader).token);
  if (tokens.length === 0) return false;
  return truth.findEntries('writeAccepted').some(({ data }) => (data.token as number) > Math.max(...tokens));
}

const assignedTwice = (truth: GroundTruth): number => count(truth, 'writeAccepted') - distinct(truth, 'writeAccepted');

const leaderElection = {
  splitBrain(truth: GroundTruth, { split }: RunPeriods) {
    const totalMs = split.totalMs + split.currentPeriodMs(truth.nowMs);
    // An overlap of less than 50 ms is not timed.
    return [...(totalMs >= 50 ? [totalMs] : []), assignedTwice(truth)];
  },
  watches: (truth: GroundTruth) => [count(truth, 'watchFired'), countLeaderChanges(truth)],
  suspicions: (truth: GroundTruth) => [undefined, countLeaderChanges(truth)],
  stale: (truth: GroundTruth) => {
    const stale = (kind: string): number =>
      truth.findEntries(kind).filter(({ id, data }) => {
        const before = truth.findEntries('writeAccepted').filter((one) => one.id < id);
        if (before.some((one) => (one.data.token as number) > (data.token as number))) return true;
        // Among leaders with equal tokens, the one whose first write came last has replaced the others.
        const writers = [...new Set(before.flatMap((one) => (one.data.token === data.token ? [one.data.from] : [])))];
        return writers.slice(0, -1).includes(data.from);
      }).length;
    const late = (kind: string): number =>
      truth.findEntries(kind).filter(({ id, data }) => {
        const grant = truth.findEntries('leaseGranted').findLast((one) => one.id < id)?.data;
        return grant !== undefined && (grant.holder !== data.from || (grant.token as number) > (data.token as number));
      }).length;
    // The headline counts the late writes if a replaced leader has written before its successor.
    const kinds = ['writeAccepted', 'writeRefused'];
    return kinds.map(kinds.some((kind) => late(kind) > stale(kind)) ? late : stale);
  },
  jobs: (truth: GroundTruth) => [distinct(truth, 'effectApplied'), undefined, distinct(truth, 'jobLost')],
  leaderless(truth: GroundTruth, { leaderless }: RunPeriods) {
    const leaders = getActingLeaders(truth);
    if (leaders.length === 0) return [leaderless.currentPeriodMs(truth.nowMs), undefined];
    const getToken = (leader: Address): number => truth.memoryOrDisk(leader).token;
    const highestToken = Math.max(...leaders.map(getToken));
    const newest = leaders.filter((leader) => getToken(leader) === highestToken);
    // The time before the first leader doesn't count as a gap.
    const hadGap = countLeaderChanges(truth) > 0 && leaderless.count >= 2;
    // A stale leader only "thinks it leads", and that headline doesn't give a gap.
    const gap = hadGap && !hasOnlyStaleLeaders(truth) ? [leaderless.lastMs] : [];
    return [newest.map((leader) => Number(leader.split('-')[1])), ...gap, undefined];
  },
};

const countLeaderChanges = (truth: GroundTruth): number =>
  truth.findEntries('leadershipBegan').filter(({ address }, k, all) => k > 0 && all[k - 1]!.address !== address).length;

// Raft

const servers = (truth: GroundTruth): readonly Address[] =>
  truth.processesOfKind('server').map(({ address }) => address);
const getRaftLeaders = (truth: GroundTruth): readonly Address[] =>
  servers(truth).filter((one) => truth.isUp(one) && truth.process(one).state === 'leader');
const getTerm = (truth: GroundTruth, server: Address): number => truth.memoryOrDisk(server).disk.currentTerm;

/** The leaders that can reach a majority of each voter set. */
export const getLeadersWithQuorum = (truth: GroundTruth): readonly Address[] =>
  getRaftLeaders(truth).filter((leader) => {
    const { voters, outgoing } = truth.memoryOrDisk(leader).configuration as {
      voters: Address[];
      outgoing?: Address[];
    };
    const follows = (voter: Address): boolean =>
      voter === leader ||
      (truth.isUp(voter) && truth.areConnected(voter, leader) && getTerm(truth, voter) <= getTerm(truth, leader));
    return [voters, outgoing ?? voters].every((set) => set.filter(follows).length > set.length / 2);
  });

const getLeadershipNumbers = (truth: GroundTruth, { leaderless }: RunPeriods): readonly number[] => {
  const terms = getRaftLeaders(truth).map((one) => getTerm(truth, one));
  const disputed = terms.find((term, k) => terms.indexOf(term) !== k);
  if (disputed !== undefined) return [disputed];
  const [newest] = getLeadersWithQuorum(truth).toSorted((a, b) => getTerm(truth, b) - getTerm(truth, a));
  return newest === undefined
    ? [leaderless.currentPeriodMs(truth.nowMs)]
    : [Number(newest.split('-')[1]), getTerm(truth, newest)];
};
/** Servers learn of a commit at different times, so the cluster's commit index is the highest one. */
const commits = (truth: GroundTruth): number =>
  Math.max(0, ...truth.findEntries('committed').map(({ data }) => data.to as number));

const replicatedQueue = {
  leaderless: (truth: GroundTruth, periods: RunPeriods) => [...getLeadershipNumbers(truth, periods), commits(truth)],
  operations(truth: GroundTruth) {
    const ends = requests(truth).map(({ address, data: { number } }) => {
      if (truth.has('operationUnknown', { address, number })) return 'unknown';
      return truth.findEntries('operationReturned', { address, number })[0]?.data.status ?? 'open';
    });
    return ['ok', 'open', 'unknown'].map((end) => ends.filter((one) => one === end).length);
  },
  terms: (truth: GroundTruth, periods: RunPeriods) => [...getLeadershipNumbers(truth, periods), terms(truth)],
  leaders(truth: GroundTruth) {
    const all = getRaftLeaders(truth);
    const disputed = all.map((one) => getTerm(truth, one)).find((term, k, known) => known.indexOf(term) !== k);
    return [...(disputed === undefined ? (all.length > 1 ? [all.length] : []) : [disputed]), commits(truth)];
  },
  jobs: (_: GroundTruth, { finished: { jobs } }: RunPeriods) => [new Set(jobs).size, jobs.length - new Set(jobs).size],
  queue: (truth: GroundTruth) => [submits(truth), undefined],
  reads(truth: GroundTruth) {
    const returned = (op: string) =>
      truth.findEntries('operationReturned', { status: 'ok' }).filter(({ address, data }) => {
        const [asked] = truth.findEntries('operationInvoked', { address, number: data.number });
        return (asked?.data.operation as { op: string } | undefined)?.op === op;
      });
    const [read, write] = [returned('read').at(-1), returned('write').at(-1)];
    if (read === undefined) return [undefined];
    const written =
      write && truth.findEntries('operationInvoked', { address: write.address, number: write.data.number })[0];
    return [
      Number((read.data.result as { value?: number }).value ?? 0),
      Number((written?.data.operation as { value?: number } | undefined)?.value ?? 0),
    ];
  },
  latency: (truth: GroundTruth, periods: RunPeriods) => [...getLeadershipNumbers(truth, periods), undefined],
  available: () => [undefined, undefined],
  transfer: (truth: GroundTruth, periods: RunPeriods) => [
    ...getLeadershipNumbers(truth, periods),
    undefined,
    undefined,
  ],
};

const terms = (truth: GroundTruth): number =>
  new Set(truth.findEntries('electionStarted', { isPreVote: false }).map(({ data }) => data.term)).size;
/** The clients' requests, excluding session registrations. */
const requests = (truth: GroundTruth) =>
  truth
    .findEntries('operationInvoked')
    .filter(({ address, data }) => address.startsWith('client') && getOp(data) !== 'register');
const getOp = (data: { readonly operation?: unknown }): string => (data.operation as { op: string }).op;
const submits = (truth: GroundTruth): number => requests(truth).filter(({ data }) => getOp(data) === 'submit').length;

// Streams

const progress = (truth: GroundTruth) => [done(truth), count(truth, 'recordAppended')];
/** Excludes the first rebalance, which only forms the group. */
const rebalances = (truth: GroundTruth): number =>
  count(truth, 'rebalanceStarted') - count(truth, 'rebalanceStarted', { generation: 1 });
const stoppedPartitions = (truth: GroundTruth): number =>
  ['rebalance', 'moved']
    .flatMap((reason) => truth.findEntries('partitionsRevoked', { reason }))
    .flatMap(({ data }) => data.partitions).length;

const streams = {
  lag: (truth: GroundTruth) => [...progress(truth), getTotalLag(truth)],
  duplicates: (truth: GroundTruth) => [...progress(truth), countRepeatedEffects(truth), getTotalLag(truth)],
  // A reset of the offsets can bring a lost photo back, so the entries don't give their number.
  lost: (truth: GroundTruth) => [...progress(truth), undefined, getTotalLag(truth)],
  longestWaitMs: (truth: GroundTruth) => [...progress(truth), undefined],
  rebalances: (truth: GroundTruth) => [rebalances(truth), getTotalLag(truth)],
  revocations: (truth: GroundTruth) => [stoppedPartitions(truth), rebalances(truth)],
};

// Shared state

const LIKE_HEADLINES = ['likes', 'duplicate-likes', 'emails'];

function getLikeNumbers(truth: GroundTruth): number[] {
  const duplicates = countDuplicateLikes(truth);
  const others = [countLostLikes(truth), duplicates, truth.findEntries('effectApplied').length].filter((n) => n > 0);
  return [countCommittedLikes(truth) - duplicates, ...(others.length > 0 ? others : [0])];
}

/** Each headline shows its own count, and any failure that has happened. */
const getSharedStateNumbers = (id: string) => (truth: GroundTruth) => {
  const saved = distinct(truth, 'rowCommitted');
  if (truth.has('likeStarted') || (LIKE_HEADLINES.includes(id) && saved === 0)) return getLikeNumbers(truth);
  if (id === 'collages' || truth.has('exited'))
    return [truth.findEntries('effectApplied').length, countRepeatedEffects(truth)];
  const finished = truth.jobs('effectApplied');
  // A claim timeout that is switched on later frees a job again.
  const getLastId = (kind: string, itemId: number) => truth.findEntries(kind, { itemId }).at(-1)?.id ?? -1;
  const isForgotten = (job: number) => !finished.has(job) && getLastId('jobLost', job) > getLastId('claimExpired', job);
  const failures = {
    forgotten: [...truth.jobs('jobLost')].filter(isForgotten).length,
    duplicates: countRepeatedEffects(truth),
  };
  const pending = saved - finished.size - failures.forgotten;
  const showsForgotten = id === 'forgotten' || failures.forgotten > 0;
  return [
    finished.size,
    saved,
    ...(showsForgotten && pending > 0 ? [pending] : []),
    ...Object.entries(failures).flatMap(([name, value]) => (name === id || value > 0 ? [value] : [])),
    ...(id === 'blocked' ? [truth.memoryOrDisk('database')?.database?.waiters.length ?? 0] : []),
  ];
};

const sharedState = Object.fromEntries(
  [...LIKE_HEADLINES, 'collages', 'duplicates', 'forgotten', 'blocked'].map((id) => [id, getSharedStateNumbers(id)]),
);

export const EXPECTED_HEADLINES: { readonly [world: string]: { readonly [id: string]: ExpectedNumbers } } = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': { served: (truth) => [truth.jobs('requestAnswered').size, truth.jobs('itemCreated').size] },
};

/** Call after each event: updates the leaderless and split-brain periods, and the replicated queue's finished jobs. */
export function updatePeriods(world: string, truth: GroundTruth, periods: RunPeriods): void {
  if (world !== 'leader-election' && world !== 'replicated-queue') return;
  const { leaderless, split } = periods;
  if (world === 'replicated-queue')
    for (const server of servers(truth)) {
      const { lastApplied = 0, machine } = truth.isUp(server) ? (truth.memoryOrDisk(server) ?? {}) : {};
      if (lastApplied <= periods.finished.applied) continue;
      const jobs = [...machine.queue.done.slice(0)].map(({ jobId }) => jobId);
      periods.finished = { applied: lastApplied, jobs };
    }
  const leaders = world === 'leader-election' ? getActingLeaders(truth) : getLeadersWithQuorum(truth);
  leaderless.update(leaders.length === 0, truth.nowMs);
  split.update(leaders.length > 1, truth.nowMs);
}
