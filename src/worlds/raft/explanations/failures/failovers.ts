import { greatest } from 'd3-array';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { maxOf, sumBy } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { DWARFING_FACTOR, HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { type ClusterPeriod, getPeriodAt, getVoters } from './connectivity.ts';
import { AVAILABILITY_HARMS, describeFate, WAIT_HARMS, withOutage } from './harmGroups.ts';
import { getEndedTenures, getTenures, type Tenure } from './leadership.ts';
import { procedures } from './procedures.ts';
import {
  getFailoverMs,
  getLongestTimeoutMs,
  getRediscoveryMs,
  getRoundTripMs,
  getSafeTimeoutMs,
  getSlowestWriteMs,
  USUAL_ELECTION_TIMEOUT_MS,
  withElectionTimeout,
} from './timing.ts';
import type { RaftEvidence, RaftFailure, RaftFault, RaftFix } from './types.ts';

/* A fault takes the leader away, while a majority is left to elect another. A tenure is one leader's time in office. */

/** After these, a leader neither commits a request nor redirects it. */
const UNANSWERING_FAULTS: readonly string[] = [...SILENCING_FAULTS, 'hangDisk'];

/** A tenure that a fault or a command ended. */
type Failover = Tenure & {
  readonly fault: RaftFault;
  /** The settings when it ended. */
  readonly parameters: Params;
};

function getFailovers(run: RaftEvidence): readonly Failover[] {
  return getEndedTenures(run).flatMap((tenure) => {
    if (tenure.endedBy === undefined) return [];
    return { ...tenure, fault: tenure.endedBy, parameters: run.getParametersAt(tenure.toMs) };
  });
}

const getTotalGapMs = (failovers: readonly Failover[]): number => sumBy(failovers, ({ gapMs }) => gapMs);

/* The leaders are paused again and again. */

/** A pause that never ends is no different from a crash. */
const isByPassingPause = ({ leader, fault }: Failover): boolean =>
  fault.command.do === 'pause' && fault.hasEnded && fault.addresses.includes(leader);

export const pauseElections: RaftFailure = {
  id: 'pause-elections',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const paused = getFailovers(run).filter(isByPassingPause);
    const endedMostTenures = paused.length > getEndedTenures(run).length / 2;

    // One pause, or one change of leader, is an ordinary failover.
    if (paused.length < 2 || run.metric('leaderChanges') < 2) return undefined;
    if (!endedMostTenures) return undefined;

    const longestMs = maxOf(paused.map(({ fault }) => fault.durationMs));
    const { electionTimeoutMinMs } = paused[0]!.parameters;
    return {
      cause: `The leader was frozen ${formatTimes(paused.length)}, for up to ${formatMs(longestMs)}. A frozen leader sends no heartbeats, and the shortest election timeout is ${formatExactMs(electionTimeoutMinMs)}.`,
      explanation: withOutage(
        'The leader froze more than once, and a frozen leader looks just like a dead one. So the other servers gave up on it and elected another.',
        harmId,
      ),
      advice: formatProcedure(procedures['find-pauses']),
      expectedDelayMs: getTotalGapMs(paused) + getRediscoveryMs(run),
    };
  },
};

/* A leader hears no majority, but its own heartbeats still arrive, and prevent an election. */

function isHeardByFollower(leader: Address, period: ClusterPeriod): boolean {
  if (period.unavailable.has(leader)) return false;
  const followers = getVoters(period).filter((voter) => voter !== leader && !period.unavailable.has(voter));
  return followers.some((follower) => findBlockingRule(period.rules, leader, follower) === undefined);
}

function isBlockedByOldLeader({ leader, toMs, gapMs, parameters }: Failover, run: RaftEvidence): boolean {
  // With CheckQuorum, a leader that hears no majority steps down.
  if (parameters.checkQuorum) return false;
  const usualGapMs = getFailoverMs(parameters);
  if (gapMs <= usualGapMs) return false;

  const successorDueMs = toMs + usualGapMs;
  const stepDownsMs = run.all('steppedDown', ({ address }) => address === leader).map(getEntryMs);
  const steppedDownInTime = stepDownsMs.some((atMs) => atMs >= toMs && atMs <= successorDueMs);
  if (steppedDownInTime) return false;
  return isHeardByFollower(leader, getPeriodAt(run, successorDueMs));
}

export const deafLeader: RaftFailure = {
  id: 'deaf-leader',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const blocked = getFailovers(run).find((failover) => isBlockedByOldLeader(failover, run));
    if (blocked === undefined) return undefined;
    const { fault, leader } = blocked;
    return {
      cause: `After ${fault.text}, ${run.name(leader)} heard from no majority, and could commit nothing. “Check quorum” is off, so it stayed leader, and its heartbeats kept the others from electing a new one.`,
      explanation: withOutage(
        'A leader needs answers from a majority, and this one no longer got them. But some servers still heard it, so they saw no reason to elect another.',
        harmId,
      ),
      fixes: [{ id: 'check-quorum', changes: { checkQuorum: true } }],
    };
  },
};

/* An ordinary failover leaves a gap without a leader. */

/** The longest of the ordinary failovers. */
type ElectionGap = Failover & {
  readonly gapCount: number;
  readonly totalGapMs: number;
  /** An operator ended the tenure. */
  readonly isPlanned: boolean;
  /** A command started the election, so nobody waited for an election timeout. */
  readonly isForced: boolean;
  /** The harm is a client's wait that is far longer than all gaps together. */
  readonly clientsWaitedLonger: boolean;
};

/** A gap that is much longer than an election has another cause. */
const hasOrdinaryGap = ({ gapMs, parameters }: Failover): boolean => gapMs <= HEADROOM * getFailoverMs(parameters);

function findElectionGap(run: RaftEvidence, harmId: string): ElectionGap | undefined {
  const failovers = getFailovers(run).filter(hasOrdinaryGap);
  const longest = greatest(failovers, ({ gapMs }) => gapMs);
  if (longest === undefined) return undefined;
  const { fault, toMs, gapMs } = longest;
  const totalGapMs = getTotalGapMs(failovers);
  const isPlanned = fault.command.do === 'transfer' || fault.command.do === 'elect';
  const isForced = isPlanned || run.findFault('elect', { fromMs: toMs, toMs: toMs + gapMs }) !== undefined;
  const waitId = WAIT_HARMS.find((id) => id === harmId);
  const clientsWaitedLonger = waitId !== undefined && run.metric(waitId) >= DWARFING_FACTOR * totalGapMs;
  return { ...longest, gapCount: failovers.length, totalGapMs, isPlanned, isForced, clientsWaitedLonger };
}

export const electionGap: RaftFailure = {
  id: 'election-gap',
  isFailover: true,
  harms: AVAILABILITY_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const gap = findElectionGap(run, harmId);
    if (gap === undefined) return undefined;
    const { fault, gapCount, totalGapMs, isPlanned, clientsWaitedLonger } = gap;

    // If most leaders were lost in another way, that is the failure to name.
    if (gapCount < getEndedTenures(run).length / 2) return undefined;
    // Only a leader that stops answering keeps its clients waiting for far longer than the gaps.
    if (clientsWaitedLonger && !UNANSWERING_FAULTS.includes(fault.command.do)) return undefined;

    return {
      cause: describeElectionGap(gap),
      explanation: explainElectionGap(gap, harmId, run),
      // The trace shows which fault began a gap. That it also caused a far longer wait needs a replay without it.
      fault: clientsWaitedLonger ? fault : undefined,
      fixes: [findShorterTimersFix(gap)],
      advice: isPlanned
        ? 'Every change of leader leaves a short gap. Let clients retry with an idempotency key.'
        : 'A short gap is the normal cost of a new leader, so let clients retry under the same id. Before a planned stop, transfer the leadership.',
      expectedDelayMs: totalGapMs + getRediscoveryMs(run),
    };
  },
};

function findShorterTimersFix({ isForced, parameters }: ElectionGap): RaftFix | undefined {
  if (isForced) return undefined;
  const voteMs = getRoundTripMs(parameters) + getSlowestWriteMs(parameters);
  const recommendedMs = Math.max(USUAL_ELECTION_TIMEOUT_MS, getSafeTimeoutMs(voteMs));
  // A small gain is not worth the risk of needless elections.
  if (parameters.electionTimeoutMinMs <= HEADROOM * recommendedMs) return undefined;
  return { id: 'shorter-timers', changes: withElectionTimeout(recommendedMs, parameters), measuredBy: 'leaderlessMs' };
}

function describeElectionGap({ fault, parameters, isForced, gapCount, clientsWaitedLonger }: ElectionGap): string {
  const timeouts = `${formatMs(parameters.electionTimeoutMinMs)} to ${formatMs(getLongestTimeoutMs(parameters))}`;
  const clientTimeout = formatExactMs(parameters.clientTimeoutMs);
  const sentences = [`The cluster lost its leader because of ${fault.text}.`];
  if (isForced) sentences.push('No leader had a quorum until an election was decided.');
  else sentences.push(`Followers start an election only after ${timeouts} without a heartbeat.`);
  if (gapCount > 1) sentences.push(`That was the longest of ${gapCount} such gaps.`);
  if (clientsWaitedLonger) sentences.push(`A client tries the next server only after its timeout of ${clientTimeout}.`);
  return sentences.join(' ');
}

function explainElectionGap(gap: ElectionGap, harmId: string, run: RaftEvidence): string {
  if (gap.isPlanned) return withOutage('The election was started on purpose, and even that takes a moment.', harmId);
  const successor = getTenures(run).find(({ fromMs }) => fromMs >= gap.toMs)?.leader;
  const recovery =
    successor === undefined || successor === gap.leader
      ? 'Servers that lose touch with their leader first wait a moment, in case it comes back. Only then can they elect another.'
      : 'The system recovered as it should. The servers noticed that they had lost touch with their leader, and elected a new one.';
  if (gap.clientsWaitedLonger)
    return `${recovery} But a client tries another server only when its own timeout runs out.`;
  if (harmId === 'operationsUnknown' || WAIT_HARMS.some((id) => id === harmId))
    return `${recovery} Requests in that gap ${describeFate(harmId)}.`;
  return recovery;
}
