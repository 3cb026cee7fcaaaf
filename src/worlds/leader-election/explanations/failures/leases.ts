import { formatMs } from '#common/format/duration.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { roundUp } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { getLeaseTiming, isJudgedByService } from '../../model/protocol/timing.ts';
import type { Entry } from '../../model/types.ts';
import { at, findLockServiceFault, findStop, getClock, getRenewalTime, pickIncident } from './conditions.ts';
import { explainOutcome, formatState, TURNS } from './explain.ts';
import { GAP_HARMS, type Gap, getGaps, getTotalMs, isExpiry } from './gaps.ts';
import { LEASE_NEEDS_CLOCKS, procedures } from './procedures.ts';
import { FENCING_TOKEN, getOrderedTimers, MAX_LEASE_MS } from './standardFixes.ts';
import { getCompetingWrites, getTakeovers, OVERLAP_HARMS, type Takeover } from './takeovers.ts';
import type {
  LeaderElectionEvidence as Evidence,
  LeaderElectionDetection,
  LeaderElectionFailure,
  LeaderElectionFault,
  LeaderElectionFix,
  LeaderElectionHarmId,
} from './types.ts';

/* Failures in which a lease ends while its holder still counts on it. */

export const getLeaseNoun = ({ strategy }: Params): string => (strategy === 'lease' ? 'lease' : 'session');

const getLeaseTakeovers = (run: Evidence, harmId: LeaderElectionHarmId) =>
  hasLockService(run.parameters.strategy) ? getTakeovers(run, harmId) : [];

/* The timers must be in this order: retry interval < renew deadline < lease duration. */

/** Whether the next renewal is not even sent before the lease or the deadline ends. */
export const isRenewedTooRarely = ({ strategy, retryPeriodMs, renewDeadlineMs, leaseDurationMs }: Params): boolean =>
  strategy === 'lease' && retryPeriodMs >= Math.min(renewDeadlineMs, leaseDurationMs);

const isDeadlineTooLate = ({ strategy, renewDeadlineMs, leaseDurationMs }: Params): boolean =>
  strategy === 'lease' && renewDeadlineMs >= leaseDurationMs;

function findTakeoverByTimers(run: Evidence, harmId: LeaderElectionHarmId): Takeover | undefined {
  return getLeaseTakeovers(run, harmId).find(({ parameters, isPaused }) => {
    // A paused leader overstays its lease with any timers.
    if (isPaused) return false;
    return isRenewedTooRarely(parameters) || isDeadlineTooLate(parameters);
  });
}

/** The gaps that began because a leader's time ran out before its next renewal was due. */
const getGapsByTimers = (run: Evidence): readonly Gap[] =>
  getGaps(run).filter((gap) => isExpiry(gap) && isRenewedTooRarely(run.getParametersAt(gap.fromMs)));

export const timersOutOfOrder: LeaderElectionFailure = {
  id: 'timers-out-of-order',
  harms: [...OVERLAP_HARMS, ...GAP_HARMS],
  detect(run, harmId) {
    const isAboutGaps = GAP_HARMS.some((id) => id === harmId);
    // Any needless change of leader can repeat a job, even without an overlap.
    const isAboutHandovers = harmId === 'jobsDoneTwice' && getCompetingWrites(run).length > 0;
    const gaps = isAboutGaps || isAboutHandovers ? getGapsByTimers(run) : [];
    const takeover = findTakeoverByTimers(run, harmId);
    const incident = takeover?.entry ?? gaps[0]?.began;
    if (incident === undefined) return undefined;

    const parameters = run.getParametersAt(getEntryMs(incident));
    const changes = { ...getOrderedTimers(parameters), leaderStopsAtDeadline: true };
    const outcome = takeover ? describeTakeover(takeover, run) : describeStepDown(incident, run);
    const sentences = [describeTimerOrder(parameters), outcome];
    const mistake = isRenewedTooRarely(parameters)
      ? 'This one asks too rarely, so it lost the lead for no reason.'
      : 'This one kept leading after its turn was over.';
    if (!parameters.leaderStopsAtDeadline) sentences.push('Stepping down at the deadline is off.');
    return {
      cause: sentences.join(' '),
      explanation: `${TURNS} ${mistake} ${explainOutcome(harmId)}`,
      fixes: [{ id: 'renew-in-time', changes, trades: ['leaderlessMs'] }],
      expectedDelayMs: isAboutGaps ? getTotalMs(gaps) : undefined,
    };
  },
};

function describeTimerOrder({ leaseDurationMs, renewDeadlineMs, retryPeriodMs }: Params): string {
  const lease = formatMs(leaseDurationMs);
  const deadline = formatMs(renewDeadlineMs);
  const retry = formatMs(retryPeriodMs);
  if (retryPeriodMs >= leaseDurationMs) return `The lease lasts ${lease}, but is renewed only every ${retry}.`;
  if (retryPeriodMs >= renewDeadlineMs)
    return `The renew deadline is ${deadline}, but the lease is renewed only every ${retry}.`;
  return `The lease lasts ${lease}, but the renew deadline is ${deadline}, so the leader doesn’t step down in time.`;
}

const describeTakeover = ({ successor, deposed, entry }: Takeover, run: Evidence): string =>
  `${run.capitalisedName(successor)} got the lease ${timeLink(entry)}, but ${run.name(deposed)} still counted on its own.`;

const describeStepDown = (stepDown: Entry, run: Evidence): string =>
  `${run.capitalisedName(stepDown.address)} stepped down ${timeLink(stepDown)}.`;

/* A leader that can't renew its lease carries on. */

/** A takeover, with the fault that kept the deposed leader from renewing. */
type MissedRenewal = Takeover & { readonly fault: LeaderElectionFault | undefined };

function toMissedRenewal(takeover: Takeover, run: Evidence): MissedRenewal {
  const { deposed, atMs } = takeover;
  const fault = findStop(run, deposed, at(atMs)) ?? findLockServiceFault(run, deposed, at(atMs));
  return { ...takeover, fault };
}

function wouldSteppingDownHelp({ parameters, isPaused }: Takeover, harmId: LeaderElectionHarmId): boolean {
  if (parameters.leaderStopsAtDeadline) return false;
  // After a pause, stepping down shortens the overlap, but comes too late for a write that the leader has prepared.
  if (isPaused) return harmId === 'splitBrainMs';
  return true;
}

export const leaderIgnoresDeadline: LeaderElectionFailure = {
  id: 'leader-ignores-deadline',
  harms: OVERLAP_HARMS,
  detect(run, harmId) {
    const missedRenewals = getLeaseTakeovers(run, harmId)
      .filter((takeover) => wouldSteppingDownHelp(takeover, harmId))
      .map((takeover) => toMissedRenewal(takeover, run));
    const missed = pickIncident(run, missedRenewals);
    if (missed === undefined) return undefined;
    const who = missed.fault?.addresses.includes(missed.deposed) ? `A ${formatState(missed.fault)} leader` : 'This one';
    return {
      cause: describeMissedRenewal(missed, run),
      explanation: `${TURNS} ${who} couldn’t, but carried on after it was replaced. ${explainOutcome(harmId)}`,
      fault: missed.fault,
      fixes: [{ id: 'step-down', changes: { leaderStopsAtDeadline: true }, trades: ['leaderlessMs'] }, FENCING_TOKEN],
    };
  },
};

function describeMissedRenewal({ deposed, successor, entry, parameters, fault }: MissedRenewal, run: Evidence): string {
  const subject = fault ? `After ${fault.text}, ${run.name(deposed)}` : run.capitalisedName(deposed);
  return (
    `${subject} couldn’t renew its ${getLeaseNoun(parameters)} of ${formatMs(getLeaseTiming(parameters).durationMs)} in time. ` +
    `Stepping down at the deadline is off, so it carried on after ${run.name(successor)} was put in charge ${timeLink(entry)}.`
  );
}

/* Clock drift. A leader with a fast clock steps down too early, and one with a slow clock too late. */

const CLOCK_ADVICE = `${LEASE_NEEDS_CLOCKS} ${procedures['repair-clock'].name}. Rely on fencing tokens to limit the damage of an overlap.`;

/** A gap that began because the leader's deadline passed before a renewal could be answered. */
type EarlyStepDown = Gap & {
  readonly began: Entry;
  readonly fault: LeaderElectionFault;
  readonly deadlineMs: number;
  /** How long the deadline took on a correct clock. */
  readonly trueDeadlineMs: number;
};

function findEarlyStepDown(gap: Gap, run: Evidence): EarlyStepDown | undefined {
  const { began, fromMs } = gap;
  if (began === undefined || !isExpiry(gap)) return undefined;
  const { fault, rate } = getClock(run, began.address, at(fromMs));
  const isClockFast = fault !== undefined && rate > 1;
  if (!isClockFast) return undefined;

  const { deadlineMs, renewEveryMs } = getLeaseTiming(run.getParametersAt(fromMs));
  const { roundTripMs } = getRenewalTime(run, began.address, at(fromMs));
  // The leader's timers speed up together, so on its clock only the round trip gets longer.
  const renewedAfterMs = renewEveryMs + rate * roundTripMs;
  if (renewedAfterMs < deadlineMs) return undefined;
  return { ...gap, began, fault, deadlineMs, trueDeadlineMs: deadlineMs / rate };
}

/** A takeover that came before the leader's deadline had passed on its own clock. */
type LateStepDown = Takeover & {
  readonly fault: LeaderElectionFault;
  /** The process whose clock decides when the lease has expired. */
  readonly timekeeper: Address;
  /** How long the leader's deadline took on the timekeeper's clock. */
  readonly stretchedDeadlineMs: number;
};

function findLateStepDown(takeover: Takeover, run: Evidence): LateStepDown | undefined {
  const { deposed, successor, atMs, parameters, isPaused } = takeover;
  // A leader that is paused, or ignores its deadline, would be late with a correct clock too.
  if (isPaused || !parameters.leaderStopsAtDeadline) return undefined;

  const { durationMs: leaseMs, deadlineMs } = getLeaseTiming(parameters);
  const lastLease = { fromMs: atMs - leaseMs, toMs: atMs };
  const timekeeper = isJudgedByService(parameters) ? LOCK_SERVICE : successor;
  const leaderClock = getClock(run, deposed, lastLease);
  const timekeeperClock = getClock(run, timekeeper, lastLease);
  const stretchFactor = timekeeperClock.rate / leaderClock.rate;
  const stretchedDeadlineMs = stretchFactor * deadlineMs;
  const isLeaderSlower = stretchFactor > 1;
  if (!isLeaderSlower) return undefined;
  // The margin between the deadline and the lease absorbs a small drift.
  if (stretchedDeadlineMs <= leaseMs) return undefined;

  // The rates of two clocks that are equally wrong, such as 0.5 and 2, multiply to 1.
  const isLeaderFurtherOff = leaderClock.rate * timekeeperClock.rate < 1;
  const { fault } = isLeaderFurtherOff ? leaderClock : timekeeperClock;
  if (fault === undefined) return undefined;
  return { ...takeover, fault, timekeeper, stretchedDeadlineMs };
}

export const clockDrift: LeaderElectionFailure = {
  id: 'clock-drift',
  harms: [...OVERLAP_HARMS, 'leaderlessMs'],
  detect: (run, harmId) => (harmId === 'leaderlessMs' ? detectEarlyStepDown(run) : detectLateStepDown(run, harmId)),
};

function detectEarlyStepDown(run: Evidence): LeaderElectionDetection | undefined {
  const stepDowns = getGaps(run).flatMap((gap) => findEarlyStepDown(gap, run) ?? []);
  const stepDown = pickIncident(run, stepDowns);
  if (stepDown === undefined) return undefined;
  const { fault, deadlineMs, trueDeadlineMs, began } = stepDown;
  return {
    cause:
      `Because of ${fault.text}, its deadline of ${formatMs(deadlineMs)} passed in ${formatMs(trueDeadlineMs)}, before a renewal was answered. ` +
      `It stepped down ${timeLink(began)}.`,
    explanation: `${TURNS} This one’s clock ran fast, so it thought its time was up and stopped too early. ${explainOutcome('leaderlessMs')}`,
    fault,
    advice: CLOCK_ADVICE,
    expectedDelayMs: getTotalMs(stepDowns),
  };
}

function detectLateStepDown(run: Evidence, harmId: LeaderElectionHarmId): LeaderElectionDetection | undefined {
  const stepDowns = getLeaseTakeovers(run, harmId).flatMap((takeover) => findLateStepDown(takeover, run) ?? []);
  const stepDown = pickIncident(run, stepDowns);
  if (stepDown === undefined) return undefined;
  return {
    cause: describeLateStepDown(stepDown, run),
    explanation: `A leader times its turn by its own clock. The clocks ran at different speeds, so it thought it had time left when it had been replaced. ${explainOutcome(harmId)}`,
    fault: stepDown.fault,
    fixes: [FENCING_TOKEN, findLongerLeaseFix(stepDown)],
    advice: CLOCK_ADVICE,
  };
}

/** A lease that ends only after the unchanged deadline has passed on the slower clock. */
function findLongerLeaseFix({ parameters, stretchedDeadlineMs }: LateStepDown): LeaderElectionFix | undefined {
  // A session's deadline grows with its timeout, so a longer one gains no margin.
  if (parameters.strategy !== 'lease') return undefined;
  const leaseDurationMs = roundUp(stretchedDeadlineMs + 2 * parameters.linkMs);
  if (leaseDurationMs > MAX_LEASE_MS) return undefined;
  return { id: 'longer-lease', changes: { leaseDurationMs }, trades: ['leaderlessMs'] };
}

function describeLateStepDown(stepDown: LateStepDown, run: Evidence): string {
  const { deposed, successor, timekeeper, entry, parameters, fault, stretchedDeadlineMs } = stepDown;
  const { durationMs, deadlineMs } = getLeaseTiming(parameters);
  return (
    `Because of ${fault.text}, the deadline of ${formatMs(deadlineMs)} at which ${run.name(deposed)} steps down took ${formatMs(stretchedDeadlineMs)} by the clock of ${run.name(timekeeper)}. ` +
    `The ${getLeaseNoun(parameters)} lasts ${formatMs(durationMs)}, so ${run.name(successor)} was put in charge ${timeLink(entry)}, while ${run.name(deposed)} still led.`
  );
}

/* The lock service loses its disk, and counts its fencing tokens from the start. */

type TokenReuse = {
  readonly wipe: LeaderElectionFault;
  /** The last grant before the wipe. */
  readonly oldGrant: Entry<'leaseGranted'>;
  /** The first later grant whose token is no higher. */
  readonly newGrant: Entry<'leaseGranted'>;
};

function findTokenReuse(run: Evidence): TokenReuse | undefined {
  const wipe = run.findFault('wipeDisk', { target: LOCK_SERVICE });
  if (wipe === undefined) return undefined;
  const oldGrant = run.last('leaseGranted', (grant) => getEntryMs(grant) <= wipe.fromMs);
  if (oldGrant === undefined) return undefined;
  const newGrant = run.first('leaseGranted', ({ id, data }) => id > oldGrant.id && data.token <= oldGrant.data.token);
  if (newGrant === undefined) return undefined;
  return { wipe, oldGrant, newGrant };
}

/** The gaps after a grant that began because the leader's lease was gone, or because storage knew a higher token. */
function getGapsByRejection(grant: Entry<'leaseGranted'>, run: Evidence): readonly Gap[] {
  return getGaps(run).filter(({ began }) => {
    if (began?.kind !== 'leadershipEnded' || began.id <= grant.id) return false;
    return began.data.because === 'lost' || began.data.because === 'higherToken';
  });
}

export const lockStateLost: LeaderElectionFailure = {
  id: 'lock-state-lost',
  harms: [...OVERLAP_HARMS, ...GAP_HARMS],
  detect(run, harmId) {
    const reuse = findTokenReuse(run);
    if (reuse === undefined) return undefined;
    const { wipe, oldGrant, newGrant } = reuse;
    return {
      cause:
        `After ${wipe.text}, it had forgotten who leads, and that it had reached fencing token ${oldGrant.data.token}. ` +
        `It gave ${run.name(newGrant.data.holder)} token ${newGrant.data.token} ${timeLink(newGrant)}.`,
      explanation: `Only the lock service knows who leads, and it forgot that when its disk was wiped. It gave the lead out afresh, which clashed with the earlier turns. ${explainOutcome(harmId)}`,
      fault: wipe,
      advice: formatProcedure(procedures['durable-locks']),
      expectedDelayMs: getTotalMs(getGapsByRejection(oldGrant, run)) + run.metric('splitBrainMs'),
    };
  },
};
