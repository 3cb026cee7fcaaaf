import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { findProcessFault, getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { explainSkew, findSkew } from '#engine/narration/impediments.ts';
import {
  explainLostMessages,
  explainSlowMessage,
  explainUnreachable,
  formatShare,
  getPeriodMs,
  joinSentences,
  unknownCause,
} from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { getNumber } from '../../model/protocol/addresses.ts';
import { MAY_STILL_ACT } from '../../model/protocol/rules.ts';
import { getLeaseTiming } from '../../model/protocol/timing.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { findLeadershipStart, getLeadershipStarts, getSilenceBefore } from './leadershipHistory.ts';
import { findExpiry } from './lockState.ts';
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
  return { kind: 'trouble', question, sentences: traceTakeover(old, takeover, run) };
}

/** The fault, the takeover, and why the old leader went on. */
function traceTakeover(old: Address, takeover: Takeover, run: ElectionHistory): Reason['sentences'] {
  const replaced = describeTakeover(old, takeover, run);
  const fault = findProcessFault(old, run, takeover.id);
  if (fault !== undefined) {
    const hasResumed = findRecovery(run.timeline, fault)?.kind === 'resumed';
    const resumed = cite(`When ${run.name(old)} woke up, it still thought that it led.`);
    return [run.explainFault(fault), replaced, hasResumed ? resumed : undefined];
  }
  const wentOn = cite(`${run.capitalisedName(old)} went on leading.`);
  if (usesLockService(run)) {
    const { cause, deadline } = explainOutlivedLease(old, takeover, run);
    return [cause, replaced, deadline ?? wentOn];
  }
  const suspicion = findSuspicion(old, takeover, run);
  const election =
    suspicion === undefined
      ? (explainOutranking(old, takeover, run) ?? replaced)
      : describeSuspicion(old, takeover, suspicion, run);
  return [explainUnawareLeader(old, takeover, run), election, wentOn];
}

/** Why the old leader was replaced without knowing it. */
export function explainUnawareLeader(
  old: Address,
  takeover: Takeover,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const fault = findProcessFault(old, run, takeover.id);
  if (fault !== undefined) return run.explainFault(fault);
  if (usesLockService(run)) {
    const { cause, deadline } = explainOutlivedLease(old, takeover, run);
    return joinSentences(cause, deadline);
  }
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
  const text = `${run.capitalisedName(address)} heard nothing from ${run.name(old)} for ${formatMs(getPeriodMs(silence))}${outcome}.`;
  return { ...cite(text, suspicion, takeover), silence };
}

/** Why a leader lost its lease (`cause`), and why it didn't step down before that (`deadline`). */
function explainOutlivedLease(
  old: Address,
  takeover: Takeover,
  run: ElectionHistory,
): { readonly cause?: ExplanationSentence; readonly deadline?: ExplanationSentence } {
  const deadline = explainMissedDeadline(old, takeover, run);
  const cause = explainLostLease(old, takeover, run, [deadline]);
  // No deadline protects against a lock service that forgets the lease.
  return cause?.evidence[0]?.kind === 'diskWiped' ? { cause } : { cause, deadline };
}

function explainMissedDeadline(old: Address, takeover: Takeover, run: ElectionHistory): ExplanationSentence {
  const renewal = run.last(['leaseGranted', 'leaseRenewed'], ({ id, data }) => data.holder === old && id < takeover.id);
  const period = { sinceMicros: renewal?.atMicros ?? 0, untilMicros: takeover.atMicros };
  const name = run.capitalisedName(old);
  if (run.events.scenario.rule?.name === MAY_STILL_ACT.name) return cite(`The rule let ${run.name(old)} keep leading.`);
  if (getPeriodMs(period) < getLeaseTiming(getParametersAt(run, renewal?.id ?? 0)).deadlineMs)
    return cite(`${name} hadn’t reached its deadline for stepping down.`);
  if (!run.setting('leaderStopsAtDeadline', takeover.id))
    return decidedBy(cite(`${name} didn’t step down in time.`), ['leaderStopsAtDeadline'], [takeover]);
  const clock = findSkew(old, 'slow', period, run);
  if (clock === undefined) return unknownCause(`${run.name(old)} missed its deadline`);
  return cite(`${name}’s clock ran at ${formatShare(clock.rate)} speed, so it didn’t step down in time.`, clock.skew);
}

/** How a coordinator came to replace `old`. With a lock service, that is normally because the old lease expired. */
export function describeTakeover(
  old: Address,
  takeover: Takeover,
  run: ElectionHistory,
  { withToken = false } = {},
): ExplanationSentence {
  const action = takeover.kind === 'leaseGranted' ? `got the ${getLockNoun(run)}` : 'took over';
  const token = withToken ? `, with fencing token ${takeover.data.token}` : '';
  const event = `${run.name(takeover.address)} ${action} ${timeLink(takeover)}${token}`;
  const expiry = findExpiry(old, takeover, run.events);
  if (expiry === undefined) return cite(`${capitalize(event)}.`, takeover);
  const renewal = run.last(['leaseGranted', 'leaseRenewed'], ({ id }) => id < expiry.id);
  const isNextHolder = run.first('leaseGranted', ({ id }) => id > expiry.id)?.data.holder === takeover.address;
  const expired = `${run.capitalisedName(old)}’s ${getLeaseNoun(run)} expired at the lock service`;
  return decidedBy(
    cite(isNextHolder ? `${expired}, so ${event}.` : `${expired}. Later, ${event}.`, expiry, takeover),
    ['leaseDurationMs'],
    [renewal, expiry],
  );
}

/** In the bully algorithm, the highest number takes over as soon as it is back. */
function explainOutranking(old: Address, takeover: Takeover, run: ElectionHistory): ExplanationSentence | undefined {
  if (run.events.parameters.strategy !== 'bully' || getNumber(takeover.address) < getNumber(old)) return undefined;
  const name = run.capitalisedName(takeover.address);
  return cite(`${name} has a higher number than ${run.name(old)}, so it took over ${timeLink(takeover)}.`, takeover);
}
