import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf, sumBy } from '#common/utils/math.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { type Fault, SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getMajoritySize } from '../../model/protocol/index.ts';
import {
  type ClusterPeriod,
  canReach,
  getPeriodAt,
  getQuorumLosses,
  getVoters,
  type QuorumLoss,
} from './connectivity.ts';
import { AVAILABILITY_HARMS, withOutage } from './harmGroups.ts';
import { getEndedTenures } from './leadership.ts';
import { procedures } from './procedures.ts';
import { getFailoverMs, getRediscoveryMs, getWorstMs } from './timing.ts';
import type { RaftEvidence, RaftFailure, RaftFault } from './types.ts';

/* No server can reach a majority of the voters. */

/** More faults than this are counted instead of named. */
const MAX_NAMED_FAULTS = 3;
/** A general failure must account for this share of the time without a leader. */
const MIN_LEADERLESS_SHARE = 0.25;

/** A loss that still lasts matters most, however young it is. Otherwise the longest does. */
function findWorstLoss(run: RaftEvidence): QuorumLoss | undefined {
  const longestFirst = getQuorumLosses(run);
  return longestFirst.find(({ toMs }) => toMs === run.endMs) ?? longestFirst[0];
}

/** The most of these servers that one of them reaches, itself included. */
const countCooperating = (period: ClusterPeriod, servers: readonly Address[]): number =>
  maxOf(servers.map((from) => servers.filter((to) => canReach(period, from, to)).length));

/* A new server raises the size of a majority, although the leader can't reach it. */

/** The longest loss of quorum in which an unreachable new server counted as a voter. */
function findLossWithJoiner(addition: RaftFault, run: RaftEvidence): QuorumLoss | undefined {
  const joiner = addition.addresses[0]!;
  const addedAtMs = addition.fromMs;
  const leader = run.first('configurationChanged', (change) => getEntryMs(change) >= addedAtMs)?.address;
  if (leader === undefined) return undefined;
  // A learner becomes a voter only after it has caught up.
  if (run.getParametersAt(addedAtMs).learnersFirst) return undefined;
  if (canReach(getPeriodAt(run, addedAtMs), leader, joiner)) return undefined;
  return getQuorumLosses(run).find(({ period }) => period.fromMs >= addedAtMs && getVoters(period).includes(joiner));
}

export const unreachableJoiner: RaftFailure = {
  id: 'unreachable-joiner',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    for (const fault of run.findFaults('addServer')) {
      const loss = findLossWithJoiner(fault, run);
      if (loss === undefined) continue;
      return {
        cause: `“New servers catch up first” is off. So after ${fault.text}, that server counted as a voter, although the leader couldn’t reach it. ${describeShortfall(loss.period)}`,
        explanation: withOutage(
          'A leader needs a majority of the servers. A new server counted as one of them although it couldn’t be reached, so too few could vote.',
          harmId,
        ),
        fault,
        fixes: [{ id: 'learner-first', changes: { learnersFirst: true } }],
      };
    }
    return undefined;
  },
};

/* A server that would have completed the majority is no longer a member. */

function wouldCompleteMajority(removed: Address, period: ClusterPeriod): boolean {
  const voters = getVoters(period);
  // The removal has failed, or the server was added again.
  if (voters.includes(removed)) return false;
  const reachableCount = voters.filter((voter) => canReach(period, removed, voter)).length;
  // As a member, it would add its own vote, but also raise the number of voters.
  return reachableCount + 1 >= getMajoritySize(voters.length + 1);
}

export const shrunkenReplicaSet: RaftFailure = {
  id: 'shrunken-replica-set',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const loss = findWorstLoss(run);
    if (loss === undefined) return undefined;
    const lastPeriod = getPeriodAt(run, loss.toMs - 1);
    const earlierRemovals = run.findFaults('removeServer', { toMs: loss.fromMs });
    const removal = earlierRemovals.find(({ addresses }) => wouldCompleteMajority(addresses[0]!, lastPeriod));
    if (removal === undefined) return undefined;
    return {
      cause: describeRemoval(removal, lastPeriod, run),
      explanation: withOutage(
        'A leader needs a majority of the servers. One that could have made up that majority had been removed, so it no longer had a vote.',
        harmId,
      ),
      advice:
        'Never let the membership fall below three: keep a failed server as a member until its replacement is there. In Service Fabric, set TargetReplicaSetSize to 5 and MinReplicaSetSize to 3.',
      overAtMs: loss.toMs,
    };
  },
};

function describeRemoval(removal: RaftFault, period: ClusterPeriod, run: RaftEvidence): string {
  return [
    `After ${removal.text}, the cluster had only ${formatCounted(getVoters(period).length, 'member')}.`,
    describeShortfall(period),
    `${run.capitalisedName(removal.addresses[0]!)} was up, but a removed server doesn’t count.`,
  ].join(' ');
}

/* Faults have taken the majority away. */

type QuorumOutage = QuorumLoss & {
  readonly isOngoing: boolean;
  /** The failed voters that got a replacement, but were never removed. */
  readonly replacedVoters: readonly Address[];
  /** The faults that were active when the quorum was lost. */
  readonly initialFaults: readonly Fault[];
  /** The faults that joined them before the outage's longest period, whose servers the cause counts. */
  readonly laterFaults: readonly Fault[];
};

const getQuorumlessMs = (run: RaftEvidence): number => sumBy(getQuorumLosses(run), ({ durationMs }) => durationMs);

function explainsLeaderlessTime(run: RaftEvidence): boolean {
  const quorumlessMs = getQuorumlessMs(run);
  const leaderlessMs = quorumlessMs + sumBy(getEndedTenures(run), ({ gapMs }) => gapMs);
  return quorumlessMs >= MIN_LEADERLESS_SHARE * leaderlessMs;
}

/** Whether a voter had already failed when another one was added, and is still failed in this period. */
function wasReplaced(voter: Address, period: ClusterPeriod, run: RaftEvidence): boolean {
  const otherVoters = getVoters(period).filter((other) => other !== voter);
  const additions = run
    .findFaults('addServer', { toMs: period.fromMs })
    .filter(({ addresses }) => otherVoters.includes(addresses[0]!));
  const lastingFaults = run
    .findFaults(['crash', 'pause', 'partition', 'hangDisk'], { target: voter })
    .filter(({ toMs }) => toMs > period.fromMs);
  return additions.some((addition) => lastingFaults.some((fault) => fault.fromMs <= addition.fromMs));
}

function findReplacedVoters(period: ClusterPeriod, run: RaftEvidence): readonly Address[] {
  const voters = getVoters(period);
  const replaced = voters.filter((voter) => wasReplaced(voter, period, run));
  const others = voters.filter((voter) => !replaced.includes(voter));
  const wouldRemovalHelp = countCooperating(period, others) >= getMajoritySize(others.length);
  return wouldRemovalHelp ? replaced : [];
}

const SERVER_FAULTS = [...SILENCING_FAULTS, 'hangDisk'] as const;
const SERVER_AND_MEMBERSHIP_FAULTS = [...SERVER_FAULTS, 'addServer', 'removeServer'] as const;

function findQuorumOutage(run: RaftEvidence): QuorumOutage | undefined {
  const loss = findWorstLoss(run);
  if (loss === undefined) return undefined;
  const replacedVoters = findReplacedVoters(loss.period, run);
  // Adding a replacement is not to blame. The mistake is the missing removal, which has a sentence of its own.
  const kinds = replacedVoters.length > 0 ? SERVER_FAULTS : SERVER_AND_MEMBERSHIP_FAULTS;
  const faults = run.findFaults(kinds, { target: 'server' });
  const getActiveFaults = (atMs: number) => faults.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
  return {
    ...loss,
    isOngoing: loss.toMs === run.endMs,
    replacedVoters,
    initialFaults: getActiveFaults(loss.fromMs),
    laterFaults: getActiveFaults(loss.period.fromMs).filter(({ fromMs }) => fromMs > loss.fromMs),
  };
}

export const noQuorum: RaftFailure = {
  id: 'no-quorum',
  harms: AVAILABILITY_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const outage = findQuorumOutage(run);
    if (outage === undefined) return undefined;
    if (!outage.isOngoing && !explainsLeaderlessTime(run)) return undefined;
    const losses = getQuorumLosses(run);
    // An election follows each loss of the quorum or of a leader.
    const electionsMs = (losses.length + getEndedTenures(run).length) * getWorstMs(run, getFailoverMs);
    // No `fault` is returned: where several share the harm, a replay without one of them would discard the detection.
    return {
      cause: describeQuorumOutage(outage, run),
      explanation: withOutage(explainShortfall(outage.period), harmId),
      advice: getQuorumAdvice(outage),
      overAtMs: maxOf(losses.map(({ toMs }) => toMs)),
      expectedDelayMs: getQuorumlessMs(run) + electionsMs + getRediscoveryMs(run),
    };
  },
};

function describeQuorumOutage(outage: QuorumOutage, run: RaftEvidence): string {
  const { initialFaults, laterFaults, replacedVoters, period, isOngoing, durationMs } = outage;
  const sentences: string[] = [];
  if (initialFaults.length > 0) {
    sentences.push(`The quorum was lost after ${formatFaults(initialFaults)}.`);
    if (laterFaults.length > 0) sentences.push(`Then came ${formatFaults(laterFaults)}.`);
  }
  if (replacedVoters.length > 0) sentences.push(describeReplaced(replacedVoters, run));
  sentences.push(describeShortfall(period));
  sentences.push(isOngoing ? 'The quorum is not back yet.' : `There was no quorum for ${formatMs(durationMs)}.`);
  return sentences.join(' ');
}

function formatFaults(faults: readonly Fault[]): string {
  const texts = faults.toSorted((a, b) => a.fromMs - b.fromMs).map(({ text }) => text);
  return texts.length > MAX_NAMED_FAULTS ? `${texts.length} faults, the last being ${texts.at(-1)}` : formatList(texts);
}

function describeReplaced(replaced: readonly Address[], run: RaftEvidence): string {
  const servers = capitalize(formatProcesses(replaced, run.name));
  if (replaced.length === 1) return `${servers} was replaced, but never removed, so it still counts as a voter.`;
  return `${servers} were replaced, but never removed, so they still count as voters.`;
}

function describeShortfall(period: ClusterPeriod): string {
  const voters = getVoters(period);
  const reached = countCooperating(period, voters);
  const majority = getMajoritySize(voters.length);
  if (reached === 0) return voters.length === 1 ? 'The only server was unavailable.' : 'No server was available.';
  if (reached >= majority) return 'During a membership change, both the old and the new voters need a majority.';
  return `A majority takes ${majority} of the ${voters.length} servers, but no more than ${reached} could work together.`;
}

function explainShortfall(period: ClusterPeriod): string {
  const voters = getVoters(period);
  const reached = countCooperating(period, voters);
  const majority = getMajoritySize(voters.length);
  if (voters.length === 1) return 'There was only one server, so no other could take over from it.';
  if (reached >= majority)
    return 'While servers are added or removed, a leader needs a majority of both the old and the new group. Nobody had both.';
  const left =
    ['None of them was working', 'None had another to work with'][reached] ?? `Only ${reached} could work together`;
  return `A leader needs a majority, which is ${majority} of the ${voters.length} servers. ${left}, so nobody could lead.`;
}

function getQuorumAdvice({ replacedVoters, period, initialFaults }: QuorumOutage): string {
  if (replacedVoters.length > 0)
    return 'Remove each crashed member before you add its replacement. A membership change needs a quorum too, so first bring a failed server back.';
  const voterCount = getVoters(period).length;
  const sentences = [
    'Bring a majority back, because the servers would rather stop than risk losing data.',
    getSizeAdvice(voterCount),
  ];
  const stoppedCount = initialFaults.filter(({ command }) => command.do === 'crash').length;
  if (voterCount >= 3 && stoppedCount > 1) sentences.push(`${procedures['one-at-a-time'].name}.`);
  return sentences.join(' ');
}

function getSizeAdvice(voters: number): string {
  if (voters < 3) return 'Fewer than three servers survive no failure: run three or five, across three zones.';
  if (voters < 5)
    return `With ${voters} servers, a second failure stops everything, whereas five survive two failures. Spread them across three zones.`;
  return 'Spread three or five across three zones, so that one outage can’t take a majority.';
}
