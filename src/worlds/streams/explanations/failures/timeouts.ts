import { formatExactMs, formatMs, formatMsPair } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { batchSizeFor, MINUTE_MS, roundDown, roundUp, timeoutFor } from '#engine/failures/formulas.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { isOverloaded } from './capacity.ts';
import { describeLimit, IDEMPOTENT } from './duplicates.ts';
import { explainRemoval, findByTrigger, findRemovals, getBatch, type Removal } from './removals.ts';
import {
  getExtraTripMs,
  getLongestBatchMs,
  KAFKA_DEFAULTS,
  maxBy,
  SESSION_RANGE_MS,
  SHORTEST_USUAL_SESSION_MS,
  withSession,
} from './timing.ts';
import { REMOVAL_HARMS, type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* The group's timeouts: too short for a healthy member, or too long for one that is gone. */

/** The max poll interval is also the rebalance timeout. Beyond this, a fix makes room for one record, not a batch. */
const MAX_BATCH_INTERVAL_MS = 10 * MINUTE_MS;
/** Kafka's manual keeps the heartbeat interval at or below a third of the session. */
const HEARTBEATS_PER_SESSION = 3;

/** Of the batches that got consumers removed, the one with the slowest records. */
function findSlowestBatch(removals: readonly Removal[], run: StreamsEvidence) {
  const batches = removals.map((removal) => ({ ...removal, ...getBatch(removal.consumer, removal.entry, run) }));
  return maxBy(batches, ({ recordMs }) => recordMs);
}

function describeBatch(size: number, measuredMs: number, limitMs: number): string {
  const recordMs = Math.round(measuredMs);
  if (size !== 1) return `A batch of ${formatCounted(size, 'record')} takes ${size} × ${formatExactMs(recordMs)}`;
  const [record] = formatMsPair(recordMs, limitMs);
  return `One record takes ${record}`;
}

const smallerBatch = (limitMs: number, recordMs: number): StreamsFix => ({
  id: 'smaller-batch',
  changes: { maxPollRecords: batchSizeFor(limitMs, recordMs) },
});

export const maxPollExceeded: StreamsFailure = {
  id: 'max-poll-exceeded',
  harms: REMOVAL_HARMS,
  detect(run, harmId) {
    const batch = findSlowestBatch(findRemovals(run, 'slowBatch', harmId), run);
    if (batch === undefined) return undefined;
    const { size, recordMs, commitMs, consumer, period, entry } = batch;
    const parameters = run.getParametersAt(period.fromMs);
    const { maxPollRecords, maxPollIntervalMs } = parameters;
    const recordFits = recordMs + commitMs < maxPollIntervalMs;
    const isWait = harmId === 'lag' || harmId === 'longestWaitMs';
    // In an overloaded group, the backlog fills the batches. They are its result, not its cause.
    if (isWait && recordFits && isOverloaded(parameters)) return undefined;
    const slowdown = run.findFault(['slow', 'slowLink'], { ...period, target: consumer });
    const commit = size * recordMs > maxPollIntervalMs ? '' : `, plus ${formatMs(commitMs)} for the commit`;
    const batchIntervalMs = timeoutFor(maxPollRecords * recordMs + commitMs);
    const changes =
      batchIntervalMs <= MAX_BATCH_INTERVAL_MS
        ? { maxPollIntervalMs: batchIntervalMs }
        : { maxPollIntervalMs: timeoutFor(recordMs + commitMs), maxPollRecords: 1 };
    return {
      cause: `${describeBatch(size, recordMs, maxPollIntervalMs)}${commit}${slowdown ? ` because of ${slowdown.text}` : ''}, but the max poll interval is ${formatExactMs(maxPollIntervalMs)}. So ${run.name(consumer)} dropped out of the group ${timeLink(entry)}, before its next poll.`,
      explanation: `A consumer must come back for more records within ${formatExactMs(maxPollIntervalMs)}, or it counts as stuck. One needed longer, so it was dropped from the group. ${explainRemoval(harmId)}`,
      fixes: [
        recordFits && smallerBatch(maxPollIntervalMs, recordMs),
        changes.maxPollIntervalMs > maxPollIntervalMs && { id: 'longer-poll-interval', changes },
      ],
      advice: slowdown
        ? 'A smaller batch keeps the consumer in the group, but doesn’t make it faster. Find out what slows it down, or replace it.'
        : undefined,
    };
  },
};

export const batchOutlastsSession: StreamsFailure = {
  id: 'batch-outlasts-session',
  harms: REMOVAL_HARMS,
  detect(run, harmId) {
    const batch = findSlowestBatch(findRemovals(run, 'unreadAssignment', harmId), run);
    if (batch === undefined) return undefined;
    const { size, recordMs, commitMs, consumer, entry, atMs } = batch;
    const parameters = run.getParametersAt(atMs);
    const sessionMs = timeoutFor(parameters.maxPollRecords * recordMs);
    return {
      cause: `During a cooperative rebalance, Kafka’s Java client sends no heartbeats until its next poll. ${describeBatch(size, recordMs, parameters.sessionTimeoutMs)}, so ${run.name(consumer)} missed ${describeLimit(batch, run)}, and was removed ${timeLink(entry)}.`,
      explanation: `While the group is changing, a busy consumer sends no sign of life. One was busy for so long that it was taken for dead. ${explainRemoval(harmId)}`,
      fixes: [
        recordMs + commitMs < parameters.sessionTimeoutMs && smallerBatch(parameters.sessionTimeoutMs, recordMs),
        sessionMs <= SESSION_RANGE_MS.max && { id: 'longer-session', changes: withSession(sessionMs, parameters) },
        harmId === 'duplicates' && IDEMPOTENT,
      ],
    };
  },
};

export const sessionTooShort: StreamsFailure = {
  id: 'session-too-short',
  harms: REMOVAL_HARMS,
  detect(run, harmId) {
    const [removal] = findRemovals(run, 'lateHeartbeat', harmId);
    if (removal === undefined) return undefined;
    const { consumer, atMs, entry } = removal;
    const parameters = run.getParametersAt(atMs);
    const { heartbeatMs, sessionTimeoutMs, maxPollIntervalMs, linkMs } = parameters;
    const extraMs = getExtraTripMs(run, consumer, COORDINATOR, { fromMs: 0, toMs: atMs });
    const delay = extraMs > 0 ? `, and a slow link adds ${formatMs(extraMs)} to each round trip` : '';
    const sessionMs = roundUp(HEARTBEATS_PER_SESSION * (heartbeatMs + linkMs + extraMs));
    const isSessionOver = entry.kind === 'memberRemoved' && entry.data.reason === 'sessionTimeout';
    const longerSession: StreamsFix | false = isSessionOver &&
      sessionMs <= SESSION_RANGE_MS.max &&
      sessionMs > sessionTimeoutMs && { id: 'longer-session', changes: withSession(sessionMs, parameters) };
    const fittingMs = roundDown(Math.min(sessionTimeoutMs, maxPollIntervalMs) / HEARTBEATS_PER_SESSION);
    const shorterHeartbeat: StreamsFix | false = fittingMs < heartbeatMs && {
      id: 'shorter-heartbeat',
      changes: { heartbeatMs: Math.min(fittingMs, KAFKA_DEFAULTS.heartbeatMs), ...withSession(0, parameters) },
    };
    return {
      cause: `${run.capitalisedName(consumer)} was healthy, but sends a heartbeat only every ${formatExactMs(heartbeatMs)}${delay}. So it ${isSessionOver ? 'missed' : 'didn’t hear of a rebalance within'} ${describeLimit(removal, run)}, and was removed ${timeLink(entry)}.`,
      explanation: `A consumer shows that it’s alive by checking in regularly. A healthy one checked in too late, so it was taken for dead. ${explainRemoval(harmId)}`,
      // If the session has a usual length, it is the heartbeat that is wrong.
      fixes:
        sessionTimeoutMs < SESSION_RANGE_MS.min ? [longerSession, shorterHeartbeat] : [shorterHeartbeat, longerSession],
    };
  },
};

/** False unless the session is longer than its heartbeats, or Kafka's default, call for. */
export function getShorterSession(run: StreamsEvidence, atMs: number): StreamsFix | false {
  const { sessionTimeoutMs, heartbeatMs } = run.getParametersAt(atMs);
  const usualRatio = KAFKA_DEFAULTS.sessionTimeoutMs / KAFKA_DEFAULTS.heartbeatMs;
  if (sessionTimeoutMs <= Math.min(MINUTE_MS, Math.max(SHORTEST_USUAL_SESSION_MS, usualRatio * heartbeatMs)))
    return false;
  const newHeartbeatMs = Math.min(heartbeatMs, KAFKA_DEFAULTS.heartbeatMs);
  const wantedMs = sessionTimeoutMs > MINUTE_MS ? KAFKA_DEFAULTS.sessionTimeoutMs : roundUp(10 * newHeartbeatMs);
  return {
    id: 'shorter-session',
    changes: { sessionTimeoutMs: Math.max(SHORTEST_USUAL_SESSION_MS, wantedMs), heartbeatMs: newHeartbeatMs },
    measuredBy: 'longestWaitMs',
  };
}

/** A silent member's partitions wait for its session, and then for the rebalance. */
function getDetectionMs(run: StreamsEvidence): number {
  const timersMs = maxOf(run.periods.map(({ sessionTimeoutMs, heartbeatMs }) => sessionTimeoutMs + heartbeatMs));
  return timersMs + getLongestBatchMs(run);
}

export const staticMemberGone: StreamsFailure = {
  id: 'static-member-gone',
  harms: WAITS,
  isGeneral: true,
  detect(run, harmId) {
    const removal = findByTrigger(run, findRemovals(run, 'stop', harmId));
    if (removal === undefined || !run.getParametersAt(removal.atMs).staticMembers) return undefined;
    return {
      fault: removal.fault,
      cause: `${run.capitalisedName(removal.consumer)} stopped cleanly, but a static member doesn’t leave the group. Its partitions waited for ${describeLimit(removal, run)}, until it was removed ${timeLink(removal.entry)}.`,
      explanation:
        'A consumer stopped, and the group kept its share of the stream for it, in case it was only restarting. No other could read that share meanwhile, so its records had to wait.',
      fixes: [{ id: 'dynamic-members', changes: { staticMembers: false } }, getShorterSession(run, removal.atMs)],
      advice: 'If a static member is to stay away, remove it from the group with the admin client.',
      expectedDelayMs: getDetectionMs(run),
    };
  },
};

export const crashDetection: StreamsFailure = {
  id: 'crash-detection',
  harms: ['revocations', ...WAITS],
  isGeneral: true,
  detect(run, harmId) {
    const removals = [...findRemovals(run, 'crash', harmId), ...findRemovals(run, 'silence', harmId)].filter(
      ({ entry, consumer, fault }) => entry.kind === 'memberRemoved' && fault?.addresses.includes(consumer),
    );
    const removal = findByTrigger(run, removals);
    if (removal?.fault === undefined) return undefined;
    const { fault, consumer, atMs } = removal;
    return {
      fault,
      cause: `After ${fault.text}, the group waited for ${describeLimit(removal, run)}. Only then did it remove ${run.name(consumer)}, and assign the partitions anew.`,
      explanation: `${fault.command.do === 'crash' ? 'A dead consumer can’t say that it’s dead' : 'A silent consumer may be dead or just late'}, so the group waits up to ${formatExactMs(run.getParametersAt(atMs).sessionTimeoutMs)} for a sign of life. ${harmId === 'revocations' ? 'None came, so the work had to be shared out again.' : 'Nobody read its share of the stream meanwhile, so those records had to wait.'}`,
      fixes: [harmId !== 'revocations' && getShorterSession(run, atMs)],
      advice:
        'This is how a group recovers from a silent consumer. If it gave up sooner, every brief freeze would interrupt the others too.',
      expectedDelayMs: getDetectionMs(run),
    };
  },
};
