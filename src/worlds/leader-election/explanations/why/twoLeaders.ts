import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { findProcessFault, getEntryIdAt, getParametersAt } from '../../../../narration/activeFaults.ts';
import { explainSkew, findSkew } from '../../../../narration/impediments.ts';
import {
  explainLostMessages,
  explainSlowMessage,
  explainUnreachable,
  formatShare,
  getPeriodMs,
  joinSentences,
  unknownCause,
} from '../../../../narration/lostContact.ts';
import { cite, type ExplanationSentence } from '../../../../narration/runHistory.ts';
import { findRecovery } from '../../../../narration/timelineQueries.ts';
import type { Reason } from '../../../../narration/why.ts';
import { timeLink } from '../../../../narration/wording.ts';
import type { Address } from '../../../../simulation/kernel/values.ts';
import { getNumber } from '../../model/protocol/addresses.ts';
import { MAY_STILL_ACT } from '../../model/protocol/rules.ts';
import { getLeaseTiming } from '../../model/protocol/timing.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { findLeadershipStart, getLeadershipStarts, getSilenceBefore } from './leadershipHistory.ts';
import { explainLostLease } from './stepDown.ts';
import { formatInterval, getLeaseNoun, getLockNoun, usesLockService } from './strategy.ts';

/** The entry with which another coordinator took over. The `address` of a grant is replaced by its holder. */
type Takeover = Entry<'leadershipBegan' | 'leaseGranted'>;

/** Explains two leaders, if this coordinator begins or continues to lead while another one does. */
export function explainOverlap(
  entry: Takeover | Entry<'resumed'>,
  run: ElectionHistory,
): Reason<LeaderElection> | undefined {
  const leaders = getLeadershipStarts(run, entry.id);
  const newest = leaders.findLast(({ address }) => address !== entry.address);
  if (newest === undefined) return undefined;
  if (entry.kind !== 'resumed') return explainTwoLeaders(newest.address, entry, run);
  const own = leaders.find(({ address }) => address === entry.address);
  return own !== undefined && own.id < newest.id ? explainTwoLeaders(entry.address, newest, run) : undefined;
}

export function explainTwoLeaders(old: Address, takeover: Takeover, run: ElectionHistory): Reason<LeaderElection> {
  const question = `Why did both ${run.name(old)} and ${run.name(takeover.address)} lead?`;
  const cause = explainUnawareLeader(old, takeover, run);
  const fault = findProcessFault(old, run, takeover.id);
  if (fault !== undefined) {
    const next = findRecovery(run.timeline, fault);
    const resumed = cite(`When ${run.name(old)} resumed, it still thought that it led.`);
    return {
      kind: 'trouble',
      question,
      sentences: [cause, describeTakeover(takeover, run), next?.kind === 'resumed' ? resumed : undefined],
    };
  }
  const suspicion = findSuspicion(old, takeover, run);
  return {
    kind: 'trouble',
    question,
    sentences: [
      suspicion && describeSuspicion(old, takeover, suspicion, run),
      cause,
      suspicion === undefined ? (explainOutranking(old, takeover, run) ?? describeTakeover(takeover, run)) : undefined,
      cite(`${run.capitalisedName(old)} didn’t know that, and went on leading.`),
    ],
  };
}

/** Why the old leader was replaced without knowing it. */
export function explainUnawareLeader(
  old: Address,
  takeover: Takeover,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const fault = findProcessFault(old, run, takeover.id);
  if (fault !== undefined) return run.explainFault(fault);
  if (usesLockService(run)) return explainOutlivedLease(old, takeover, run);
  const suspicion = findSuspicion(old, takeover, run);
  if (suspicion === undefined) return explainUnreachable(takeover.address, old, run, takeover.id);
  if (run.get(suspicion.causeId)?.kind === 'commanded') return describeSuspicion(old, takeover, suspicion, run);
  return explainMissingHeartbeats(old, suspicion, run) ?? unknownCause('no heartbeat came in time');
}

/** The suspicion that led to the takeover. One that a heartbeat has refuted doesn't count. */
function findSuspicion(old: Address, takeover: Takeover, run: ElectionHistory): Entry | undefined {
  const start = findLeadershipStart(old, run, takeover.id);
  const suspicions = run.all(
    'leaderSuspected',
    ({ id, address, data }) =>
      data.who === old &&
      id > (start?.id ?? 0) &&
      id < takeover.id &&
      run.last(
        ['suspicionWrong', 'crashed'],
        (later) => later.address === address && later.id > id && later.id < takeover.id,
      ) === undefined,
  );
  return suspicions.findLast(({ address }) => address === takeover.address) ?? suspicions.at(-1);
}

/** Why a standby's failure timeout ran out. */
function explainMissingHeartbeats(
  old: Address,
  suspicion: Entry,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const silence = getSilenceBefore(suspicion, run);
  const { address } = suspicion;
  const cause = explainLostMessages(old, address, silence, run, [
    explainSkew(old, 'slow', 'its heartbeats came late', silence, run),
    explainSkew(address, 'fast', 'its timer ran out early', silence, run),
  ]);
  if (cause !== undefined) return cause;
  const { heartbeatIntervalMs } = getParametersAt(run, getEntryIdAt(run, silence.sinceMicros));
  if (heartbeatIntervalMs >= getPeriodMs(silence))
    return cite(`A heartbeat is sent only ${formatInterval(heartbeatIntervalMs)}.`);
  // Only the time after the heartbeat was due needs explaining.
  const overdue = { ...silence, sinceMicros: silence.sinceMicros + heartbeatIntervalMs * 1_000 };
  return explainSlowMessage(old, address, overdue, run);
}

function describeSuspicion(
  old: Address,
  takeover: Takeover,
  suspicion: Entry,
  run: ElectionHistory,
): ExplanationSentence {
  const { address } = suspicion;
  const trigger = run.get(suspicion.causeId);
  if (trigger?.kind === 'commanded') {
    const told = run.isCausedByUser(trigger)
      ? `You told ${run.name(address)}`
      : `${run.capitalisedName(address)} was told`;
    return cite(`${told} to lead ${timeLink(trigger)}, although ${run.name(old)} was up.`, trigger, takeover);
  }
  const silence = getSilenceBefore(suspicion, run);
  // Another standby may have been quicker, and have led in between.
  const between = run.last(
    'leadershipBegan',
    (start) => start.id > suspicion.id && start.id < takeover.id && start.address !== address,
  );
  const outcome = address === takeover.address && between === undefined ? ', and took over' : '';
  const text = `${run.capitalisedName(old)} was up, but ${run.name(address)} heard nothing from it for ${formatMs(getPeriodMs(silence))}${outcome}.`;
  return { ...cite(text, suspicion, takeover), silence };
}

/** Why the lock service gave a leader's lease away, and why that leader still acted. */
function explainOutlivedLease(old: Address, takeover: Takeover, run: ElectionHistory): ExplanationSentence | undefined {
  const renewal = run.last(['leaseGranted', 'leaseRenewed'], ({ id, data }) => data.holder === old && id < takeover.id);
  const period = { sinceMicros: renewal?.atMicros ?? 0, untilMicros: takeover.atMicros };
  const failure = `${run.capitalisedName(old)} hadn’t renewed its ${getLeaseNoun(run)} for ${formatMs(getPeriodMs(period))}`;
  const { deadlineMs } = getLeaseTiming(getParametersAt(run, renewal?.id ?? 0));
  const clock = findSkew(old, 'slow', period, run);
  const explainDeadline = (): ExplanationSentence => {
    if (run.events.scenario.rule?.name === MAY_STILL_ACT.name)
      return cite(`${failure}. But its rule said that it might still act.`);
    if (getPeriodMs(period) < deadlineMs)
      return cite(`${failure}, but its deadline of ${formatExactMs(deadlineMs)} had not passed yet.`);
    if (!run.setting('leaderStopsAtDeadline', takeover.id))
      return cite(`${failure}, but it didn’t step down at the deadline.`);
    if (clock === undefined) return unknownCause(`${run.name(old)} missed its deadline`);
    return cite(`${failure}. By its own clock, at ${formatShare(clock.rate)} speed, it was still valid.`, clock.skew);
  };
  const deadline = explainDeadline();
  const cause = explainLostLease(old, takeover, run, [deadline]);
  return cause?.evidence[0]?.kind === 'diskWiped' ? cause : joinSentences(cause, deadline);
}

export function describeTakeover(
  takeover: Takeover,
  run: ElectionHistory,
  { withToken = false } = {},
): ExplanationSentence {
  const name = run.name(takeover.address);
  const token = withToken ? `, with fencing token ${takeover.data.token}` : '';
  const event =
    takeover.kind === 'leaseGranted'
      ? `the lock service granted the ${getLockNoun(run)} to ${name}`
      : `${name} took the lead`;
  return cite(`Meanwhile ${event} ${timeLink(takeover)}${token}.`, takeover);
}

/** In the bully algorithm, the highest number takes over as soon as it is back. */
function explainOutranking(old: Address, takeover: Takeover, run: ElectionHistory): ExplanationSentence | undefined {
  if (run.events.parameters.strategy !== 'bully' || getNumber(takeover.address) < getNumber(old)) return undefined;
  const name = run.capitalisedName(takeover.address);
  return cite(`${name} has a higher number than ${run.name(old)}, so it took over ${timeLink(takeover)}.`, takeover);
}
