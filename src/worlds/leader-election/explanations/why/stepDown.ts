import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { explainSkew, findImpediments, findSlowDisk } from '#engine/narration/impediments.ts';
import {
  describeImpediments,
  explainLostContact,
  explainSlowMessage,
  joinSentences,
  type Period,
  unknownCause,
} from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { getLeaseTiming, getRoundTripMs, isJudgedByService } from '../../model/protocol/timing.ts';
import type { StrategyId } from '../../model/protocol/types.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { getSilenceBefore } from './leadershipHistory.ts';
import { formatInterval, getLeaseNoun, getLockNoun, usesLockService } from './strategy.ts';

const RELEASE_PHRASES: { readonly [id in StrategyId]?: string } = {
  lease: 'released its lease',
  session: 'closed its session',
  lockDelay: 'released the lock',
};

export const explainStepDown = (end: Entry<'leadershipEnded'>, run: ElectionHistory): Reason<LeaderElection> => ({
  kind: 'trouble',
  question: `Why did ${run.name(end.address)} step down?`,
  sentences: explainLeadershipEnd(end, run),
});

/** Why a leader stopped leading, the underlying fault first. */
export function explainLeadershipEnd(end: Entry, run: ElectionHistory): readonly ExplanationSentence[] {
  if (end.kind !== 'leadershipEnded') return [run.explainFault(end)];
  const name = run.capitalisedName(end.address);
  const lease = getLeaseNoun(run);
  const when = timeLink(end);
  switch (end.data.because) {
    case 'released':
      return [explainShutdown(end, run)];
    case 'deadline': {
      const silence = getSilenceBefore(end, run);
      const clock = explainSkew(end.address, 'fast', 'its deadline came early', silence, run);
      const cause = explainFailedRenewals(end.address, silence, run, clock);
      const stepDown = { ...cite(`${name} couldn’t renew its ${lease}, and stepped down ${when}.`, end), silence };
      return cause === undefined ? [stepDown, unknownCause('no answer came in time')] : [cause, stepDown];
    }
    case 'rule':
      return [cite(`The rule said ${when} that ${run.name(end.address)} might no longer act.`, end)];
    case 'lost': {
      const cause = explainLostLease(end.address, end, run);
      const stepDown = cite(
        `${name} heard ${when} that it no longer held the ${getLockNoun(run)}, and stepped down.`,
        end,
      );
      return cause === undefined ? [stepDown] : [cause, stepDown];
    }
    case 'higherToken':
      return [cite(`${name} heard of a higher fencing token ${when}, and stepped down.`, end)];
    case 'learned':
      return [cite(`${name} heard of another leader ${when}, and stepped down.`, end)];
  }
}

function explainShutdown(end: Entry, run: ElectionHistory): ExplanationSentence {
  const { address } = end;
  const who = run.isCausedByUser(end)
    ? `You shut down ${run.name(address)}`
    : `${run.capitalisedName(address)} shut down`;
  const shutdown = `${who} ${timeLink(end)}`;
  if (!usesLockService(run)) return cite(`${shutdown}.`, end);
  const lock = getLockNoun(run);
  if (!run.setting('releasesOnStop', end.id)) return cite(`${shutdown}, without releasing the ${lock}.`, end);
  const release = findRelease(end, run);
  if (release !== undefined)
    return cite(`${shutdown}, and ${RELEASE_PHRASES[run.events.parameters.strategy]} first.`, end, release);
  const untilMicros = run.first('leaseExpired', ({ id }) => id > end.id)?.atMicros ?? run.recorded.end.nowMicros;
  const period = { sinceMicros: end.atMicros, untilMicros };
  const impediments = [...findImpediments(address, LOCK_SERVICE, period, run), ...findSlowLockService(period, run)];
  // The shutdown is an outage of the sender, but the release was sent before it.
  const crash = run.first('crashed', (entry) => entry.address === address && entry.id > end.id);
  const cause = describeImpediments(impediments, run, [cite('', crash)]);
  if (cause === undefined) return cite(`${shutdown}.`, end);
  return joinSentences(cite(`${shutdown}, but its release of the ${lock} didn’t get through.`, end), cause)!;
}

/** The lock service writes to its disk before every reply. */
export const findSlowLockService = (period: Period, run: ElectionHistory): readonly ExplanationSentence[] =>
  findSlowDisk(LOCK_SERVICE, run.setting('lockServiceDiskSyncMs', getEntryIdAt(run, period.untilMicros)), period, run);

/** Why a holder's lease had expired, or was given to another coordinator, before this entry. It omits what `said` cites. */
export function explainLostLease(
  holder: Address,
  before: Entry,
  run: ElectionHistory,
  said: readonly ExplanationSentence[] = [],
): ExplanationSentence | undefined {
  const renewal = run.last(
    ['leaseGranted', 'leaseRenewed'],
    ({ id, data }) => data.holder === holder && id < before.id,
  );
  const isSinceRenewal = ({ id }: Entry) => id > (renewal?.id ?? 0) && id <= before.id;
  const wipe = run.last('diskWiped', (entry) => entry.address === LOCK_SERVICE && isSinceRenewal(entry));
  if (wipe !== undefined) return run.explainFault(wipe);
  const grant = run.first('leaseGranted', isSinceRenewal);
  const expiry = run.first('leaseExpired', (entry) => entry.data.holder === holder && isSinceRenewal(entry));
  const period = { sinceMicros: renewal?.atMicros ?? 0, untilMicros: (expiry ?? grant ?? before).atMicros };
  const isByService = isJudgedByService(getParametersAt(run, before.id));
  const judge = isByService ? LOCK_SERVICE : (grant?.data.holder ?? before.address);
  const others = [
    explainSkew(holder, 'slow', 'it renewed late', period, run),
    explainSkew(judge, 'fast', `the ${getLeaseNoun(run)} expired early`, period, run),
    ...findSlowLockService(period, run),
  ];
  // Only the renewals had to arrive, not the answers to them.
  return describeImpediments([...findImpediments(holder, LOCK_SERVICE, period, run), ...others], run, said);
}

/** The lock service's record of the release that a shutdown sent. */
export function findRelease(end: Entry, run: ElectionHistory): Entry | undefined {
  if (end.kind !== 'leadershipEnded' || end.data.because !== 'released') return undefined;
  const { address, data } = end;
  return run.first(
    'leaseReleased',
    (release) => release.id > end.id && release.data.holder === address && release.data.token === data.token,
  );
}

/** Why a coordinator got no timely answer from the lock service during a period. `clock` is a skew that matters. */
export function explainFailedRenewals(
  address: Address,
  period: Period,
  run: ElectionHistory,
  clock?: ExplanationSentence,
): ExplanationSentence | undefined {
  const changes = run.all(
    'parameterChanged',
    ({ atMicros }) => atMicros > period.sinceMicros && atMicros < period.untilMicros,
  );
  // Every combination of settings during the period, the newest first.
  const settingIds = [getEntryIdAt(run, period.untilMicros), ...changes.map(({ id }) => id - 1).reverse()];
  return (
    explainLostContact(address, LOCK_SERVICE, period, run, [clock, ...findSlowLockService(period, run)]) ??
    settingIds.flatMap((id) => explainTightDeadline(id, run) ?? [])[0] ??
    explainSkew(address, 'slow', 'it asked late', period, run) ??
    explainSlowMessage(address, LOCK_SERVICE, period, run) ??
    explainSlowMessage(LOCK_SERVICE, address, period, run)
  );
}

/** Settings with which even an undisturbed renewal can miss the deadline. */
function explainTightDeadline(untilId: number, run: ElectionHistory): ExplanationSentence | undefined {
  const parameters = getParametersAt(run, untilId);
  const { deadlineMs, renewEveryMs } = getLeaseTiming(parameters);
  const roundTripMs = getRoundTripMs(parameters.lockServiceDiskSyncMs, parameters);
  if (renewEveryMs + roundTripMs < deadlineMs) return undefined;
  const renewal = `A renewal is sent ${formatInterval(renewEveryMs)} and its answer takes up to ${formatMs(roundTripMs)}`;
  return cite(`${renewal}, but the deadline is ${formatExactMs(deadlineMs)}.`);
}
