import { formatProcedure } from '../../../../failures/advice.ts';
import { type Fault, SILENCING_FAULTS } from '../../../../failures/faults.ts';
import { DWARFING_FACTOR, HEADROOM } from '../../../../failures/formulas.ts';
import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { formatCounted } from '../../../../format/format.ts';
import { formatTimes } from '../../../../format/inWords.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { formatProcesses } from '../../../../narration/wording.ts';
import { findBlockingRule } from '../../../../simulation/kernel/network.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { maxOf, sumBy } from '../../../../utils/math.ts';
import { capitalize, formatList } from '../../../../utils/text.ts';
import { getMajoritySize } from '../../model/protocol/index.ts';
import { type ClusterPeriod, canReach, getPeriodAt, getQuorumLosses, getVoters } from './connectivity.ts';
import { AVAILABILITY_HARMS, WAIT_HARMS } from './harmGroups.ts';
import { getEndedTenures } from './leadership.ts';
import { procedures } from './procedures.ts';
import {
  getFailoverMs,
  getLongestTimeoutMs,
  getRoundTripMs,
  getSafeTimeoutMs,
  getSlowestWriteMs,
  getWorstMs,
  USUAL_ELECTION_TIMEOUT_MS,
  withElectionTimeout,
} from './timing.ts';
import type { RaftEvidence, RaftFailure } from './types.ts';

/* A leader or a majority is really gone. */

/** More faults than this are counted instead of named. */
const MAX_NAMED_FAULTS = 3;
/** After these, a leader neither commits a request nor redirects it. */
const UNANSWERING_FAULTS: readonly string[] = [...SILENCING_FAULTS, 'hangDisk'];
/** A general failure must account for this share of the time without a leader. */
const MIN_LEADERLESS_SHARE = 0.25;

export const unreachableJoiner: RaftFailure = {
  id: 'unreachable-joiner',
  harms: AVAILABILITY_HARMS,
  detect(run) {
    for (const fault of run.findFaults('addServer')) {
      const joiner = fault.addresses[0]!;
      const leader = run.first('configurationChanged', (change) => getEntryMs(change) >= fault.fromMs)?.address;
      if (leader === undefined || run.getParametersAt(fault.fromMs).learnersFirst) continue;
      if (canReach(getPeriodAt(run, fault.fromMs), leader, joiner)) continue;
      const loss = getQuorumLosses(run).find(
        ({ period }) => period.fromMs >= fault.fromMs && getVoters(period).includes(joiner),
      );
      if (loss === undefined) continue;
      return {
        cause: `“New servers catch up first” is off. So after ${fault.text}, that server counted as a voter, although the leader couldn’t reach it. ${describeShortfall(loss.period)}`,
        fault,
        fixes: [{ id: 'learner-first', changes: { learnersFirst: true } }],
      };
    }
    return undefined;
  },
};

export const shrunkenReplicaSet: RaftFailure = {
  id: 'shrunken-replica-set',
  harms: AVAILABILITY_HARMS,
  detect(run) {
    const loss = getQuorumLosses(run).at(-1);
    if (loss === undefined) return undefined;
    const period = getPeriodAt(run, loss.toMs - 1);
    const voters = getVoters(period);
    const fault = run.findFaults('removeServer', { toMs: loss.fromMs }).find(({ addresses: [removed] }) => {
      const reached = voters.filter((voter) => canReach(period, removed!, voter)).length;
      return !voters.includes(removed!) && reached + 1 >= getMajoritySize(voters.length + 1);
    });
    if (fault === undefined) return undefined;
    return {
      cause: `After ${fault.text}, the cluster had only ${formatCounted(voters.length, 'member')}. ${describeShortfall(period)} ${run.capitalisedName(fault.addresses[0]!)} was up, but a removed server doesn’t count.`,
      advice:
        'Never let the membership fall below three: keep a failed server as a member until its replacement is there. In Service Fabric, set TargetReplicaSetSize to 5 and MinReplicaSetSize to 3.',
      overAtMs: loss.toMs,
    };
  },
};

/** The most of these servers that one of them reaches, itself included. */
const countCooperating = (period: ClusterPeriod, servers: readonly Address[]): number =>
  maxOf(servers.map((from) => servers.filter((to) => canReach(period, from, to)).length));

function describeShortfall(period: ClusterPeriod): string {
  const voters = getVoters(period);
  const reached = countCooperating(period, voters);
  const majority = getMajoritySize(voters.length);
  if (reached === 0) return voters.length === 1 ? 'The only server was unavailable.' : 'No server was available.';
  if (reached >= majority) return 'During a membership change, both the old and the new voters need a majority.';
  return `A majority takes ${majority} of the ${voters.length} servers, but no more than ${reached} could work together.`;
}

export const pauseElections: RaftFailure = {
  id: 'pause-elections',
  harms: AVAILABILITY_HARMS,
  detect(run) {
    const ended = getEndedTenures(run);
    const paused = ended.filter(
      ({ leader, endedBy }) =>
        endedBy?.command.do === 'pause' && endedBy.hasEnded && endedBy.addresses.includes(leader),
    );
    // One pause is an ordinary failover.
    if (paused.length < 2 || 2 * paused.length <= ended.length || run.metric('leaderChanges') < 2) return undefined;
    const longestMs = maxOf(paused.map(({ endedBy }) => endedBy!.durationMs));
    const { electionTimeoutMinMs } = run.getParametersAt(paused[0]!.toMs);
    return {
      cause: `The leader was paused ${formatTimes(paused.length)}, for up to ${formatMs(longestMs)}. A paused leader sends no heartbeats, and the shortest election timeout is ${formatExactMs(electionTimeoutMinMs)}.`,
      advice: formatProcedure(procedures['find-pauses']),
      expectedDelayMs: sumBy(paused, ({ gapMs }) => gapMs) + getRediscoveryMs(run),
    };
  },
};

export const deafLeader: RaftFailure = {
  id: 'deaf-leader',
  harms: AVAILABILITY_HARMS,
  detect(run) {
    for (const { leader, toMs, gapMs, endedBy: fault } of getEndedTenures(run)) {
      const parameters = run.getParametersAt(toMs);
      if (fault === undefined || parameters.checkQuorum || gapMs <= getFailoverMs(parameters)) continue;
      const laterMs = toMs + getFailoverMs(parameters);
      const period = getPeriodAt(run, laterMs);
      const hasSteppedDown = run.first(
        'steppedDown',
        (entry) => entry.address === leader && getEntryMs(entry) >= toMs && getEntryMs(entry) <= laterMs,
      );
      const isHeard = getVoters(period).some(
        (voter) => voter !== leader && !period.unavailable.has(voter) && !findBlockingRule(period.rules, leader, voter),
      );
      if (hasSteppedDown || !isHeard || period.unavailable.has(leader)) continue;
      return {
        cause: `After ${fault.text}, ${run.name(leader)} heard from no majority, and could commit nothing. “Check quorum” is off, so it stayed leader, and its heartbeats kept the others from electing a new one.`,
        fixes: [{ id: 'check-quorum', changes: { checkQuorum: true } }],
      };
    }
    return undefined;
  },
};

/** The time without a leader, not counting the first election. */
const getLeaderlessMs = (run: RaftEvidence): number =>
  sumBy(getEndedTenures(run), ({ gapMs }) => gapMs) + sumBy(getQuorumLosses(run), ({ durationMs }) => durationMs);

/** A client can spend one timeout on each server that doesn't answer. */
const getRediscoveryMs = (run: RaftEvidence): number =>
  getWorstMs(run, ({ clientTimeoutMs, servers }) => clientTimeoutMs * Math.ceil(servers / 2));

/*
 * For a gap, the next two entries return no `fault`. They measure which faults began the gap, and the removal test would discard
 * them whenever several faults share the harm.
 */

export const noQuorum: RaftFailure = {
  id: 'no-quorum',
  harms: AVAILABILITY_HARMS,
  isGeneral: true,
  detect(run) {
    const losses = getQuorumLosses(run);
    const totalMs = sumBy(losses, ({ durationMs }) => durationMs);
    // A loss that still lasts matters most, however young it is.
    const lasting = losses.find(({ toMs }) => toMs === run.endMs);
    const loss = lasting ?? losses[0];
    if (loss === undefined || (!lasting && totalMs < MIN_LEADERLESS_SHARE * getLeaderlessMs(run))) return undefined;
    const { period, durationMs } = loss;
    const replaced = findReplacedVoters(run, period);
    const kinds = replaced.length > 0 ? ([] as const) : (['addServer', 'removeServer'] as const);
    const findFaultsAt = (atMs: number) =>
      run
        .findFaults([...SILENCING_FAULTS, 'hangDisk', ...kinds], { target: 'server', toMs: atMs })
        .filter(({ toMs }) => toMs > atMs);
    const causes = findFaultsAt(loss.fromMs);
    // The shortfall is that of the loss's longest period, which may begin after further faults.
    const later = findFaultsAt(period.fromMs).filter(({ fromMs }) => fromMs > loss.fromMs);
    const length = lasting ? 'The quorum is not back yet.' : `There was no quorum for ${formatMs(durationMs)}.`;
    const sentences = [
      causes.length > 0 && `The quorum was lost after ${formatFaults(causes)}.`,
      causes.length > 0 && later.length > 0 && `Then came ${formatFaults(later)}.`,
      replaced.length > 0 && describeReplaced(run, replaced),
      describeShortfall(period),
      length,
    ];
    return {
      cause: sentences.filter(Boolean).join(' '),
      advice:
        replaced.length > 0
          ? 'Remove each crashed member before you add its replacement. A membership change needs a quorum too, so first bring a failed server back.'
          : `Raft stops rather than risk losing data, and continues once a majority is back. ${getSizeAdvice(getVoters(period).length)}`,
      overAtMs: maxOf(losses.map(({ toMs }) => toMs)),
      expectedDelayMs:
        totalMs +
        (losses.length + getEndedTenures(run).length) * getWorstMs(run, getFailoverMs) +
        getRediscoveryMs(run),
    };
  },
};

function formatFaults(faults: readonly Fault[]): string {
  const texts = faults.toSorted((a, b) => a.fromMs - b.fromMs).map(({ text }) => text);
  return texts.length > MAX_NAMED_FAULTS ? `${texts.length} faults, the last being ${texts.at(-1)}` : formatList(texts);
}

/** The voters that were already lost when another server was added, if the others would have a majority without them. */
function findReplacedVoters(run: RaftEvidence, period: ClusterPeriod): readonly Address[] {
  const voters = getVoters(period);
  const additions = run
    .findFaults('addServer', { toMs: period.fromMs })
    .filter(({ addresses }) => voters.includes(addresses[0]!));
  const isReplaced = (voter: Address) =>
    additions.some(({ fromMs, addresses }) => {
      const faults = run.findFaults(['crash', 'pause', 'partition', 'hangDisk'], { target: voter, toMs: fromMs });
      return !addresses.includes(voter) && faults.some(({ toMs }) => toMs > period.fromMs);
    });
  const replaced = voters.filter(isReplaced);
  const others = voters.filter((voter) => !replaced.includes(voter));
  return countCooperating(period, others) >= getMajoritySize(others.length) ? replaced : [];
}

function describeReplaced(run: RaftEvidence, replaced: readonly Address[]): string {
  const [were, count] =
    replaced.length === 1 ? ['was', 'it still counts as a voter'] : ['were', 'they still count as voters'];
  return `${capitalize(formatProcesses(replaced, run.name))} ${were} replaced, but never removed, so ${count}.`;
}

function getSizeAdvice(voters: number): string {
  if (voters < 3) return 'Fewer than three servers survive no failure: run three or five, across three zones.';
  if (voters < 5)
    return `With ${voters} servers, a second failure stops the cluster. Run three or five across three zones: five survive two failures.`;
  return 'More servers are rarely the answer: run three or five across three zones, so that one outage can’t take a majority.';
}

export const electionGap: RaftFailure = {
  id: 'election-gap',
  harms: AVAILABILITY_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const ended = getEndedTenures(run);
    const failovers = ended
      .filter(({ endedBy, gapMs, toMs }) => endedBy && gapMs <= HEADROOM * getFailoverMs(run.getParametersAt(toMs)))
      .toSorted((a, b) => b.gapMs - a.gapMs);
    const totalMs = sumBy(failovers, ({ gapMs }) => gapMs);
    if (failovers[0] === undefined || 2 * failovers.length < ended.length) return undefined;
    const { toMs, gapMs } = failovers[0];
    const fault = failovers[0].endedBy!;
    const parameters = run.getParametersAt(toMs);
    const { electionTimeoutMinMs: minMs } = parameters;
    // Only a leader that stops answering keeps its clients waiting for far longer than the gaps.
    const waitId = WAIT_HARMS.find((id) => id === harmId);
    const isLongWait = waitId !== undefined && run.metric(waitId) >= DWARFING_FACTOR * totalMs;
    if (isLongWait && !UNANSWERING_FAULTS.includes(fault.command.do)) return undefined;
    const clients = isLongWait
      ? ` A client tries the next server only after its timeout of ${formatExactMs(parameters.clientTimeoutMs)}.`
      : '';
    const isPlanned = fault.command.do === 'transfer' || fault.command.do === 'elect';
    const usualMs = Math.max(
      USUAL_ELECTION_TIMEOUT_MS,
      getSafeTimeoutMs(getRoundTripMs(parameters) + getSlowestWriteMs(parameters)),
    );
    const isForced = isPlanned || run.findFault('elect', { fromMs: toMs, toMs: toMs + gapMs }) !== undefined;
    const mechanism = isForced
      ? 'No leader had a quorum until an election was decided.'
      : `Followers start an election only after ${formatMs(minMs)} to ${formatMs(getLongestTimeoutMs(parameters))} without a heartbeat.`;
    const others = failovers.length > 1 ? ` That was the longest of ${failovers.length} such gaps.` : '';
    return {
      cause: `The cluster lost its leader because of ${fault.text}. ${mechanism}${others}${clients}`,
      fault: isLongWait ? fault : undefined,
      fixes: [
        !isForced &&
          minMs > HEADROOM * usualMs && { id: 'shorter-timers', changes: withElectionTimeout(usualMs, parameters) },
      ],
      advice: isPlanned
        ? 'Every change of leader leaves a short gap. Let clients retry with an idempotency key.'
        : `This gap is how Raft recovers. ${procedures['transfer-leadership'].name}.`,
      expectedDelayMs: totalMs + getRediscoveryMs(run),
    };
  },
};
