import { formatExactMs } from '#common/format/duration.ts';
import { getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { explainSkew } from '#engine/narration/impediments.ts';
import {
  explainLostMessages,
  explainSlowMessage,
  getPeriodMs,
  type Period,
  unknownCause,
} from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';
import { type DeliveryEntry, type Election, findLastHeartbeat } from './clusterHistory.ts';
import { explainBlockedLeader } from './disks.ts';
import { getMembers } from './membership.ts';

/** A sentence about an election that also marks the silence before it. */
export function citeSilence(text: string, election: RaftTraceEntry, run: RaftHistory): ExplanationSentence {
  const heartbeat = findLastHeartbeat(election.address, run, election.id);
  if (heartbeat === undefined) return cite(text, election);
  const silence = { address: election.address, sinceMicros: heartbeat.atMicros, untilMicros: election.atMicros };
  return { ...cite(text, election, run.get(heartbeat.causeId)), silence };
}

/**
 * The end of the leadership that a follower last heard from, or else of the leader's latest one. The heartbeat's term
 * identifies it, because a heartbeat that waits for the disk can leave after its sender has stepped down.
 */
function findLeadershipEnd(follower: Address, leader: Address, run: RaftHistory, untilId: number) {
  const heartbeat = findLastHeartbeat(follower, run, untilId);
  const heard = heartbeat?.data.from === leader ? heartbeat : undefined;
  const sentId = heard?.causeId ?? untilId;
  const message = heard?.data.message;
  const term = message !== undefined && 'term' in message ? message.term : undefined;
  const elected = run.last(
    'leaderElected',
    ({ id, address, data }) => address === leader && id <= sentId && (term === undefined || data.term === term),
  );
  return run.first(
    ['steppedDown', 'crashed'],
    ({ id, address }) => address === leader && id > (elected?.id ?? 0) && id <= untilId,
  );
}

/** Why a follower got no heartbeat during a period; undefined if the trace shows no cause. `clock` is a skew of its own. */
export function explainMissingHeartbeats(
  follower: Address,
  leader: Address,
  period: Period,
  run: RaftHistory,
  clock?: ExplanationSentence,
): ExplanationSentence | undefined {
  const untilId = getEntryIdAt(run, period.untilMicros);
  const wasMember = run.last(
    'configurationChanged',
    ({ id, data }) => id <= untilId && !data.voters.includes(follower) && !data.learners.includes(follower),
  );
  if (wasMember !== undefined && !getMembers(leader, run, untilId).includes(follower))
    return cite(`${run.capitalisedName(follower)} had been removed from the cluster, so no server sent it heartbeats.`);
  const { heartbeatIntervalMs } = getParametersAt(run, getEntryIdAt(run, period.sinceMicros));
  const isOverdue = getPeriodMs(period) > heartbeatIntervalMs;
  const end = findLeadershipEnd(follower, leader, run, untilId);
  const cause = explainLostMessages(leader, follower, period, run, [
    end?.kind === 'steppedDown'
      ? cite(`${run.capitalisedName(leader)} stepped down ${timeLink(end)}.`, end)
      : end && run.explainFault(end),
    explainBlockedLeader(leader, period, run),
    isOverdue ? explainSkew(leader, 'slow', 'its heartbeats came late', period, run) : undefined,
    clock,
  ]);
  if (cause !== undefined || !isOverdue) return cause;
  // Only the time after the heartbeat was due needs explaining.
  const overdue = { ...period, sinceMicros: period.sinceMicros + heartbeatIntervalMs * 1_000 };
  return explainSlowMessage(leader, follower, overdue, run);
}

/** Why a follower's election timer ran out although it had a leader. */
export function explainTimeout(election: Election, heartbeat: DeliveryEntry, run: RaftHistory): ExplanationSentence {
  const { address } = election;
  const period = { sinceMicros: heartbeat.atMicros, untilMicros: election.atMicros };
  const clock = explainSkew(address, 'fast', 'its election timeout ran out early', period, run);
  const cause = explainMissingHeartbeats(address, heartbeat.data.from, period, run, clock);
  if (cause !== undefined) return cause;
  const { heartbeatIntervalMs, electionTimeoutMinMs, linkJitterMs } = getParametersAt(run, heartbeat.id);
  if (getPeriodMs(period) < electionTimeoutMinMs) return unknownCause('its election timeout ran out so soon');
  if (heartbeatIntervalMs >= getPeriodMs(period))
    return cite(`A heartbeat is sent only every ${formatExactMs(heartbeatIntervalMs)}.`);
  if (heartbeatIntervalMs + linkJitterMs >= getPeriodMs(period))
    return cite(
      `A heartbeat is sent every ${formatExactMs(heartbeatIntervalMs)}, and can be up to ${formatExactMs(linkJitterMs)} late.`,
    );
  // A server that has raised its term rejects the leader's heartbeats, so only its first timeout needs a cause.
  const first = run.first('electionStarted', (entry) => entry.address === address && entry.id > heartbeat.id);
  if (first !== undefined && first.id < election.id) return explainTimeout(first, heartbeat, run);
  return unknownCause('no heartbeat came in time');
}
