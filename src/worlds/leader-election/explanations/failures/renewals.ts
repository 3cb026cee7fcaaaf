import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { maxOf } from '#common/utils/math.ts';
import { SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService } from '../../model/protocol/addresses.ts';
import { getLeaseTiming } from '../../model/protocol/timing.ts';
import type { Entry } from '../../model/types.ts';
import {
  at,
  findLockServiceFault,
  findOutage,
  findStop,
  getCandidates,
  getRenewalTime,
  type PeriodMs,
  pickIncident,
} from './conditions.ts';
import { explainOutcome, TURNS } from './explain.ts';
import { getFailoverMs } from './failover.ts';
import { GAP_HARMS, type Gap, getGaps, getTotalMs, isExpiry } from './gaps.ts';
import { isRenewedTooRarely } from './leases.ts';
import { outlastSilence, REPEATED_JOBS } from './standardFixes.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFailure, LeaderElectionFault } from './types.ts';

/** Why a healthy coordinator got no answer from the lock service in time. */
type Stall = {
  readonly sentence: string;
  readonly fault: LeaderElectionFault | undefined;
  /** How long a renewal went unanswered. */
  readonly stallMs: number;
  /** What to repair if no sensible lease outlasts it. */
  readonly repair: string;
};

const COSTLY_SHARE = 0.75;
/** client-go's default. */
const USUAL_RETRY_PERIOD_MS = 2 * SECOND_MS;
const RENEWAL_KINDS = ['observe', 'record', 'acquire', 'granted', 'renew', 'renewed', 'join', 'ping', 'pong'];

const isDuring = (entry: Entry, { fromMs, toMs }: PeriodMs): boolean =>
  getEntryMs(entry) >= fromMs && getEntryMs(entry) <= toMs;

const describeTries = ({ retryPeriodMs, renewDeadlineMs }: Params): string =>
  2 * retryPeriodMs >= renewDeadlineMs ? ' That leaves only one try to renew.' : '';

const describeTimers = (parameters: Params): string =>
  parameters.strategy === 'lease'
    ? `The lease of ${formatExactMs(parameters.leaseDurationMs)} is renewed every ${formatExactMs(parameters.retryPeriodMs)}, with a renew deadline of ${formatExactMs(parameters.renewDeadlineMs)}.${describeTries(parameters)}`
    : `With a session timeout of ${formatExactMs(parameters.sessionTimeoutMs)}, a keep-alive is sent every ${formatMs(getLeaseTiming(parameters).renewEveryMs)}, and a leader gives up after ${formatMs(getLeaseTiming(parameters).deadlineMs)}.`;

function findOutageStall(run: Evidence, outage: LeaderElectionFault, silence: PeriodMs): Stall | undefined {
  const { durationMs } = getLeaseTiming(run.getParametersAt(silence.toMs));
  // If the leader alone is cut off for a whole lease, the failover is wanted. No lease outlasts an outage without an end.
  const isShared = findOutage(run, Math.max(outage.fromMs, silence.fromMs)) !== undefined;
  if (!outage.hasEnded || (!isShared && outage.durationMs >= durationMs)) return undefined;
  return {
    sentence: `After ${outage.text}, no renewal was answered for ${formatMs(outage.durationMs)}.`,
    fault: outage,
    stallMs: outage.durationMs,
    repair: 'Find out why the lock service was unreachable, and make it and the network to it highly available.',
  };
}

function findSlowStall(run: Evidence, leader: Address, silence: PeriodMs): Stall | undefined {
  const { deadlineMs, renewEveryMs } = getLeaseTiming(run.getParametersAt(silence.toMs));
  const { roundTripMs, diskMs, fault } = getRenewalTime(run, leader, silence);
  // A request may wait for the disk write before its own.
  const slowestMs = roundTripMs + diskMs;
  // A new leader's deadline has been running since it asked for the lease, so two requests must fit into it.
  const isNew = run.first('leadershipBegan', (entry) => entry.address === leader && isDuring(entry, silence));
  const stallMs = isNew ? roundTripMs + slowestMs : slowestMs;
  if (renewEveryMs + stallMs < deadlineMs) return undefined;
  const subject = fault ? `After ${fault.text}, a request` : 'A request';
  return {
    sentence: `${subject} to the lock service took up to ${formatMs(roundTripMs - diskMs)} on the network, and ${formatMs(diskMs)} for each disk write.`,
    fault,
    stallMs,
    repair: 'Give the lock service a faster disk and network, or move it closer.',
  };
}

function findLossStall(run: Evidence, leader: Address, silence: PeriodMs): Stall | undefined {
  const isRenewal = ({ address, data }: Entry<'messageDropped'>) =>
    RENEWAL_KINDS.includes(data.message.kind) && [address, data.from].includes(leader);
  return (
    run.first('messageDropped', (entry) => isDuring(entry, silence) && isRenewal(entry)) && {
      sentence: 'Requests to the lock service, or its answers, got lost on the network.',
      fault: undefined,
      stallMs: silence.toMs - silence.fromMs,
      repair: 'Repair the network, so that it loses fewer messages.',
    }
  );
}

function findStall(run: Evidence, leader: Address, atMs: number): Stall | undefined {
  const silence = { fromMs: atMs - getLeaseTiming(run.getParametersAt(atMs)).deadlineMs, toMs: atMs };
  if (findStop(run, leader, silence)) return undefined;
  const outage = findLockServiceFault(run, leader, silence);
  if (outage !== undefined) return findOutageStall(run, outage, silence);
  return findSlowStall(run, leader, silence) ?? findLossStall(run, leader, silence);
}

/** The stall that began a gap, or that keeps the first leader from being elected. */
function findGapStall(run: Evidence, gap: Gap): Stall | undefined {
  if (gap.began === undefined) {
    const [candidate] = getCandidates(run, 0);
    const isOverdue = gap.durationMs > getFailoverMs(run.parameters);
    if (!isOverdue || candidate === undefined) return undefined;
    return findSlowStall(run, candidate, at(0)) ?? findStall(run, candidate, gap.toMs);
  }
  const isStalled = isExpiry(gap) && !isRenewedTooRarely(run.getParametersAt(gap.fromMs));
  return isStalled ? findStall(run, gap.began.address, gap.fromMs) : undefined;
}

export const renewalTooSlow: LeaderElectionFailure = {
  id: 'renewal-too-slow',
  harms: GAP_HARMS,
  detect(run, harmId) {
    if (!hasLockService(run.parameters.strategy)) return undefined;
    const stalls = getGaps(run).flatMap((gap) => {
      const stall = findGapStall(run, gap);
      return stall === undefined ? [] : { ...gap, ...stall };
    });
    // A slow network can cost a moment before an outage costs minutes, so only the costliest reasons are named.
    const byFault = new Map(stalls.map(({ fault }) => [fault, 0]));
    for (const { fault, durationMs } of stalls) byFault.set(fault, byFault.get(fault)! + durationMs);
    const mostMs = maxOf([...byFault.values()]);
    const costly = stalls.filter(({ fault }) => byFault.get(fault)! >= COSTLY_SHARE * mostMs);
    const stall = pickIncident(
      run,
      costly.toSorted((a, b) => b.durationMs - a.durationMs),
    );
    if (stall === undefined) return undefined;
    const { began, fromMs, durationMs, sentence, fault, repair } = stall;
    const parameters = run.getParametersAt(fromMs);
    const outcome = began
      ? `${run.capitalisedName(began.address)} was healthy, but had to step down ${timeLink(began)}.`
      : `No answer came in time, so no leader was elected in the first ${formatMs(durationMs)}.`;
    const waitMs = parameters.strategy === 'lease' ? Math.min(parameters.retryPeriodMs, parameters.renewDeadlineMs) : 0;
    // The last renewal can be a whole retry interval old when a stall begins, so frequent tries outlast a longer one.
    const retryPeriodMs = Math.min(waitMs, USUAL_RETRY_PERIOD_MS);
    const fix =
      outlastSilence(parameters, maxOf(stalls.map(({ stallMs }) => stallMs)) + waitMs) ??
      outlastSilence(parameters, stall.stallMs + waitMs) ??
      outlastSilence({ ...parameters, retryPeriodMs }, stall.stallMs + retryPeriodMs);
    return {
      cause: `${sentence} ${describeTimers(parameters)} ${outcome}`,
      explanation: `${TURNS} ${began ? 'The answer didn’t come in time, so a healthy leader had to stop.' : 'The answers didn’t come in time, so no coordinator could even begin.'} ${explainOutcome(harmId)}`,
      fault,
      fixes: [fix && { ...fix, trades: REPEATED_JOBS }],
      advice: fix
        ? repair
        : `${repair} Longer timers could outlast this, but after every crash of a leader, nobody would lead for that long.`,
      expectedDelayMs: getTotalMs(stalls),
    };
  },
};
