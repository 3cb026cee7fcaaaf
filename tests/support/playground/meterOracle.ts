import { sumBy } from '#common/utils/math.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { EntryKind, EntryOf, TraceEntry, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Band } from '#engine/simulation/metrics/metric.ts';
import type { ProducerData } from '#worlds/common/model/producer.ts';
import type { LeaderElection } from '#worlds/leader-election/model/types.ts';
import type { Distribution } from '#worlds/load-balancing/model/types.ts';
import { isFollowed, listLeaders } from '#worlds/raft/model/protocol/index.ts';
import type { JobQueue } from '#worlds/raft/model/protocol/replicatedQueue.ts';
import type { ReplicatedQueue } from '#worlds/raft/model/types.ts';
import { type ByWorld, getForWorld } from '#worlds/registry/ids.ts';
import { INITIAL_COUNTER } from '#worlds/shared-state/model/protocol/constants.ts';
import { getCommittedLikes, holdsLike } from '#worlds/shared-state/model/queries.ts';
import type { SharedState } from '#worlds/shared-state/model/types.ts';
import type { Streams } from '#worlds/streams/model/types.ts';
import type { WebApp } from '#worlds/web-app/model/types.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';

/*
 * Counts what each meter's label says, from the trace and the processes' data, without the worlds' metrics. No entry
 * records a loss, so the timeline's marks name the candidates, and the trace must not contradict them.
 */

type Counts = { readonly [outcomeId: string]: number };

export type RunSoFar<W extends WorldTypes = WorldTypes> = {
  readonly trace: readonly TraceEntry<W>[];
  readonly view: WorldView<W>;
  readonly bands: readonly Band[];
  /** When each election ended or a leader was lost. The run starts without one. */
  readonly leaderChangesMicros: readonly number[];
};

const all = <W extends WorldTypes, Kind extends EntryKind<W>>({ trace }: RunSoFar<W>, ...kinds: Kind[]) =>
  trace.filter((entry) => kinds.includes(entry.kind as Kind)) as unknown as EntryOf<W, Kind>[];

const toJobId = ({ data }: { readonly data: object }): number => {
  const { itemId, jobId } = data as { itemId?: number; jobId?: number };
  return (itemId ?? jobId)!;
};

const toJobIds = (entries: readonly { readonly data: object }[]) => new Set(entries.map(toJobId));

const without = (ids: Iterable<number>, ...others: ReadonlySet<number>[]) =>
  new Set([...ids].filter((id) => !others.some((other) => other.has(id))));

const getLongestMs = ({ nowMicros }: { readonly nowMicros: number }, startsMicros: readonly number[]): number =>
  Math.max(0, ...startsMicros.map((startMicros) => (nowMicros - startMicros) / 1_000));

function countResults<W extends WorldTypes>(run: RunSoFar<W>, ...rescueKinds: EntryKind<W>[]) {
  const results = (run.trace as readonly TraceEntry[]).filter(({ kind }) => kind === 'effectApplied');
  const done = toJobIds(results);
  const rescues = all(run, ...rescueKinds) as readonly TraceEntry[];
  const marks = run.bands.filter(
    ({ kind, jobId, fromMicros }) =>
      kind === 'lost' && !rescues.some((entry) => toJobId(entry) === jobId && entry.atMicros > fromMicros),
  );
  const lost = without(
    marks.map(({ jobId }) => jobId!),
    done,
  );
  return { done, lost, duplicates: results.length - done.size };
}

/** A client also waits for a job that it has to upload again. */
function countUnfinished(view: unknown, acceptedIds: Iterable<number>): number {
  const uploads = getProcesses(view as WorldView, 'producer').flatMap(({ data }) => (data as ProducerData).pending);
  return new Set([...acceptedIds, ...uploads.filter(({ tries }) => tries > 1).map(({ item }) => item.id)]).size;
}

/** Whether the run has a leader that can get work done. */
export function hasLeader(worldId: string, view: unknown): boolean {
  if (worldId === 'leader-election') return hasConnectedLeader(view as WorldView<LeaderElection>);
  const cluster = view as WorldView<ReplicatedQueue>;
  return worldId === 'replicated-queue' && listLeaders(cluster).some((leader) => isFollowed(cluster, leader));
}

const listActingCoordinators = (view: WorldView<LeaderElection>) =>
  getProcesses(view, 'coordinator').filter(({ status, data }) => status === 'up' && data?.role === 'leading');

const hasConnectedLeader = (view: WorldView<LeaderElection>): boolean =>
  listActingCoordinators(view).some(
    ({ address }) =>
      !findBlockingRule(view.rules(), 'broker', address) && !findBlockingRule(view.rules(), address, 'storage'),
  );

/** The first election doesn't count. */
function getLeaderlessMs({
  leaderChangesMicros,
  view,
}: Pick<RunSoFar, 'leaderChangesMicros'> & { view: { nowMicros: number } }): number {
  const gaps = leaderChangesMicros.map((atMicros, index) =>
    index % 2 === 1 ? (leaderChangesMicros[index + 1] ?? view.nowMicros) - atMicros : 0,
  );
  return sumBy(gaps, (micros) => micros / 1_000);
}

function countWorkQueue(run: RunSoFar<WorkQueue>): Counts {
  const { done, lost, duplicates } = countResults(run);
  const enqueued = all(run, 'itemEnqueued');
  const lastMoves = new Map(all(run, 'itemEnqueued', 'itemDeadLettered').map((entry) => [toJobId(entry), entry]));
  const dead = toJobIds([...lastMoves.values()].filter(({ kind }) => kind === 'itemDeadLettered'));
  const open = without(toJobIds(enqueued), done, lost, dead);
  const starts = [...open].map((id) => enqueued.find(({ data }) => data.itemId === id)!.atMicros);
  const redriven = enqueued.filter(({ data }) => data.redriven);
  return {
    completions: done.size,
    open: countUnfinished(run.view, open),
    ageOfOldestMs: getLongestMs(run.view, starts),
    deadLetters: all(run, 'letterArrived').length - redriven.length,
    lost: lost.size,
    submissionsFailed: all(run, 'submissionFailed').length,
    duplicates,
    leasesExpired: all(run, 'visibilityExpired').length,
  };
}

function countDistribution(run: RunSoFar<Distribution>): Counts {
  const { view } = run;
  const { lost, duplicates } = countResults(run, 'jobRetried');
  const workers = getProcesses(view, 'worker');
  const queued = workers.flatMap(({ data }) => [...(data?.queue ?? [])]);
  const { waiting = [], outside = [] } = getProcess(view, 'dispatcher')?.data ?? {};
  const travelling = view.inFlight().flatMap(({ message }) => {
    if (message.kind === 'upload' || message.kind === 'job') return [message.job];
    return message.kind === 'take' ? message.jobs : [];
  });
  const uploads = all(run, 'itemCreated', 'jobRetried');
  const starts = [...queued, ...waiting, ...outside, ...travelling].map(
    ({ id, attempt = 1 }) => uploads.filter(({ data }) => data.itemId === id)[attempt - 1]!.atMicros,
  );
  return {
    inTime: toJobIds(all(run, 'clientAnswered').filter(({ data }) => data.isDone)).size,
    oldestWaitMs: getLongestMs(view, starts),
    gaveUp: toJobIds(all(run, 'clientGaveUp')).size,
    turnedAway: toJobIds(all(run, 'clientRefused')).size,
    failures: all(run, 'workFailed', 'connectionFailed').length,
    lost: lost.size,
    duplicates,
    queuedAtWorkers: queued.length,
    workersUp: workers.length,
  };
}

function countLeaderElection(run: RunSoFar<LeaderElection>): Counts {
  const { done, lost, duplicates } = countResults(run);
  const tokens = all(run, 'writeAccepted').map(({ data }) => data.token);
  return {
    completions: done.size,
    openJobs: countUnfinished(run.view, without(toJobIds(all(run, 'jobAdded')), done, lost)),
    jobsLost: lost.size,
    staleWritesAccepted: tokens.filter((token, index) => token < Math.max(...tokens.slice(0, index))).length,
    lateWritesAccepted: all(run, 'writeAccepted').filter(({ id, data }) =>
      all(run, 'leaseGranted').some((grant) => grant.id < id && grant.data.token > data.token),
    ).length,
    jobsDoneTwice: duplicates,
    leadersNow: listActingCoordinators(run.view).length,
    leaderlessMs: getLeaderlessMs(run),
  };
}

/** How long the meter remembers a request that has ended. */
const RECENT_REQUEST_MICROS = 250_000;

function countRaft(run: RunSoFar<ReplicatedQueue>): Counts {
  const { view } = run;
  const ends = all(run, 'operationReturned', 'operationUnknown');
  const withSessions = all(run, 'operationInvoked')
    .filter(({ address }) => address.startsWith('client'))
    .map((start) => {
      const end = ends.find(({ address, data }) => address === start.address && data.number === start.data.number);
      const reply = end?.kind === 'operationReturned' ? end.data : undefined;
      const ms = ((end?.atMicros ?? view.nowMicros) - start.atMicros) / 1_000;
      return { start, end, ms, operation: start.data.operation, status: reply?.status, result: reply?.result };
    });
  const requests = withSessions.filter(({ operation }) => operation.op !== 'register');
  const answered = requests.filter(({ status }) => status === 'ok').sort((a, b) => a.end!.id - b.end!.id);
  const reads = answered.filter(({ operation }) => operation.op === 'read');
  const writes = requests.filter(({ operation }) => operation.op === 'write');

  /** A whole write came between the moment at which a client first knew of the value, and the read's start. */
  function isStale(read: (typeof reads)[number]): boolean {
    const getValue = ({ operation, result }: typeof read) =>
      ((operation.op === 'write' ? operation : result) as { value?: number | null }).value;
    const knownId =
      getValue(read) === null ? -1 : answered.find((other) => getValue(other) === getValue(read))!.end!.id;
    return writes.some(({ start, end, status }) => status === 'ok' && start.id > knownId && end!.id < read.start.id);
  }

  const servers = getProcesses(view, 'server');
  const [newest] = servers.flatMap(({ data }) => data ?? []).sort((a, b) => b.lastApplied - a.lastApplied);
  const recent = withSessions.filter(({ end }) => !end || end.atMicros > view.nowMicros - RECENT_REQUEST_MICROS);
  const committedIndex = Math.max(0, ...all(run, 'committed').map(({ data }) => data.to));
  return {
    operationsOk: answered.length,
    'answered:client-1': answered.filter(({ start }) => start.address === 'client-1').length,
    'answered:client-2': answered.filter(({ start }) => start.address === 'client-2').length,
    clientWaitMs: Math.max(0, ...recent.map(({ ms }) => ms)),
    readLatencyLastMs: reads.at(-1)?.ms ?? 0,
    operationsUnknown: requests.filter(({ end }) => end?.kind === 'operationUnknown').length,
    operationsFailed: requests.filter(({ status }) => status === 'refused').length,
    staleReads: reads.filter(isStale).length,
    leaderlessMs: getLeaderlessMs(run),
    leadersNow: servers.filter(({ status, state }) => status === 'up' && state.includes('leader')).length,
    highestTerm: Math.max(...all(run, 'electionStarted').map(({ data }) => (data.isPreVote ? 0 : data.term)), 0),
    // Raft never loses a confirmed job while the servers keep their disks.
    acknowledgedLost: 0,
    ...(newest?.lastApplied === committedIndex && countQueue(newest.machine.queue)),
  };
}

function countQueue(queue: JobQueue): Counts {
  const done = new Set([...queue.done].map(({ jobId }) => jobId));
  return {
    jobsDone: done.size,
    jobsDoneTwice: queue.done.size - done.size,
    jobsOpen: queue.waiting.size + queue.inFlight.size,
    deadLetters: queue.deadLetters.size,
  };
}

function countStreams(run: RunSoFar<Streams>): Counts {
  const { done, lost, duplicates } = countResults(run);
  const forwarded = all(run, 'recordForwarded');
  const deadLetters = forwarded.filter(({ data }) => data.to === 'deadLetters').length;
  const changes = all(run, 'offsetsCommitted', 'offsetsReset').flatMap(({ data }) => data.offsets);
  const committed = new Map(changes.map(({ partition, offset }) => [partition, offset]));
  const logLength = all(run, 'recordAppended').length + forwarded.length - deadLetters;
  const revoked = all(run, 'partitionsRevoked').filter(({ data }) => ['rebalance', 'moved'].includes(data.reason));
  return {
    completions: done.size,
    lag: logLength - sumBy([...committed.values()], (offset) => offset),
    deadLetters,
    lost: lost.size,
    duplicates,
    revocations: sumBy(revoked, ({ data }) => data.partitions.length),
  };
}

/** The sum over all apps. A wait ends with its statement, its session or the database. */
function getLockWaitMs(run: RunSoFar<SharedState>): number {
  const blocked = new Set<string>();
  let [totalMicros, lastMicros] = [0, 0];
  for (const { kind, address, atMicros, data } of all(run, 'statementExecuted', 'sessionClosed', 'crashed')) {
    totalMicros += blocked.size * (atMicros - lastMicros);
    lastMicros = atMicros;
    if (kind === 'sessionClosed') blocked.delete(data.app);
    else if (kind === 'statementExecuted' && data.result.status === 'blocked') blocked.add(data.by);
    else if (kind === 'statementExecuted') blocked.delete(data.by);
    else if (address === 'database') blocked.clear();
  }
  return (totalMicros + blocked.size * (run.view.nowMicros - lastMicros)) / 1_000;
}

function countSharedState(run: RunSoFar<SharedState>): Counts {
  const { view } = run;
  const { done, lost, duplicates } = countResults(run, 'claimExpired');
  const statements = all(run, 'statementExecuted');
  const openLikes = new Map<string, number>();
  let [commits, duplicateLikes] = [0, 0];
  for (const { kind, address, atMicros, data } of all(run, 'likeStarted', 'rowCommitted')) {
    if (kind === 'likeStarted') openLikes.set(address, atMicros);
    else if (data.table === 'counters') {
      commits++;
      if (!openLikes.delete(data.by)) duplicateLikes++;
    }
  }
  const likesCounted = commits === 0 ? 0 : getCommittedLikes(view) - INITIAL_COUNTER.likes;
  const isTurnedDown = ({ data: { statement, result } }: (typeof statements)[number]) =>
    result.status === 'error' ||
    (['update', 'insert'].includes(statement.kind) && result.status === 'ok' && !result.row);
  return {
    jobsDone: done.size,
    unfinished: countUnfinished(view, without(toJobIds(all(run, 'itemCreated', 'slotDue')), done, lost)),
    duplicates,
    forgotten: lost.size,
    missingRows: toJobIds(all(run, 'jobSkipped').filter(({ data }) => data.reason === 'rowMissing')).size,
    lockWaitMs: getLockWaitMs(run),
    conflicts: statements.filter(isTurnedDown).length,
    likesCounted,
    lostUpdates: commits - likesCounted,
    duplicateLikes,
    stuckLikes: getLongestMs(
      view,
      [...openLikes].flatMap(([app, since]) => (holdsLike(view, app) ? since : [])),
    ),
  };
}

function countWebApp(run: RunSoFar<WebApp>): Counts {
  const unserved = all(run, 'requestRejected', 'requestFailed', 'requestAbandoned');
  const countUnserved = (route: string) => unserved.filter(({ data }) => data.route === route).length;
  const queued = all(run, 'jobQueued').length + sumBy(all(run, 'jobsImported'), ({ data }) => data.count);
  return {
    served: all(run, 'requestAnswered').length,
    failedViews: countUnserved('view'),
    failedUploads: countUnserved('upload'),
    failedPurchases: countUnserved('buy'),
    ...(all(run, 'diskWiped').length === 0 && { backlog: queued - all(run, 'jobDone').length }),
  };
}

const ORACLES: ByWorld<(run: never) => Counts> = {
  'work-queue': countWorkQueue,
  distribution: countDistribution,
  'leader-election': countLeaderElection,
  'replicated-queue': countRaft,
  streams: countStreams,
  'shared-state': countSharedState,
  'web-app': countWebApp,
};

/** By outcome id, since the start of the run. A figure that can't be counted at this moment is absent. */
export const countMeters = (worldId: string, run: RunSoFar): Counts => getForWorld(ORACLES, worldId)(run as never);
