import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf, sumBy } from '#common/utils/math.ts';
import { batchSizeFor, HEADROOM, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { getGroup } from '../../model/queries.ts';
import type { Entry } from '../../model/types.ts';
import { isAt } from '../why/history.ts';
import { findExitFault, getBatch } from './removals.ts';
import {
  findSeparation,
  getDurationMs,
  getLongestBatchMs,
  getWorstWaitMs,
  KAFKA_DEFAULTS,
  maxBy,
  type PeriodMs,
  SESSION_RANGE_MS,
  SHORTEST_USUAL_SESSION_MS,
  withSession,
} from './timing.ts';
import { type HarmId, type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Rebalances that are needless, slow, or stop more than they must. */

/** After the heartbeat that tells it of a rebalance, an idle member commits and rejoins within this many round trips. */
const ROUND_TRIPS_TO_REJOIN = 4;

const COOPERATIVE: StreamsFix = { id: 'cooperative-assignor', changes: { assignor: 'cooperativeSticky' } };

/** In a group of one, a rebalance has nobody else to stop. */
const hasSeveralConsumers = (run: StreamsEvidence): boolean =>
  new Set(run.all('memberJoined').map(({ data }) => data.consumer)).size > 1;

const getProtocolAdvice = (run: StreamsEvidence): string | undefined =>
  hasSeveralConsumers(run)
    ? 'With Kafka 4’s `group.protocol=consumer`, a rebalance doesn’t stop the whole group.'
    : undefined;

const WHEN_MEMBERS_CHANGE = 'When a consumer joins or leaves, the work is shared out again.';

/* Facts: the run's rebalances. */

type Rebalance = PeriodMs & {
  readonly start: Entry<'rebalanceStarted'>;
  /** Undefined if the run ended first. */
  readonly end: Entry<'rebalanceCompleted'> | undefined;
};

/** Every rebalance except the first, which only forms the group and so interrupts nobody. */
function getRebalances(run: StreamsEvidence): readonly Rebalance[] {
  const endsByGeneration = new Map(run.all('rebalanceCompleted').map((end) => [end.data.generation, end]));
  const starts = run.all('rebalanceStarted', ({ data }) => data.generation > 1);
  return starts.map((start) => {
    const end = endsByGeneration.get(start.data.generation);
    return { start, end, fromMs: getEntryMs(start), toMs: end ? getEntryMs(end) : run.endMs };
  });
}

/** Records wait during each rebalance, and behind the batch that follows it. */
const getStandstillMs = (rebalances: readonly Rebalance[], run: StreamsEvidence): number =>
  sumBy(rebalances, getDurationMs) + getLongestBatchMs(run);

/** Whether a member that stayed in the group gave up a partition for one of these rebalances. */
function causedRevocation(rebalances: readonly Rebalance[], run: StreamsEvidence): boolean {
  const revocations = run.all(
    'partitionsRevoked',
    ({ data }) => data.reason === 'rebalance' || data.reason === 'moved',
  );
  return revocations.some((revocation) => {
    const precedingStart = run.last('rebalanceStarted', ({ id }) => id < revocation.id);
    return rebalances.some(({ start }) => start === precedingStart);
  });
}

/* Facts: the restarts that static membership is meant to hide from the group. */

/** A consumer's downtime, after which it joined as a new member at `rejoinMs`. */
type Restart = PeriodMs & { readonly rejoinMs: number };

function suitsStaticMembership(exit: Entry<'crashed'>, downtime: PeriodMs, run: StreamsEvidence): boolean {
  const { sessionTimeoutMs, staticMembers } = run.getParametersAt(downtime.fromMs);
  const command = findExitFault(exit, run)?.command.do;
  // If the whole group was stopped, a rebalance has nobody to interrupt.
  if (command === 'stopAll') return false;
  // The length of a planned restart is known, so the session can be made to outlast it.
  const isPlanned = command === 'deploy' || (command === 'terminate' && staticMembers);
  return isPlanned || getDurationMs(downtime) < sessionTimeoutMs;
}

function getRestarts(run: StreamsEvidence): readonly Restart[] {
  const restarts: Restart[] = [];
  for (const restart of run.all('restarted', ({ data }) => data.process === 'consumer')) {
    const exit = run.last('crashed', isAt(restart.address, 0, restart.id));
    const rejoin = run.first(
      ['memberJoined', 'memberReturned'],
      ({ id, data }) => id > restart.id && data.consumer === restart.address,
    );
    if (exit === undefined || rejoin === undefined) continue;
    // A static member that returns within its session causes no rebalance.
    if (rejoin.kind === 'memberReturned') continue;
    const downtime = { fromMs: getEntryMs(exit), toMs: getEntryMs(restart) };
    if (suitsStaticMembership(exit, downtime, run)) restarts.push({ ...downtime, rejoinMs: getEntryMs(rejoin) });
  }
  return restarts;
}

const getLongestMs = (periods: readonly PeriodMs[]): number => maxOf(periods.map(getDurationMs));

/** Static members, with a session that outlasts the longest restart. */
function findStaticMembershipFix(run: StreamsEvidence): StreamsFix | undefined {
  const restarts = getRestarts(run);
  if (restarts.length === 0) return undefined;
  const sessionMs = timeoutFor(getLongestMs(restarts));
  if (sessionMs > SESSION_RANGE_MS.max) return undefined;
  return {
    id: run.parameters.staticMembers ? 'longer-session' : 'static-members',
    changes: { staticMembers: true, ...withSession(sessionMs, run.parameters) },
  };
}

/* Facts: the longest rebalance, and the member that it waited for. */

/** The member that a rebalance waited for last, and the batch that it had in hand. */
type Straggler = { readonly consumer: Address; readonly batch: ReturnType<typeof getBatch> };

type LongestRebalance = Rebalance &
  Straggler & {
    readonly durationMs: number;
    /** Idle members could have taken this long, just to hear of the rebalance and to rejoin. */
    readonly isExplainedByHeartbeats: boolean;
  };

function findStraggler({ start, end }: Rebalance, run: StreamsEvidence): Straggler | undefined {
  if (end === undefined) {
    const missing = getGroup(run.recorded.end).members.find(({ hasJoined }) => !hasJoined);
    if (missing === undefined) return undefined;
    return { consumer: missing.address, batch: getBatch(missing.address, run.recorded.entries.at(-1)!, run) };
  }
  const last = run.last(['memberJoined', 'memberRemoved'], ({ id }) => id > start.id && id < end.id);
  if (last === undefined) return undefined;
  return { consumer: last.data.consumer, batch: getBatch(last.data.consumer, last, run) };
}

function findLongestRebalance(run: StreamsEvidence): LongestRebalance | undefined {
  const rebalance = maxBy(getRebalances(run), getDurationMs);
  if (rebalance === undefined) return undefined;
  const straggler = findStraggler(rebalance, run);
  if (straggler === undefined) return undefined;
  // The wait for a member that has crashed or is cut off is that fault's doing.
  if (findSeparation(run, [straggler.consumer, COORDINATOR], rebalance)) return undefined;

  const { heartbeatMs, linkMs } = run.getParametersAt(rebalance.fromMs);
  const durationMs = getDurationMs(rebalance);
  const idleRejoinMs = heartbeatMs + ROUND_TRIPS_TO_REJOIN * getRoundTripMs(linkMs);
  return { ...rebalance, ...straggler, durationMs, isExplainedByHeartbeats: durationMs <= idleRejoinMs };
}

/* A member is busy with a batch, and the whole group waits for it. */

function findRebalanceBlockedByBatch(run: StreamsEvidence): LongestRebalance | undefined {
  const rebalance = findLongestRebalance(run);
  if (rebalance === undefined || rebalance.isExplainedByHeartbeats) return undefined;
  // Where restarts keep coming, they are the failure to name.
  if (getRestarts(run).length > 1) return undefined;

  const { durationMs, batch, fromMs } = rebalance;
  // A rebalance is tolerable while it costs less than a crash would, and less than a record may wait.
  const tolerableMs = Math.min(run.getParametersAt(fromMs).sessionTimeoutMs, run.parameters.maxWaitMs);
  if (durationMs < tolerableMs) return undefined;
  const isMostlyBatch = batch.batchMs >= durationMs / HEADROOM;
  return isMostlyBatch ? rebalance : undefined;
}

export const slowRebalance: StreamsFailure = {
  id: 'slow-rebalance',
  harms: WAITS,
  detect(run) {
    const rebalance = findRebalanceBlockedByBatch(run);
    if (rebalance === undefined) return undefined;
    return {
      cause: describeSlowRebalance(rebalance, run),
      explanation: `${WHEN_MEMBERS_CHANGE} That needs every consumer to check in, but one was busy with slow work. So records had to wait for it.`,
      fixes: getSlowRebalanceFixes(rebalance, run),
      advice:
        'Static members or the cooperative assignor keep the other members working, but the busy one’s own records wait in any case. Give the handler a timeout, or move long work out of the poll loop.',
      adviceWithFixes: getProtocolAdvice(run),
      expectedDelayMs: rebalance.durationMs,
    };
  },
};

function getSlowRebalanceFixes({ batch, fromMs }: LongestRebalance, run: StreamsEvidence): StreamsFix[] {
  const maxPollRecords = batchSizeFor(run.getParametersAt(fromMs).sessionTimeoutMs, batch.recordMs);
  const staticMembership = findStaticMembershipFix(run);
  const fixes: StreamsFix[] = [];
  if (maxPollRecords < batch.size) fixes.push({ id: 'smaller-batch', changes: { maxPollRecords } });
  // The longest wait may be the slow record's own, which hides that these two keep the other members working.
  if (staticMembership !== undefined) fixes.push({ ...staticMembership, measuredBy: 'revocations' });
  fixes.push({ ...COOPERATIVE, measuredBy: 'revocations' });
  return fixes;
}

function describeSlowRebalance(rebalance: LongestRebalance, run: StreamsEvidence): string {
  const { start, end, consumer, batch, fromMs, durationMs } = rebalance;
  const { maxPollIntervalMs } = run.getParametersAt(fromMs);
  const took = end === undefined ? 'has not ended after' : 'took';
  const work = batch.size === 1 ? 'one record' : `a batch of ${formatCounted(batch.size, 'record')}`;
  return (
    `The rebalance that began ${timeLink(start)} ${took} ${formatMs(durationMs)}, because ${run.name(consumer)} was busy with ${work}. ` +
    `A member rejoins only in a poll, and the group waits for that up to the max poll interval of ${formatExactMs(maxPollIntervalMs)}.`
  );
}

/* Each restart of a consumer makes the group rebalance. */

type RestartRebalances = {
  readonly restarts: readonly Restart[];
  /** The rebalances between a restarting consumer's exit and its new join. */
  readonly rebalances: readonly Rebalance[];
  /** One of them waited for a member that had crashed, and so had never left. */
  readonly hasWaitedForOldMember: boolean;
  readonly hasStaticMembers: boolean;
  readonly sessionTimeoutMs: number;
};

function findRestartRebalances(run: StreamsEvidence): RestartRebalances | undefined {
  const restarts = getRestarts(run);
  const [first] = restarts;
  if (first === undefined) return undefined;
  const rebalances = getRebalances(run).filter((rebalance) =>
    restarts.some(({ fromMs, rejoinMs }) => rebalance.toMs >= fromMs && rebalance.fromMs <= rejoinMs),
  );
  const { staticMembers, sessionTimeoutMs } = run.getParametersAt(first.fromMs);
  const hasWaitedForOldMember = run
    .all(
      'memberRemoved',
      ({ data }) =>
        (data.reason === 'sessionTimeout' || data.reason === 'rebalanceTimeout') &&
        run.first('crashed', isAt(data.consumer, 0)) !== undefined,
    )
    .some((removal) =>
      rebalances.some(({ fromMs, toMs }) => getEntryMs(removal) > fromMs && getEntryMs(removal) <= toMs),
    );
  return { restarts, rebalances, hasWaitedForOldMember, hasStaticMembers: staticMembers, sessionTimeoutMs };
}

function restartsExplainHarm(facts: RestartRebalances, harmId: HarmId, run: StreamsEvidence): boolean {
  if (harmId === 'revocations') return causedRevocation(facts.rebalances, run);
  // A longer session saves static members their rebalances, but their partitions then wait even longer.
  if (facts.hasStaticMembers) return false;
  // If a batch held the rebalance up, the wait is that batch's doing.
  return findRebalanceBlockedByBatch(run) === undefined;
}

export const restartRebalances: StreamsFailure = {
  id: 'restart-rebalances',
  harms: ['revocations', ...WAITS],
  detect(run, harmId) {
    const facts = findRestartRebalances(run);
    if (facts === undefined || !restartsExplainHarm(facts, harmId, run)) return undefined;
    return {
      cause: describeRestartRebalances(facts),
      explanation: `A restarted consumer counted as a new one, so the group shared out the work all over again. ${facts.hasWaitedForOldMember ? 'It first waited for the old one to check in' : 'Consumers had to give up parts of the stream for that'}, and records waited meanwhile.`,
      fixes: [
        findStaticMembershipFix(run),
        harmId !== 'revocations' && findShorterSessionFix(facts, run),
        hasSeveralConsumers(run) && COOPERATIVE,
      ],
      advice: getRestartAdvice(facts, harmId, run),
      adviceWithFixes: getProtocolAdvice(run),
      expectedDelayMs: getStandstillMs(facts.rebalances, run),
    };
  },
};

/** The group gives up on the old member after a session, however quick the restart was. */
function findShorterSessionFix(facts: RestartRebalances, run: StreamsEvidence): StreamsFix | undefined {
  if (!facts.hasWaitedForOldMember || facts.sessionTimeoutMs <= SHORTEST_USUAL_SESSION_MS) return undefined;
  const heartbeatMs = Math.min(run.parameters.heartbeatMs, KAFKA_DEFAULTS.heartbeatMs);
  return { id: 'shorter-session', changes: { sessionTimeoutMs: SHORTEST_USUAL_SESSION_MS, heartbeatMs } };
}

function describeRestartRebalances(facts: RestartRebalances): string {
  const { restarts, rebalances, hasStaticMembers, sessionTimeoutMs } = facts;
  const reason = hasStaticMembers
    ? `The members are static, but their session lasts only ${formatExactMs(sessionTimeoutMs)}.`
    : 'The members are not static, so a restarted consumer joins as a new member.';
  const wait = facts.hasWaitedForOldMember
    ? ' A crashed member doesn’t leave, so the group waited until it timed out.'
    : '';
  return `${reason} For ${describePeriods(restarts, 'restart')}, the group had ${describePeriods(rebalances, 'rebalance')}.${wait}`;
}

/** "3 restarts of up to 2 s". */
function describePeriods(periods: readonly PeriodMs[], noun: string): string {
  const upTo = periods.length > 1 ? 'up to ' : '';
  return `${formatCounted(periods.length, noun)} of ${upTo}${formatMs(getLongestMs(periods))}`;
}

function getRestartAdvice({ restarts }: RestartRebalances, harmId: HarmId, run: StreamsEvidence): string | undefined {
  if (harmId === 'revocations') return undefined;
  const areRestartsQuick = HEADROOM * getLongestMs(restarts) <= getWorstWaitMs(run, harmId);
  if (areRestartsQuick) return undefined;
  return 'Static members would avoid the rebalances, but their partitions would wait for the whole restart. Make the restarts quicker first.';
}

/* The members hear of a rebalance late. */

export const rareHeartbeats: StreamsFailure = {
  id: 'rare-heartbeats',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const rebalance = findLongestRebalance(run);
    if (rebalance === undefined) return undefined;
    const { durationMs, batch, fromMs, isExplainedByHeartbeats } = rebalance;
    const { heartbeatMs } = run.getParametersAt(fromMs);

    if (!isExplainedByHeartbeats) return undefined;
    // No fix shortens a timer below Kafka's default.
    if (heartbeatMs <= KAFKA_DEFAULTS.heartbeatMs) return undefined;
    // Earlier news wouldn't help a member that was busy for most of the rebalance.
    if (durationMs < HEADROOM * batch.batchMs) return undefined;

    return {
      cause: `Members hear of a rebalance only in the answer to a heartbeat, and send one every ${formatExactMs(heartbeatMs)}. So the rebalance that began ${timeLink(rebalance.start)} took ${formatMs(durationMs)}.`,
      explanation: `${WHEN_MEMBERS_CHANGE} The others hear of that only when they check in, every ${formatExactMs(heartbeatMs)}. So records had to wait.`,
      fixes: [{ id: 'shorter-heartbeat', changes: { heartbeatMs: KAFKA_DEFAULTS.heartbeatMs } }],
      expectedDelayMs: durationMs + getLongestBatchMs(run),
    };
  },
};

/* An eager assignor revokes all partitions in a rebalance, and a cooperative one only those that move. */

export const eagerRebalance: StreamsFailure = {
  id: 'eager-rebalance',
  harms: ['revocations', ...WAITS],
  isGeneral: true,
  detect(run, harmId) {
    const revoked = run.first('partitionsRevoked', ({ data }) => data.reason === 'rebalance');
    if (revoked === undefined) return undefined;
    const assignor = run.setting('assignor', revoked.id) === 'range' ? 'range' : 'round robin';
    const start = run.last('rebalanceStarted', ({ id }) => id < revoked.id)!;
    return {
      cause: `A rebalance began ${timeLink(start)}. With the ${assignor} assignor, every member gives up all its partitions for it, even those that it gets back.`,
      explanation: `${WHEN_MEMBERS_CHANGE} For that, every consumer stops and gives up its whole share, even the parts that it gets back. Records wait meanwhile.`,
      fixes: [COOPERATIVE],
      advice: harmId === 'revocations' ? 'In this run, most of them had to move anyway.' : undefined,
      adviceWithFixes: getProtocolAdvice(run),
      expectedDelayMs: getStandstillMs(getRebalances(run), run),
    };
  },
};

export const partitionsMoved: StreamsFailure = {
  id: 'partitions-moved',
  harms: ['revocations'],
  isGeneral: true,
  detect(run) {
    const moved = run.first('partitionsRevoked', ({ data }) => data.reason === 'moved');
    if (moved === undefined) return undefined;
    return {
      cause: `The group’s members changed, so ${run.name(moved.address)} gave up ${formatCounted(moved.data.partitions.length, 'partition')} ${timeLink(moved)} to even out the work.`,
      explanation: `${WHEN_MEMBERS_CHANGE} A consumer gave up only the parts of the stream that had to move, and that’s as it should be.`,
      advice:
        'That is the least that a rebalance costs: the cooperative assignor revokes only the partitions that move.',
    };
  },
};
