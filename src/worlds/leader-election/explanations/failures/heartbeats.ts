import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { maxOf } from '#common/utils/math.ts';
import { roundDown, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Params } from '../../model/parameters.ts';
import { getNumber, hasLockService } from '../../model/protocol/addresses.ts';
import { getMaxSilenceMs } from '../../model/protocol/detector.ts';
import { getRoundTripMs } from '../../model/protocol/timing.ts';
import { at, findCut, findSlowLink, findStop, getClock, pickIncident } from './conditions.ts';
import { explainOutcome } from './explain.ts';
import { electWithLease, getCappedTimeoutMs } from './standardFixes.ts';
import { getTakeovers, OVERLAP_HARMS, OVERLAP_INVARIANTS, type Takeover } from './takeovers.ts';
import type {
  LeaderElectionEvidence as Evidence,
  LeaderElectionFailure,
  LeaderElectionFix,
  LeaderElectionHarmId,
} from './types.ts';

/* Failures of the strategies in which no lock service decides who leads. */

/** Cassandra's and Akka's default. */
export const USUAL_PHI_THRESHOLD = 8;
const HIGH_PHI_THRESHOLD = 12;
export const HEARTBEATS_PER_TIMEOUT = 3;

export const describeDetector = ({ detector, failureTimeoutMs, phiThreshold }: Params): string =>
  detector === 'fixed'
    ? `a failure timeout of ${formatExactMs(failureTimeoutMs)}`
    : `a suspicion threshold (φ) of ${phiThreshold}`;

/** The takeovers, each with the fault that kept the deposed leader's heartbeats from its successor. */
function getUnagreedTakeovers(run: Evidence, harmId: LeaderElectionHarmId) {
  if (hasLockService(run.parameters.strategy)) return [];
  return getTakeovers(run, harmId).map((takeover) => {
    const { deposed, successor, atMs, parameters } = takeover;
    const electionMs = parameters.strategy === 'bully' ? parameters.answerTimeoutMs : 0;
    const silenceMs = getMaxSilenceMs(parameters, parameters.heartbeatIntervalMs);
    const silence = { fromMs: atMs - electionMs - silenceMs, toMs: atMs };
    const fault =
      findStop(run, deposed, silence) ??
      findCut(run, deposed, successor, silence) ??
      run.findFault('pause', { target: successor, ...silence });
    return { ...takeover, silence, fault };
  });
}

/** The longest time between two heartbeats that the run's delays and losses can leave, and what lengthens it. */
function getHeartbeatGap(run: Evidence, { deposed, successor, atMs, parameters }: Takeover) {
  const { heartbeatIntervalMs, linkMs, linkJitterMs } = parameters;
  const slowLink = findSlowLink(run, deposed, successor, at(atMs));
  const clock = getClock(run, deposed, at(atMs));
  const delayMs = maxOf(run.all('messageDelayed').map(({ data }) => microsToMs(data.byMicros)));
  const lateMs = linkJitterMs + Math.max(slowLink.byMs, delayMs);
  const lost = run.all(
    'messageDropped',
    ({ address, data }) =>
      address === successor && data.message.kind === 'heartbeat' && ['lost', 'byHand'].includes(data.reason),
  );
  const intervalMs = heartbeatIntervalMs / Math.min(1, clock.rate);
  let streak = 0;
  let longestStreak = 0;
  for (const [index, entry] of lost.entries()) {
    const isNext = index > 0 && getEntryMs(entry) - getEntryMs(lost[index - 1]!) < 1.5 * intervalMs;
    streak = isNext ? streak + 1 : 1;
    longestStreak = Math.max(longestStreak, streak);
  }
  const reasons = [
    lateMs > 0 && ` Messages were up to ${formatMs(lateMs)} late.`,
    longestStreak === 1 && ' Single heartbeats got lost.',
    longestStreak > 1 && ` Up to ${longestStreak} heartbeats in a row got lost.`,
    clock.rate < 1 && ` The leader’s slow clock stretched the interval to ${formatMs(intervalMs)}.`,
    linkMs > intervalMs && ` A leader’s first heartbeat takes ${formatExactMs(linkMs)} to arrive.`,
  ];
  return {
    gapMs: Math.max(linkMs, intervalMs * (1 + longestStreak)) + lateMs,
    reasons: reasons.filter(Boolean).join(''),
  };
}

function tolerateGap(parameters: Params, gapMs: number): readonly (LeaderElectionFix | false)[] {
  const { detector, phiThreshold, failureTimeoutMs, heartbeatIntervalMs } = parameters;
  if (detector === 'phiAccrual') {
    const higher = phiThreshold < USUAL_PHI_THRESHOLD ? USUAL_PHI_THRESHOLD : HIGH_PHI_THRESHOLD;
    return [higher > phiThreshold && { id: 'longer-failure-timeout', changes: { phiThreshold: higher } }];
  }
  const timeoutMs = getCappedTimeoutMs(gapMs) ?? 0;
  const intervalMs = roundDown(failureTimeoutMs / HEARTBEATS_PER_TIMEOUT);
  return [
    timeoutMs > failureTimeoutMs && { id: 'longer-failure-timeout', changes: { failureTimeoutMs: timeoutMs } },
    heartbeatIntervalMs >= failureTimeoutMs &&
      intervalMs > parameters.linkMs && { id: 'more-heartbeats', changes: { heartbeatIntervalMs: intervalMs } },
  ];
}

export const falseFailover: LeaderElectionFailure = {
  id: 'false-failover',
  harms: [...OVERLAP_HARMS, 'failovers'],
  detect(run, harmId) {
    for (const takeover of getUnagreedTakeovers(run, harmId)) {
      const { deposed, successor, entry, parameters, silence, fault } = takeover;
      const suspicion = run.last('leaderSuspected', ({ id, address }) => id < entry.id && address === successor);
      if (fault !== undefined || suspicion?.data.who !== deposed || getEntryMs(suspicion) < silence.fromMs) continue;
      // A forced bid is noted as a suspicion too.
      if (run.get(suspicion.causeId)?.kind === 'commanded') continue;
      // Standbys that replace a failed leader can overtake each other without any false alarm.
      if (findStop(run, deposed, at(getEntryMs(suspicion)))) continue;
      const { gapMs, reasons } = getHeartbeatGap(run, takeover);
      if (parameters.detector === 'fixed' && gapMs < parameters.failureTimeoutMs) continue;
      return {
        cause:
          `${run.capitalisedName(deposed)} was healthy, but ${run.name(successor)} suspected it, and took over ${timeLink(entry)}. ` +
          `Heartbeats are sent every ${formatExactMs(parameters.heartbeatIntervalMs)}, with ${describeDetector(parameters)}.${reasons}`,
        explanation: `The leader keeps telling the others that it’s alive. One such message didn’t come in time, so another coordinator took over from a healthy leader. ${explainOutcome(harmId)}`,
        fixes: [...tolerateGap(parameters, gapMs), electWithLease(parameters)],
      };
    }
    return undefined;
  },
};

export const answerTimeoutTooShort: LeaderElectionFailure = {
  id: 'answer-timeout-too-short',
  harms: [...OVERLAP_HARMS, 'failovers'],
  detect(run, harmId) {
    const takeover = getUnagreedTakeovers(run, harmId).find(
      ({ parameters, fault, successor, deposed }) =>
        parameters.strategy === 'bully' &&
        fault === undefined &&
        parameters.answerTimeoutMs < getRoundTripMs(0, parameters) &&
        [successor, deposed].some((address) => run.first('campaigned', (entry) => entry.address === address)),
    );
    if (takeover === undefined) return undefined;
    const { parameters, successor, deposed, entry } = takeover;
    const roundTripMs = getRoundTripMs(0, parameters);
    return {
      cause:
        `An answer takes up to ${formatMs(roundTripMs)}, but the answer timeout is ${formatExactMs(parameters.answerTimeoutMs)}. ` +
        `So a candidate leads before a higher one can object: ${run.name(deposed)} and ${run.name(successor)} both led ${timeLink(entry)}.`,
      explanation: `A coordinator asks whether anyone objects before it takes the lead. It didn’t wait long enough for an answer to arrive. ${explainOutcome(harmId)}`,
      fixes: [
        { id: 'longer-answer-timeout', changes: { answerTimeoutMs: timeoutFor(roundTripMs) } },
        electWithLease(parameters),
      ],
    };
  },
};

export const splitBrain: LeaderElectionFailure = {
  id: 'split-brain',
  harms: OVERLAP_HARMS,
  detect(run, harmId) {
    const takeovers = getUnagreedTakeovers(run, harmId);
    const takeover =
      pickIncident(
        run,
        takeovers.filter(({ fault }) => fault !== undefined),
      ) ?? takeovers[0];
    if (takeover === undefined) return undefined;
    const { successor, deposed, entry, parameters, fault, isPaused } = takeover;
    const method = parameters.strategy === 'bully' ? 'In the bully algorithm' : 'With heartbeats alone';
    const lead = `took the lead ${timeLink(entry)}, while ${run.name(deposed)} still believed that it led.`;
    const isOutranking = parameters.strategy === 'bully' && getNumber(successor) > getNumber(deposed);
    const what = fault
      ? `After ${fault.text}, ${run.name(successor)} heard no leader. With ${describeDetector(parameters)}, it ${lead}`
      : `${run.capitalisedName(successor)}${isOutranking ? ', which has the higher number,' : ''} ${lead}`;
    return {
      cause: `${what} ${method}, no lock service or majority has to agree.`,
      explanation: `Each coordinator decides by itself whether to lead. One ${fault ? 'heard nothing from the leader and ' : ''}took over, while the old leader still believed that it led. ${explainOutcome(harmId)}`,
      fault,
      fixes: [electWithLease(parameters)],
      advice:
        isPaused && OVERLAP_INVARIANTS.some((id) => id === harmId)
          ? 'No election can stop a frozen leader from believing that it leads. With fencing tokens from a lock service, storage can refuse its writes once a new leader has written.'
          : undefined,
    };
  },
};
