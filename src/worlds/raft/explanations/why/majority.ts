import { capitalize, uncapitalize } from '#common/utils/text.ts';
import { type FaultEntry, findFaults, findProcessFault } from '#engine/narration/activeFaults.ts';
import { describeImpediments, explainTotalLoss, joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { PartialReason } from '#engine/narration/why.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { getMajoritySize } from '../../model/protocol/quorum.ts';
import type { RaftHistory, ReplicatedQueue } from '../../model/types.ts';
import { isServer } from './clusterHistory.ts';
import { explainBlockedCommit } from './disks.ts';
import {
  describeUnknownRemoval,
  findUnknownRemoval,
  getMembers,
  getOtherMembers,
  getReachableMembers,
  hasMajority,
} from './membership.ts';
import { describeQuorumLoss, findQuorumLoss } from './quorumLoss.ts';

/** Why no server reaches a majority; undefined if one does. `isOver` selects the past tense. */
export function explainNoMajority(
  run: RaftHistory,
  untilId: number,
  isOver = false,
): PartialReason<ReplicatedQueue> | undefined {
  const servers = run.recorded.end.addresses().filter(isServer);
  const running = servers.filter((server) => findProcessFault(server, run, untilId) === undefined);
  const removed = running.filter((server) => findUnknownRemoval(server, run, untilId));
  const voters = running.filter(
    (server) => !removed.includes(server) && getMembers(server, run, untilId).includes(server),
  );
  if (voters.some((server) => hasMajority(server, run, untilId))) return undefined;
  const countReachable = (server: Address) => getReachableMembers(server, run, untilId).length;
  const [best] = voters.toSorted((a, b) => countReachable(b) - countReachable(a));
  const removal = removed[0] && findUnknownRemoval(removed[0], run, untilId);
  const members = removal ? removal.data.voters : getMembers(best ?? servers[0]!, run, untilId);
  const faults = getFaultsAmong(members, run, untilId);
  const nobody = running.length === 0 ? 'No server' : 'No member of the cluster';
  const membership = removal
    ? describeUnknownRemoval(removed[0]!, removal, run)
    : best === undefined
      ? undefined
      : explainRaisedMajority(best, run, untilId);
  const inOrder = describeInOrder(faults, run, untilId, isOver);
  if (inOrder !== undefined) return { sentences: [joinSentences(membership, ...inOrder)] };
  const effect =
    best === undefined && !removal
      ? `${nobody} ${isOver ? 'was' : 'is'} up.`
      : `No server ${isOver ? 'could' : 'can'} reach a majority.`;
  return { sentences: [joinSentences(membership, describeFaults(faults, run, isOver)), cite(effect)] };
}

/**
 * The fault that lost the quorum, then the others. Undefined if all came at once, or if that fault has been repaired, so
 * that only the others are to blame now.
 */
function describeInOrder(
  faults: readonly FaultEntry[],
  run: RaftHistory,
  untilId: number,
  isOver: boolean,
): PartialReason['sentences'] | undefined {
  const lossId = findQuorumLoss(run, untilId)?.id;
  const loss = faults.find(({ id }) => id === lossId);
  if (loss === undefined || faults.every(({ atMicros }) => atMicros === loss.atMicros)) return undefined;
  const earlier = faults.filter(({ id }) => id < loss.id);
  const later = faults.filter(({ id }) => id > loss.id);
  const describe = (when: string, some: readonly FaultEntry[], isPast: boolean) => {
    const sentence = describeFaults(some, run, isPast);
    return sentence && { ...sentence, text: `${when}, ${uncapitalize(sentence.text)}` };
  };
  const start = run.isPlayground
    ? [describeFaults(earlier, run, true), describeQuorumLoss(loss, run)]
    : [describeQuorumLoss(loss, run), describe('Before that', earlier, true)];
  return [...start, describe('Later', later, isOver)];
}

/** Crashes and pauses first, then partitions and cut links. */
function getFaultsAmong(members: readonly Address[], run: RaftHistory, untilId: number): readonly FaultEntry[] {
  const outages = members.flatMap((member) => findProcessFault(member, run, untilId) ?? []);
  const running = members.filter((member) => findProcessFault(member, run, untilId) === undefined);
  const cuts = running.flatMap((a) => running.flatMap((b) => (a < b ? findFaults(a, b, run, untilId) : [])));
  return [...outages, ...new Set(cuts)];
}

const MAX_NAMED_LINKS = 3;

/** "Server 1 crashed at 0.7 s, and the network split at 1.5 s." */
function describeFaults(
  faults: readonly FaultEntry[],
  run: RaftHistory,
  isOver: boolean,
): ExplanationSentence | undefined {
  const ofKind = (kind: FaultEntry['kind']) =>
    faults.filter((fault) => fault.kind === kind).sort((a, b) => b.id - a.id);
  const [crashes, pauses, cuts] = [ofKind('crashed'), ofKind('paused'), ofKind('linkCut')];
  const [[crash], [cut], [partition]] = [crashes, cuts, ofKind('partitioned')];
  const formatNames = (some: readonly FaultEntry[]) =>
    formatProcesses(
      some.map(({ address }) => address),
      run.name,
    );
  const [is, are] = isOver ? ['was', 'were'] : ['is', 'are'];
  const clauses = [
    crash &&
      (crashes.length === 1
        ? `${formatNames(crashes)} crashed ${timeLink(crash)}`
        : `${formatNames(crashes)} ${isOver ? 'had' : 'have'} crashed`),
    pauses.length > 0 ? `${formatNames(pauses)} ${pauses.length === 1 ? is : are} frozen` : undefined,
    partition && `the network split ${timeLink(partition)}`,
    cut && cuts.length > MAX_NAMED_LINKS ? `links failed, the last ${timeLink(cut)}` : undefined,
  ].filter((clause) => clause !== undefined);
  const text = clauses.length === 1 ? clauses.join('') : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`;
  const named = cuts.length > MAX_NAMED_LINKS ? [] : cuts.toReversed();
  const rest = faults.filter((fault) => !named.includes(fault));
  return joinSentences(
    rest.length <= 1 ? rest[0] && run.explainFault(rest[0]) : cite(`${capitalize(text)}.`, ...rest),
    ...named.map((fault) => run.explainFault(fault)),
  );
}

/** A new member has raised the majority beyond the reachable servers. */
function explainRaisedMajority(server: Address, run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const members = getMembers(server, run, untilId);
  const change = run.last(
    'configurationChanged',
    ({ id, data }) => id <= untilId && data.voters.join() === members.join(),
  );
  if (change === undefined) return undefined;
  const previous = getMembers(server, run, change.id - 1);
  const added = members.filter((member) => !previous.includes(member));
  const reached = getReachableMembers(server, run, untilId).filter((member) => previous.includes(member)).length;
  if (added.length === 0 || reached < getMajoritySize(previous.length)) return undefined;
  const needed = `${getMajoritySize(members.length)} of ${members.length} votes are needed`;
  return cite(
    `${capitalize(formatProcesses(added, run.name))} became ${added.length === 1 ? 'a member' : 'members'} ${timeLink(change)}, and since then ${needed}.`,
    change,
  );
}

/** What keeps a server from a majority: faults, or the loss of all messages. Undefined if nothing does. */
export function explainIsolation(address: Address, run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const others = getOtherMembers(address, run, untilId);
  if (others.length === 0) return undefined;
  const fault = hasMajority(address, run, untilId) ? undefined : explainFaultsBetween(address, others, run, untilId);
  return fault ?? explainTotalLoss(run, untilId);
}

/** The faults between a server and others. Links that broke both ways at the same time count as one fault. */
export function explainFaultsBetween(
  address: Address,
  others: readonly Address[],
  run: RaftHistory,
  untilId: number,
): ExplanationSentence | undefined {
  const faults = others.flatMap((other) => findFaults(address, other, run, untilId).map((fault) => ({ fault, other })));
  const isTwoWayCut = (fault: FaultEntry) => fault.kind === 'linkCut' && fault.data.bothWays;
  const sentences = faults.map(({ fault }) => {
    const cuts = faults.filter((other) => isTwoWayCut(other.fault) && other.fault.atMicros === fault.atMicros);
    if (!isTwoWayCut(fault) || cuts.length < 2) return run.explainFault(fault);
    const links = `the links between ${run.name(address)} and ${formatProcesses(
      cuts.map(({ other }) => other),
      run.name,
    )}`;
    const event = run.isCausedByUser(fault) ? `You broke ${links}` : `${capitalize(links)} failed`;
    return cite(`${event} ${timeLink(fault)}.`, ...cuts.map((cut) => cut.fault));
  });
  return describeImpediments(sentences, run);
}

/** The cause, and that a leader can't do a task that needs a majority; empty if nothing is in the way. */
export function explainStuckLeader(
  leader: Address,
  run: RaftHistory,
  untilId: number,
  { task = 'commit anything', isOver = false, needsDisk = true } = {},
): PartialReason['sentences'] {
  const name = run.name(leader);
  const cannot = isOver ? 'couldn’t' : 'can’t';
  const isolation = explainIsolation(leader, run, untilId);
  if (!hasMajority(leader, run, untilId)) {
    const inOrder = describeInOrder(
      getFaultsAmong(getMembers(leader, run, untilId), run, untilId),
      run,
      untilId,
      isOver,
    );
    return [inOrder ? joinSentences(...inOrder) : isolation, cite(`Without a majority, ${name} ${cannot} ${task}.`)];
  }
  const cause = isolation ?? (needsDisk ? explainBlockedCommit(leader, run, untilId) : undefined);
  return cause === undefined ? [] : [cause, cite(`So ${name} ${cannot} ${task}.`)];
}
