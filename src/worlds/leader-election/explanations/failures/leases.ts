import { formatProcedure } from '../../../../failures/advice.ts';
import { roundUp } from '../../../../failures/formulas.ts';
import { formatMs } from '../../../../format/duration.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { timeLink } from '../../../../narration/wording.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { getLeaseTiming, isJudgedByService } from '../../model/protocol/timing.ts';
import { at, findLockServiceFault, findStop, getClock, getRenewalTime, pickIncident } from './conditions.ts';
import { GAP_HARMS, getGaps, getTotalMs, isExpiry } from './gaps.ts';
import { LEASE_NEEDS_CLOCKS, procedures } from './procedures.ts';
import { FENCING_TOKEN, getOrderedTimers, MAX_LEASE_MS } from './standardFixes.ts';
import { getCompetingWrites, getTakeovers, OVERLAP_HARMS } from './takeovers.ts';
import type {
  LeaderElectionEvidence as Evidence,
  LeaderElectionFailure,
  LeaderElectionFix,
  LeaderElectionHarmId,
} from './types.ts';

/* Failures in which a lease ends while its holder still counts on it. */

export const getLeaseNoun = ({ strategy }: Params): string => (strategy === 'lease' ? 'lease' : 'session');

const getLeaseTakeovers = (run: Evidence, harmId: LeaderElectionHarmId) =>
  hasLockService(run.parameters.strategy) ? getTakeovers(run, harmId) : [];

/** Whether the next renewal is not even sent before the lease or the deadline ends. */
export const isRenewedTooRarely = ({ strategy, retryPeriodMs, renewDeadlineMs, leaseDurationMs }: Params): boolean =>
  strategy === 'lease' && retryPeriodMs >= Math.min(renewDeadlineMs, leaseDurationMs);

const isDeadlineTooLate = ({ strategy, renewDeadlineMs, leaseDurationMs }: Params): boolean =>
  strategy === 'lease' && renewDeadlineMs >= leaseDurationMs;

export const timersOutOfOrder: LeaderElectionFailure = {
  id: 'timers-out-of-order',
  harms: [...OVERLAP_HARMS, ...GAP_HARMS],
  detect(run, harmId) {
    const isAboutGaps = GAP_HARMS.some((id) => id === harmId);
    // Any needless change of leader can repeat a job, even without an overlap.
    const isAboutHandovers = harmId === 'jobsDoneTwice' && getCompetingWrites(run).length > 0;
    const stepDowns = (isAboutGaps || isAboutHandovers ? getGaps(run) : []).filter(
      (gap) => isExpiry(gap) && isRenewedTooRarely(run.getParametersAt(gap.fromMs)),
    );
    const takeover = getLeaseTakeovers(run, harmId).find(
      ({ parameters, isPaused }) => !isPaused && (isRenewedTooRarely(parameters) || isDeadlineTooLate(parameters)),
    );
    const entry = takeover?.entry ?? stepDowns[0]?.began;
    if (entry === undefined) return undefined;
    const parameters = run.getParametersAt(getEntryMs(entry));
    const { leaseDurationMs, renewDeadlineMs, retryPeriodMs, leaderStopsAtDeadline } = parameters;
    const [lease, deadline, retry] = [leaseDurationMs, renewDeadlineMs, retryPeriodMs].map(formatMs);
    let timers = `The lease lasts ${lease}, but the renew deadline is ${deadline}, so the leader doesn’t step down in time.`;
    if (retryPeriodMs >= leaseDurationMs) timers = `The lease lasts ${lease}, but is renewed only every ${retry}.`;
    else if (retryPeriodMs >= renewDeadlineMs)
      timers = `The renew deadline is ${deadline}, but the lease is renewed only every ${retry}.`;
    const outcome = takeover
      ? `${run.capitalisedName(takeover.successor)} got the lease ${timeLink(entry)}, but ${run.name(takeover.deposed)} still counted on its own.`
      : `${run.capitalisedName(entry.address)} stepped down ${timeLink(entry)}.`;
    return {
      cause: `${timers} ${outcome}${leaderStopsAtDeadline ? '' : ' Stepping down at the deadline is off.'}`,
      fixes: [
        {
          id: 'renew-in-time',
          changes: { ...getOrderedTimers(parameters), leaderStopsAtDeadline: true },
          trades: ['leaderlessMs'],
        },
      ],
      expectedDelayMs: isAboutGaps ? getTotalMs(stepDowns) : undefined,
    };
  },
};

export const leaderIgnoresDeadline: LeaderElectionFailure = {
  id: 'leader-ignores-deadline',
  harms: OVERLAP_HARMS,
  detect(run, harmId) {
    // Stepping down would come too late for the write that a paused leader has prepared.
    const hasOnlyOverlap = harmId === 'splitBrainMs';
    const takeovers = getLeaseTakeovers(run, harmId)
      .filter(({ parameters, isPaused }) => !parameters.leaderStopsAtDeadline && (!isPaused || hasOnlyOverlap))
      .map((takeover) => {
        const { deposed, atMs } = takeover;
        return { ...takeover, fault: findStop(run, deposed, at(atMs)) ?? findLockServiceFault(run, deposed, at(atMs)) };
      });
    const takeover = pickIncident(run, takeovers);
    if (takeover === undefined) return undefined;
    const { deposed, successor, entry, parameters, fault } = takeover;
    const subject = fault ? `After ${fault.text}, ${run.name(deposed)}` : run.capitalisedName(deposed);
    return {
      cause:
        `${subject} couldn’t renew its ${getLeaseNoun(parameters)} of ${formatMs(getLeaseTiming(parameters).durationMs)} in time. ` +
        `Stepping down at the deadline is off, so it carried on after ${run.name(successor)} was put in charge ${timeLink(entry)}.`,
      fault,
      fixes: [{ id: 'step-down', changes: { leaderStopsAtDeadline: true }, trades: ['leaderlessMs'] }, FENCING_TOKEN],
    };
  },
};

/** A lease that ends only after the deadline has passed on the slower clock. The deadline stays. */
function outlastDrift(parameters: Params, stretchedMs: number): LeaderElectionFix | false {
  const leaseDurationMs = roundUp(stretchedMs + 2 * parameters.linkMs);
  return (
    parameters.strategy === 'lease' &&
    leaseDurationMs <= MAX_LEASE_MS && { id: 'longer-lease', changes: { leaseDurationMs }, trades: ['leaderlessMs'] }
  );
}

const CLOCK_ADVICE = `${LEASE_NEEDS_CLOCKS} ${procedures['repair-clock'].name}. Rely on fencing tokens to make an overlap harmless.`;

/** On a fast clock, the deadline passes before a renewal can be answered. */
function detectEarlyDeadline(run: Evidence) {
  const gaps = getGaps(run).flatMap((gap) => {
    if (gap.began === undefined || !isExpiry(gap)) return [];
    const { deadlineMs, renewEveryMs } = getLeaseTiming(run.getParametersAt(gap.fromMs));
    const { fault, rate } = getClock(run, gap.began.address, at(gap.fromMs));
    const { roundTripMs } = getRenewalTime(run, gap.began.address, at(gap.fromMs));
    const isEarly = fault !== undefined && rate > 1 && renewEveryMs + rate * roundTripMs >= deadlineMs;
    return isEarly ? { ...gap, began: gap.began, fault, deadlineMs, realMs: deadlineMs / rate } : [];
  });
  const gap = pickIncident(run, gaps);
  return (
    gap && {
      cause: `Because of ${gap.fault.text}, its deadline of ${formatMs(gap.deadlineMs)} passed in ${formatMs(gap.realMs)}, before a renewal was answered. It stepped down ${timeLink(gap.began)}.`,
      fault: gap.fault,
      advice: CLOCK_ADVICE,
      expectedDelayMs: getTotalMs(gaps),
    }
  );
}

export const clockDrift: LeaderElectionFailure = {
  id: 'clock-drift',
  harms: [...OVERLAP_HARMS, 'leaderlessMs'],
  detect(run, harmId) {
    if (harmId === 'leaderlessMs') return detectEarlyDeadline(run);
    const takeovers = getLeaseTakeovers(run, harmId).flatMap((takeover) => {
      const { deposed, successor, atMs, parameters, isPaused } = takeover;
      const { durationMs, deadlineMs } = getLeaseTiming(parameters);
      const lease = { fromMs: atMs - durationMs, toMs: atMs };
      const judge = isJudgedByService(parameters) ? LOCK_SERVICE : successor;
      const [own, other] = [getClock(run, deposed, lease), getClock(run, judge, lease)];
      const fault = own.rate * other.rate < 1 ? own.fault : other.fault;
      const ratio = other.rate / own.rate;
      const isTooSlow = fault !== undefined && ratio > 1 && ratio * deadlineMs > durationMs;
      return isTooSlow && !isPaused && parameters.leaderStopsAtDeadline ? { ...takeover, fault, judge, ratio } : [];
    });
    const takeover = pickIncident(run, takeovers);
    if (takeover === undefined) return undefined;
    const { deposed, successor, judge, entry, parameters, fault, ratio } = takeover;
    const { durationMs, deadlineMs } = getLeaseTiming(parameters);
    return {
      cause:
        `Because of ${fault.text}, the deadline of ${formatMs(deadlineMs)} at which ${run.name(deposed)} steps down took ${formatMs(ratio * deadlineMs)} by the clock of ${run.name(judge)}. ` +
        `The ${getLeaseNoun(parameters)} lasts ${formatMs(durationMs)}, so ${run.name(successor)} was put in charge ${timeLink(entry)}, while ${run.name(deposed)} still led.`,
      fault,
      fixes: [FENCING_TOKEN, outlastDrift(parameters, ratio * deadlineMs)],
      advice: CLOCK_ADVICE,
    };
  },
};

export const lockStateLost: LeaderElectionFailure = {
  id: 'lock-state-lost',
  harms: [...OVERLAP_HARMS, ...GAP_HARMS],
  detect(run) {
    const fault = run.findFault('wipeDisk', { target: LOCK_SERVICE });
    const before = fault && run.last('leaseGranted', (grant) => getEntryMs(grant) <= fault.fromMs);
    const after =
      before && run.first('leaseGranted', ({ id, data }) => id > before.id && data.token <= before.data.token);
    if (before === undefined || after === undefined) return undefined;
    const refusals = getGaps(run).filter(
      ({ began }) =>
        began?.kind === 'leadershipEnded' &&
        began.id > before.id &&
        ['lost', 'higherToken'].includes(began.data.because),
    );
    return {
      cause:
        `After ${fault!.text}, it had forgotten who leads, and that it had reached fencing token ${before.data.token}. ` +
        `It gave ${run.name(after.data.holder)} token ${after.data.token} ${timeLink(after)}.`,
      fault,
      advice: formatProcedure(procedures['durable-locks']),
      expectedDelayMs: getTotalMs(refusals) + run.metric('splitBrainMs'),
    };
  },
};
