import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { HEADROOM, roundDown, roundUp } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { power } from '#engine/simulation/kernel/mathematics.ts';
import type { Params } from '../../model/parameters.ts';
import type { RaftTraceEntry } from '../../model/types.ts';
import { canReach, getPeriodAt, getVoters } from './connectivity.ts';
import { AVAILABILITY_HARMS, describeFate, WAIT_HARMS, withOutage } from './harmGroups.ts';
import { getEndedTenures, getLeaderAt, getSetbackTimes, outnumbersFaults } from './leadership.ts';
import {
  FAST_DISK_MS,
  getElectionMs,
  getLongestTimeoutMs,
  getRoundTripMs,
  getSafeTimeoutMs,
  getSlowestWriteMs,
  MAX_ELECTION_TIMEOUT_MS,
  TIMEOUT_FACTOR,
  USUAL_HEARTBEAT_MS,
  withElectionTimeout,
} from './timing.ts';
import type { RaftEvidence, RaftFailure, RaftFault, RaftFix } from './types.ts';

/* Elections that depose a healthy leader, or that nobody wins. */

/** Fixes that make the election timeout span ten round trips and ten heartbeats, as far as usual values do. */
function getTimerFixes(parameters: Params, roundTripMs: number): readonly (RaftFix | false)[] {
  const { electionTimeoutMinMs, heartbeatIntervalMs } = parameters;
  const safeMs = Math.min(MAX_ELECTION_TIMEOUT_MS, getSafeTimeoutMs(roundTripMs));
  const heartbeatMs = roundDown(electionTimeoutMinMs / TIMEOUT_FACTOR);
  if (electionTimeoutMinMs >= safeMs && USUAL_HEARTBEAT_MS <= heartbeatMs && heartbeatMs < heartbeatIntervalMs)
    return [{ id: 'faster-heartbeats', changes: { heartbeatIntervalMs: heartbeatMs } }];
  const forHeartbeatsMs = roundUp(TIMEOUT_FACTOR * Math.min(heartbeatIntervalMs, USUAL_HEARTBEAT_MS));
  const timeoutMs = Math.max(safeMs, forHeartbeatsMs);
  return [
    timeoutMs > electionTimeoutMinMs && {
      id: 'longer-election-timeout',
      changes: withElectionTimeout(timeoutMs, parameters),
    },
  ];
}

/** The round trip between servers at one moment, and the slow link that adds to it. */
function getNetworkAt(run: RaftEvidence, atMs: number) {
  const parameters = run.getParametersAt(atMs);
  const [fault] = run
    .findFaults('slowLink', { fromMs: atMs - getLongestTimeoutMs(parameters), toMs: atMs })
    .filter(({ addresses }) => addresses.filter((address) => address.startsWith('server')).length > 1)
    .toSorted((a, b) => b.command.byMs - a.command.byMs);
  const extraMs = fault === undefined ? 0 : fault.command.byMs * (fault.command.bothWays === false ? 1 : 2);
  return { parameters, fault, roundTripMs: getRoundTripMs(parameters) + extraMs };
}

function getNetworkAdvice(slowLink: RaftFault | undefined, canTimersFit: boolean): string | undefined {
  if (slowLink?.hasEnded) return 'The link has recovered. Find out what slowed it down.';
  if (slowLink !== undefined)
    return 'Repair the link. Until then, a leader with better links serves the clients faster.';
  return canTimersFit
    ? undefined
    : 'No usual election timeout is long enough for this network. Move the servers closer together.';
}

export const electionStorm: RaftFailure = {
  id: 'election-storm',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const tight = getSetbackTimes(run)
      .map((atMs) => getNetworkAt(run, atMs))
      .filter(({ parameters, roundTripMs }) => {
        const voteMs = roundTripMs + getSlowestWriteMs(parameters);
        const silenceMs = parameters.heartbeatIntervalMs + voteMs;
        return Math.max(HEADROOM * voteMs, silenceMs) > parameters.electionTimeoutMinMs;
      })
      .toSorted((a, b) => b.roundTripMs - a.roundTripMs);
    if (!outnumbersFaults(run, tight.length)) return undefined;
    const { parameters, roundTripMs, fault } = tight[0]!;
    const fixes = getTimerFixes(parameters, roundTripMs);
    const writeMs = getSlowestWriteMs(parameters);
    const disk = writeMs > FAST_DISK_MS ? `, a disk write up to ${formatMs(writeMs)}` : '';
    return {
      cause: `${fault ? `Because of ${fault.text}, a` : 'A'} round trip takes up to ${formatMs(roundTripMs)}${disk}, and heartbeats are ${formatExactMs(parameters.heartbeatIntervalMs)} apart. The shortest election timeout is only ${formatExactMs(parameters.electionTimeoutMinMs)}, so servers give up on leaders and elections too early.`,
      explanation: withOutage(
        `A server calls an election after as little as ${formatExactMs(parameters.electionTimeoutMinMs)} without a leader’s message. Messages came too slowly for that, so servers gave up too early.`,
        harmId,
      ),
      fault: tight.every((other) => other.fault === fault) ? fault : undefined,
      fixes,
      advice: getNetworkAdvice(fault, fixes.some(Boolean) && getSafeTimeoutMs(roundTripMs) <= MAX_ELECTION_TIMEOUT_MS),
    };
  },
};

/** Below this, a setback on a lossy network probably has another cause. */
const MIN_SILENCE_PROBABILITY = 0.001;

/** How likely it is that each heartbeat of one election timeout, or its answer, gets lost. */
const getSilenceProbability = ({ messageLossProbability, electionTimeoutMinMs, heartbeatIntervalMs }: Params): number =>
  power(1 - power(1 - messageLossProbability, 2), Math.ceil(electionTimeoutMinMs / heartbeatIntervalMs));

export const packetLossElections: RaftFailure = {
  id: 'packet-loss-elections',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const lossy = getSetbackTimes(run).filter(
      (atMs) => getSilenceProbability(run.getParametersAt(atMs)) >= MIN_SILENCE_PROBABILITY,
    );
    // One repeated election is normal, with or without loss.
    const hasDeposed = getEndedTenures(run).some(({ toMs }) => lossy.includes(toMs));
    if (!outnumbersFaults(run, lossy.length) || (!hasDeposed && lossy.length < run.parameters.servers))
      return undefined;
    const parameters = run.getParametersAt(lossy[0]!);
    const { messageLossProbability, electionTimeoutMinMs, heartbeatIntervalMs } = parameters;
    return {
      cause: `${formatShare(messageLossProbability)} of the messages get lost, including heartbeats and votes. Heartbeats are ${formatExactMs(heartbeatIntervalMs)} apart, and servers give up on each other after ${formatExactMs(electionTimeoutMinMs)} of silence or more.`,
      explanation: ['operationsUnknown', ...WAIT_HARMS].includes(harmId)
        ? `Requests and answers got lost on the way. So did the servers’ messages to each other, which made them call needless elections. For both reasons, requests ${describeFate(harmId)}.`
        : withOutage(
            'A server that misses too many of the leader’s messages takes it for dead, and calls an election. The votes can get lost too.',
            harmId,
          ),
      fixes: [...getTimerFixes(parameters, getRoundTripMs(parameters)), !parameters.preVote && PRE_VOTE],
      advice: 'Repair the network. Waiting longer before an election bridges a few lost messages, but not this many.',
    };
  },
};

export const splitVote: RaftFailure = {
  id: 'split-vote',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const parameters = getSetbackTimes(run)
      .map((atMs) => run.getParametersAt(atMs))
      .find((period) => getSpreadMs(period) < getElectionMs(period) / 2);
    const failedTerms = run.metric('termsWithoutLeader');
    if (parameters === undefined || failedTerms === 0) return undefined;
    const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, randomisesTimeout } = parameters;
    const setting = randomisesTimeout
      ? `The shortest election timeout is ${formatMs(minMs)}, and the longest ${formatMs(maxMs)}`
      : `“Random election timeouts” is off, and every server waits ${formatMs(minMs)}`;
    return {
      cause: `${setting}. So several servers ask for votes at the same time, and each votes for itself. ${formatCounted(failedTerms, 'term')} had no winner.`,
      explanation: withOutage(
        'A leader needs the votes of a majority. Several servers called an election at the same time and each voted for itself, so nobody won.',
        harmId,
      ),
      fixes: [
        {
          id: 'random-timeouts',
          changes: { randomisesTimeout: true, electionTimeoutMaxMs: Math.max(maxMs, 2 * minMs) },
        },
      ],
    };
  },
};

const getSpreadMs = (parameters: Params): number =>
  parameters.randomisesTimeout ? getLongestTimeoutMs(parameters) - parameters.electionTimeoutMinMs : 0;

/** With pre-vote and stickiness, only CheckQuorum removes a leader that some followers still hear. */
const PRE_VOTE: RaftFix = { id: 'pre-vote', changes: { preVote: true, leaderStickiness: true, checkQuorum: true } };

export const disruptiveServer: RaftFailure = {
  id: 'disruptive-server',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const campaigns = run.all('electionStarted').flatMap((election) => {
      const fault = findIsolation(run, election);
      return fault === undefined ? [] : { election, fault };
    });
    const [first] = campaigns.toSorted((a, b) => run.faults.indexOf(a.fault) - run.faults.indexOf(b.fault));
    if (first === undefined) return undefined;
    const { election, fault } = first;
    const deposed = getEndedTenures(run).find(({ toMs, endedBy }) => !endedBy && toMs >= getEntryMs(election));
    const isViolation = run.violates('leaderUndisturbed');
    // Until its term reaches the leader, the server's elections are needless, but cost the cluster no time.
    const isHarmful = deposed !== undefined || harmId === 'elections' || (isViolation && harmId === 'leaderChanges');
    if (!isHarmful) return undefined;
    const effect = deposed
      ? `A higher term then deposed ${run.name(deposed.leader)}, a healthy leader.`
      : 'A higher term deposes any leader that hears of it.';
    return {
      cause: `After ${fault.text}, ${run.name(election.address)} missed the leader’s heartbeats. “Pre-vote” is off, so it started term ${election.data.term} ${timeLink(election)}. ${effect}`,
      explanation: withOutage(
        `${run.capitalisedName(election.address)} stopped hearing from the leader, and called an election. The leader was fine, but it must step down once it hears of a newer election.`,
        harmId,
      ),
      // The violation is proof enough, and another fault may change the leader anyway.
      fault: !isViolation && campaigns.every((campaign) => campaign.fault === fault) ? fault : undefined,
      fixes: [PRE_VOTE],
      advice: isViolation
        ? 'Keep pre-vote and CheckQuorum on. They protect a healthy leader, but not one that fails.'
        : undefined,
    };
  },
};

/** The fault that kept a working leader's heartbeats from a server, if that server then started a term without asking. */
function findIsolation(run: RaftEvidence, election: RaftTraceEntry<'electionStarted'>): RaftFault | undefined {
  const { address, data } = election;
  const atMs = getEntryMs(election);
  const leader = getLeaderAt(run, atMs);
  const parameters = run.getParametersAt(atMs);
  if (data.isTransfer || parameters.preVote || leader === undefined || leader === address) return undefined;
  if (!getVoters(getPeriodAt(run, atMs)).includes(address))
    return run.findFault('removeServer', { target: address, toMs: atMs });
  const silence = { fromMs: atMs - parameters.electionTimeoutMinMs, toMs: atMs };
  return run
    .findFaults(['partition', 'cut', 'pause'], silence)
    .find(
      ({ addresses, fromMs, command }) =>
        addresses.includes(address) &&
        (command.do !== 'cut' || addresses.includes(leader)) &&
        !canReach(getPeriodAt(run, Math.max(fromMs, silence.fromMs)), leader, address),
    );
}
