import { batchSizeFor, HEADROOM, timeoutFor } from '../../../../failures/formulas.ts';
import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { formatCounted } from '../../../../format/format.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { timeLink } from '../../../../narration/wording.ts';
import { maxOf, sumBy } from '../../../../utils/math.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { getGroup } from '../../model/queries.ts';
import type { AnyEntry } from '../../model/types.ts';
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
  withSession,
} from './timing.ts';
import { type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Rebalances that are needless, slow, or stop more than they must. */

const COOPERATIVE: StreamsFix = { id: 'cooperative-assignor', changes: { assignor: 'cooperativeSticky' } };

/** Without the one that forms the group. */
function getRebalances(run: StreamsEvidence) {
  const ends = new Map(run.all('rebalanceCompleted').map((end) => [end.data.generation, end]));
  return run
    .all('rebalanceStarted', ({ data }) => data.generation > 1)
    .map((start) => {
      const end = ends.get(start.data.generation);
      return { start, endId: end?.id, fromMs: getEntryMs(start), toMs: end ? getEntryMs(end) : run.endMs };
    });
}

const findRevocation = (run: StreamsEvidence, reason: 'rebalance' | 'moved') =>
  run.first('partitionsRevoked', (entry) => entry.data.reason === reason);

/** The restarts that made the group rebalance, and that static members are meant to sit out. */
function getRestarts(run: StreamsEvidence) {
  return run
    .all('restarted', ({ data }) => data.process === 'consumer')
    .flatMap((restart) => {
      const exit = run.last('crashed', isAt(restart.address, 0, restart.id));
      const comeback = run.first(
        ['memberJoined', 'memberReturned'],
        ({ id, data }) => id > restart.id && data.consumer === restart.address,
      );
      if (exit === undefined || comeback?.kind !== 'memberJoined') return [];
      const period = { fromMs: getEntryMs(exit), toMs: getEntryMs(restart) };
      const { sessionTimeoutMs, staticMembers } = run.getParametersAt(period.fromMs);
      const verb = findExitFault(exit, run)?.command.do;
      const isPlanned = verb === 'deploy' || (verb === 'terminate' && staticMembers);
      const isBrief = verb !== 'stopAll' && getDurationMs(period) < sessionTimeoutMs;
      return isPlanned || isBrief ? { ...period, rejoinMs: getEntryMs(comeback) } : [];
    });
}

function getStaticMembers(run: StreamsEvidence): StreamsFix | false {
  const restarts = getRestarts(run);
  const sessionMs = timeoutFor(maxOf(restarts.map(getDurationMs)));
  return (
    restarts.length > 0 &&
    sessionMs <= SESSION_RANGE_MS.max && {
      id: run.parameters.staticMembers ? 'longer-session' : 'static-members',
      changes: { staticMembers: true, ...withSession(sessionMs, run.parameters) },
    }
  );
}

type Rebalance = ReturnType<typeof getRebalances>[number];

/** Records wait during each rebalance, and behind the batch that follows it. */
const getStandstillMs = (rebalances: readonly Rebalance[], run: StreamsEvidence): number =>
  sumBy(rebalances, getDurationMs) + getLongestBatchMs(run);

/** Whether a member that stayed in the group gave up a partition for one of these rebalances. */
const hasRevoked = (rebalances: readonly Rebalance[], run: StreamsEvidence): boolean =>
  run
    .all('partitionsRevoked', ({ data }) => data.reason === 'rebalance' || data.reason === 'moved')
    .some(({ id }) => rebalances.some(({ start }) => start === run.last('rebalanceStarted', (other) => other.id < id)));

const CONSUMER_PROTOCOL_ADVICE = 'With Kafka 4’s `group.protocol=consumer`, a rebalance doesn’t stop the whole group.';

export const restartRebalances: StreamsFailure = {
  id: 'restart-rebalances',
  harms: ['revocations', ...WAITS],
  detect(run, harmId) {
    const restarts = getRestarts(run);
    if (restarts[0] === undefined) return undefined;
    const rebalances = getRebalances(run).filter((rebalance) =>
      restarts.some(({ fromMs, rejoinMs }) => rebalance.toMs >= fromMs && rebalance.fromMs <= rejoinMs),
    );
    const { staticMembers, sessionTimeoutMs } = run.getParametersAt(restarts[0].fromMs);
    const isWait = harmId !== 'revocations';
    // A longer session saves static members their rebalances, but their partitions then wait even longer.
    if (isWait ? staticMembers || findHeldUpRebalance(run) : !hasRevoked(rebalances, run)) return undefined;
    const downtimeMs = maxOf(restarts.map(getDurationMs));
    const reason = staticMembers
      ? `The members are static, but their session lasts only ${formatExactMs(sessionTimeoutMs)}.`
      : 'The members are not static, so a restarted consumer joins as a new member.';
    return {
      cause: `${reason} For ${describePeriods(restarts, 'restart')}, the group had ${describePeriods(rebalances, 'rebalance')}.`,
      fixes: [getStaticMembers(run), COOPERATIVE],
      advice:
        isWait && getWorstWaitMs(run, harmId) < HEADROOM * downtimeMs
          ? 'Static members would avoid the rebalances, but their partitions would wait for the whole restart. Make the restarts quicker first.'
          : undefined,
      adviceWithFixes: CONSUMER_PROTOCOL_ADVICE,
      expectedDelayMs: getStandstillMs(rebalances, run),
    };
  },
};

/** "3 restarts of up to 2 s". */
const describePeriods = (periods: readonly PeriodMs[], noun: string): string =>
  `${formatCounted(periods.length, noun)} of ${periods.length > 1 ? 'up to ' : ''}${formatMs(maxOf(periods.map(getDurationMs)))}`;

/** The longest rebalance, and the member that it waited for last. Undefined if that one had crashed or was cut off. */
function findSlowestRebalance(run: StreamsEvidence) {
  const rebalance = maxBy(getRebalances(run), getDurationMs);
  if (rebalance === undefined) return undefined;
  const { start, endId } = rebalance;
  const isDuring = ({ id }: AnyEntry) => id > start.id && id < (endId ?? Infinity);
  const last = run.last(['memberJoined', 'memberRemoved'], isDuring);
  const missing = getGroup(run.recorded.end).members.find(({ hasJoined }) => !hasJoined);
  const consumer = endId === undefined ? missing?.address : last?.data.consumer;
  if (consumer === undefined || findSeparation(run, [consumer, COORDINATOR], rebalance)) return undefined;
  const { heartbeatMs, linkMs } = run.getParametersAt(rebalance.fromMs);
  // An idle member needs a heartbeat, a commit and a join.
  const isLate = getDurationMs(rebalance) > heartbeatMs + 4 * getRoundTripMs(linkMs);
  const moment = endId === undefined || last === undefined ? run.recorded.entries.at(-1)! : last;
  return { ...rebalance, consumer, isLate, batch: getBatch(consumer, moment, run) };
}

/** A rebalance that one member's batch held up for longer than a crash would have. */
function findHeldUpRebalance(run: StreamsEvidence) {
  const rebalance = findSlowestRebalance(run);
  // Where restarts keep coming, they are the failure to name.
  if (!rebalance?.isLate || getRestarts(run).length > 1) return undefined;
  const durationMs = getDurationMs(rebalance);
  const { sessionTimeoutMs } = run.getParametersAt(rebalance.fromMs);
  const limitMs = Math.min(sessionTimeoutMs, run.parameters.maxWaitMs);
  return durationMs >= limitMs && rebalance.batch.batchMs >= durationMs / HEADROOM ? rebalance : undefined;
}

export const slowRebalance: StreamsFailure = {
  id: 'slow-rebalance',
  harms: WAITS,
  detect(run) {
    const rebalance = findHeldUpRebalance(run);
    if (rebalance === undefined) return undefined;
    const { start, endId, consumer, batch, fromMs } = rebalance;
    const { maxPollIntervalMs, sessionTimeoutMs } = run.getParametersAt(fromMs);
    const durationMs = getDurationMs(rebalance);
    const length = `${endId === undefined ? 'has not ended after' : 'took'} ${formatMs(durationMs)}`;
    const work = batch.size === 1 ? 'one record' : `a batch of ${formatCounted(batch.size, 'record')}`;
    const maxPollRecords = batchSizeFor(sessionTimeoutMs, batch.recordMs);
    const staticMembers = getStaticMembers(run);
    // The longest wait may be the slow record's own, which hides that the other members keep working.
    const measuredBy = 'revocations';
    return {
      cause: `The rebalance that began ${timeLink(start)} ${length}, because ${run.name(consumer)} was busy with ${work}. A member rejoins only in a poll, and the group waits for that up to the max poll interval of ${formatExactMs(maxPollIntervalMs)}.`,
      fixes: [
        maxPollRecords < batch.size && { id: 'smaller-batch', changes: { maxPollRecords } },
        staticMembers && { ...staticMembers, measuredBy },
        { ...COOPERATIVE, measuredBy },
      ],
      advice:
        'Static members or the cooperative assignor keep the other members working, but the busy one’s own records wait in any case. Give the handler a timeout, or move long work out of the poll loop.',
      adviceWithFixes: CONSUMER_PROTOCOL_ADVICE,
      expectedDelayMs: durationMs,
    };
  },
};

export const rareHeartbeats: StreamsFailure = {
  id: 'rare-heartbeats',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const rebalance = findSlowestRebalance(run);
    if (rebalance === undefined || rebalance.isLate) return undefined;
    const { heartbeatMs } = run.getParametersAt(rebalance.fromMs);
    const durationMs = getDurationMs(rebalance);
    if (heartbeatMs <= KAFKA_DEFAULTS.heartbeatMs || durationMs < HEADROOM * rebalance.batch.batchMs) return undefined;
    return {
      cause: `Members hear of a rebalance only in the answer to a heartbeat, and send one every ${formatExactMs(heartbeatMs)}. So the rebalance that began ${timeLink(rebalance.start)} took ${formatMs(durationMs)}.`,
      fixes: [{ id: 'shorter-heartbeat', changes: { heartbeatMs: KAFKA_DEFAULTS.heartbeatMs } }],
      expectedDelayMs: durationMs + getLongestBatchMs(run),
    };
  },
};

export const eagerRebalance: StreamsFailure = {
  id: 'eager-rebalance',
  harms: ['revocations', ...WAITS],
  isGeneral: true,
  detect(run, harmId) {
    const revoked = findRevocation(run, 'rebalance');
    if (revoked === undefined) return undefined;
    const assignor = run.setting('assignor', revoked.id) === 'range' ? 'range' : 'round robin';
    const start = run.last('rebalanceStarted', ({ id }) => id < revoked.id)!;
    return {
      cause: `A rebalance began ${timeLink(start)}. With the ${assignor} assignor, every member gives up all its partitions for it, even those that it gets back.`,
      fixes: [COOPERATIVE],
      advice: harmId === 'revocations' ? 'In this run, most of them had to move anyway.' : undefined,
      adviceWithFixes: CONSUMER_PROTOCOL_ADVICE,
      expectedDelayMs: getStandstillMs(getRebalances(run), run),
    };
  },
};

export const partitionsMoved: StreamsFailure = {
  id: 'partitions-moved',
  harms: ['revocations'],
  isGeneral: true,
  detect(run) {
    const moved = findRevocation(run, 'moved');
    return (
      moved && {
        cause: `The group’s members changed, so ${run.name(moved.address)} gave up ${formatCounted(moved.data.partitions.length, 'partition')} ${timeLink(moved)} to even out the work.`,
        advice:
          'That is the least that a rebalance costs: the cooperative assignor revokes only the partitions that move.',
      }
    );
  },
};
