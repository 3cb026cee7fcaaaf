import { capitalize } from '#common/utils/text.ts';
import { findFault, findProcessFault, getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { describeImpediments, explainTotalLoss, joinSentences, unknownCause } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { PartialReason } from '#engine/narration/why.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import { findRaisedDelay } from '../../../common/explanations/jobImpediments.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry, ReplicatedQueue } from '../../model/types.ts';
import {
  type Election,
  findLastHeartbeat,
  findLeadership,
  findNewestLeader,
  getTerm,
  getVotes,
  isServer,
  isVote,
} from './clusterHistory.ts';
import { explainDiskHangs } from './disks.ts';
import {
  describeStepDown,
  explainDeposal,
  explainForcedElection,
  explainStalledElection,
  findCampaignStart,
} from './elections.ts';
import { findGapAt, type Gap } from './gaps.ts';
import { citeSilence } from './heartbeats.ts';
import { explainFaultsBetween, explainIsolation, explainNoMajority } from './majority.ts';
import { getMembers, getOtherMembers, getReachableMembers, hasMajority } from './membership.ts';
import { describeQuorumLoss, findQuorumOutage } from './quorumLoss.ts';
import { findElectionImpediments } from './replies.ts';

export function explainNoLeader(run: RaftHistory, atMicros: Micros): RaftReason | undefined {
  const gap = findGapAt(atMicros, run);
  if (gap === undefined) return undefined;
  const isOver = gap.toMicros !== undefined;
  const question = `Why ${isOver ? 'was' : 'is'} there no leader${gap.hasStaleLeader ? ' with a quorum' : ''}?`;
  const untilId = getEntryIdAt(run, gap.toMicros === undefined ? run.untilMicros : gap.toMicros - 1);
  const blocked = explainNoMajority(run, untilId, isOver);
  if (blocked !== undefined)
    return {
      kind: 'trouble',
      question,
      sentences: [...blocked.sentences, isOver ? explainGapEnd(gap, run) : undefined],
    };
  const current = isOver ? undefined : (explainStickyFollowers(gap, run, untilId) ?? explainStall(gap, run, untilId));
  if (current !== undefined) return { kind: 'trouble', question, ...current };
  // No election could succeed without a quorum, so only those since its return need another reason.
  const outage = findQuorumOutage(run, gap.fromMicros, untilId);
  const isRecent = ({ id }: Election) => id > (outage?.repair.id ?? 0);
  const recent = { ...gap, elections: gap.elections.filter(isRecent), failed: gap.failed.filter(isRecent) };
  const start = outage
    ? [describeQuorumLoss(outage.fault, run), cite(`A majority was back ${timeLink(outage.repair)}.`, outage.repair)]
    : explainGapStart(gap, run);
  const elections = joinSentences(explainSlowElection(recent, start, run), explainFailedElections(recent, run));
  const end = explainGapEnd(gap, run, start);
  return { kind: 'trouble', question, sentences: [joinSentences(...start), elections, end] };
}

/** What held up the elections, apart from what `said` cites. */
function explainSlowElection(
  gap: Gap,
  said: RaftReason['sentences'],
  run: RaftHistory,
): ExplanationSentence | undefined {
  const { next, elections, failed, toMicros = run.recorded.end.nowMicros } = gap;
  const winnerElections = elections.filter(({ address }) => address === next?.address);
  // If the winner needed only one try, the troubles of other candidates made no difference.
  const isFirstTry =
    next !== undefined && failed.length === 0 && winnerElections.filter((entry) => !isVote(entry)).length <= 1;
  const impediments = (isFirstTry ? winnerElections : elections).flatMap((election) =>
    findElectionImpediments(election, toMicros, run),
  );
  const delay = failed.length > 0 && gap.toMicros === undefined ? findRaisedDelay(run) : [];
  return describeImpediments([...impediments, ...delay], run, said);
}

/** A majority is connected, but message loss, disks or settings keep every server from winning. */
function explainStall(gap: Gap, run: RaftHistory, untilId: number): PartialReason<ReplicatedQueue> | undefined {
  if (gap.elections.length === 0) return undefined;
  const causes = run.recorded.end
    .addresses()
    .filter((address) => isServer(address) && hasMajority(address, run, untilId))
    .map((address) => explainStalledElection(address, run, untilId));
  if (causes.length === 0 || causes.includes(undefined)) return undefined;
  const cause = explainDiskHangs(run.recorded.end.addresses(), run, untilId);
  return {
    sentences: [
      explainTotalLoss(run) ?? cause ?? joinSentences(...findRaisedDelay(run), causes[0]),
      cite('No candidate has got a majority of the votes.', ...gap.elections),
    ],
  };
}

/** Without check quorum, a leader that reaches no majority keeps its followers from voting for anybody else. */
function explainStickyFollowers(
  gap: Gap,
  run: RaftHistory,
  untilId: number,
): PartialReason<ReplicatedQueue> | undefined {
  const { checkQuorum, electionTimeoutMinMs } = getParametersAt(run, untilId);
  if (checkQuorum) return undefined;
  const refusals = run.all(
    'messageSent',
    ({ atMicros, data: { message } }) =>
      atMicros >= gap.fromMicros &&
      (message.kind === 'preVoteReply' || message.kind === 'requestVoteReply') &&
      !message.granted,
  );
  const nowMicros = run.get(untilId)?.atMicros ?? 0;
  for (const refusal of new Map(refusals.map((entry) => [entry.address, entry])).values()) {
    const heartbeat = findLastHeartbeat(refusal.address, run, untilId);
    if (heartbeat === undefined || nowMicros - heartbeat.atMicros > electionTimeoutMinMs * 1_000) continue;
    const leader = heartbeat.data.from;
    const isMinorityLeader = findLeadership(leader, run, untilId) !== undefined && !hasMajority(leader, run, untilId);
    if (!isMinorityLeader || findFault(refusal.address, leader, run, untilId) !== undefined) continue;
    const followers = getReachableMembers(leader, run, untilId).filter((member) => member !== leader);
    if (followers.length === 0) continue;
    const [hear, vote] = followers.length === 1 ? ['hears', 'votes'] : ['hear', 'vote'];
    const text = `${capitalize(formatProcesses(followers, run.name))} still ${hear} from ${run.name(leader)} and ${vote} for nobody else.`;
    return {
      sentences: [
        cite(`${run.capitalisedName(leader)} reaches no majority, but doesn’t step down: check quorum is off.`),
        cite(text, refusal, heartbeat),
      ],
    };
  }
  return undefined;
}

/** Why a majority could no longer follow the previous leader. */
function explainGapStart({ previous, fromMicros }: Gap, run: RaftHistory): RaftReason['sentences'] {
  if (previous === undefined) return [];
  const leader = previous.address;
  const isAtStart = ({ atMicros }: RaftTraceEntry) => atMicros === fromMicros;
  const end = run.last(['steppedDown', 'crashed', 'paused'], (entry) => isAtStart(entry) && entry.address === leader);
  if (end?.kind === 'steppedDown') return describeStepDown(end, run);
  if (end !== undefined) return [run.explainFault(end, 'the leader')];
  const fault = run.last(['partitioned', 'linkCut', 'crashed', 'paused'], isAtStart);
  if (fault === undefined || hasMajority(leader, run, fault.id)) {
    const rival = run.last(
      'electionStarted',
      (entry) => isVote(entry) && entry.atMicros <= fromMicros && getTerm(entry) > getTerm(previous),
    );
    const change = run.last('configurationChanged', isAtStart);
    if (change !== undefined) return [cite(`The membership changed ${timeLink(change)}.`, change)];
    const last = run.get(getEntryIdAt(run, fromMicros));
    return rival && last ? explainDeposal(rival, leader, last, run) : [unknownCause('the leader lost its quorum')];
  }
  // Faults of the same instant count together.
  const untilId = getEntryIdAt(run, fromMicros);
  return [
    explainFaultsBetween(leader, getOtherMembers(leader, run, untilId), run, untilId),
    cite(`So ${run.name(leader)}, the leader, lost its majority.`, fault),
  ];
}

function explainFailedElections({ failed }: Gap, run: RaftHistory): ExplanationSentence | undefined {
  const [earliest] = failed;
  if (earliest === undefined) return undefined;
  const terms = [...new Set(failed.map(getTerm))];
  const { randomisesTimeout, electionTimeoutMinMs, electionTimeoutMaxMs } = getParametersAt(run, earliest.id);
  // A split vote: several candidates that could have won began the same term before any timer could run out again.
  const splitVote = terms
    .map((term) =>
      failed.filter((entry) => getTerm(entry) === term && explainIsolation(entry.address, run, entry.id) === undefined),
    )
    .find((rivals) => {
      const times = rivals.map(({ atMicros }) => atMicros);
      return rivals.length > 1 && Math.max(...times) - Math.min(...times) < electionTimeoutMinMs * 1_000;
    });
  if (splitVote === undefined)
    return cite(`${terms.length === 1 ? 'One election' : 'Several elections'} had no winner.`, ...failed);
  const rivals = formatProcesses(
    splitVote.map(({ address }) => address),
    run.name,
  );
  const isEqual = !randomisesTimeout || electionTimeoutMinMs >= electionTimeoutMaxMs;
  return decidedBy(
    cite(`${capitalize(rivals)} ${isEqual ? 'had equal timeouts and ' : ''}split the vote.`, ...failed),
    ['electionTimeoutMinMs'],
  );
}

/** How the next leader came to lead, as far as that has happened, apart from what `said` says. */
function explainGapEnd(
  gap: Gap,
  run: RaftHistory,
  said: RaftReason['sentences'] = [],
): ExplanationSentence | undefined {
  const { next, failed, fromMicros, toMicros } = gap;
  if (next === undefined)
    return toMicros === undefined ? explainWait(gap, run) : explainRegainedMajority(toMicros, run);
  const text = `${run.name(next.address)} was elected ${timeLink(next)}.`;
  const victory = cite(capitalize(text), next, ...getVotes(next, run).messages);
  const start = findCampaignStart(next.address, getTerm(next), run);
  const forced = start && explainForcedElection(start, run);
  if (forced !== undefined)
    return said.some((sentence) => sentence?.text.includes(forced.text)) ? victory : joinSentences(forced, victory);
  if (failed.length > 0 || start === undefined || start.atMicros < fromMicros) return victory;
  const timeout = citeSilence(`After an election timeout, ${text}`, start, run);
  const elected = { ...timeout, parts: undefined, evidence: [...timeout.evidence, ...victory.evidence] };
  return decidedBy(elected, ['electionTimeoutMinMs'], [run.get(getEntryIdAt(run, fromMicros)), start]);
}

/** What the cluster waits for in an ongoing gap. */
function explainWait({ previous, elections }: Gap, run: RaftHistory): ExplanationSentence {
  const untilId = getEntryIdAt(run, run.untilMicros);
  const campaign = run.last('electionStarted', (entry) => findCandidacy(entry.address, run, untilId) === entry);
  if (campaign !== undefined) {
    const name = run.capitalisedName(campaign.address);
    return { ...citeSilence(`${name} waits for the votes of the others.`, campaign, run), isOngoing: true };
  }
  if (previous === undefined && elections.length === 0)
    return cite('No server has been elected yet: the first one to time out asks the others for votes.');
  const isUnnoticed =
    previous !== undefined &&
    elections.length === 0 &&
    getMembers(previous.address, run, untilId).length > 1 &&
    run.last(['steppedDown', 'restarted'], ({ id, address }) => address === previous.address && id > previous.id) ===
      undefined;
  return cite(
    isUnnoticed
      ? 'The others can’t see that: each waits for its election timeout.'
      : 'Now each server waits for its election timeout.',
  );
}

/** The election of a running server that is still a candidate. */
export function findCandidacy(address: Address, run: RaftHistory, untilId: number): Election | undefined {
  const isOwn = (entry: RaftTraceEntry) => entry.address === address && entry.id <= untilId;
  const state = run.last('stateEntered', isOwn)?.data.state;
  const isCandidate = (state === 'candidate' || state === 'preCandidate') && !findProcessFault(address, run, untilId);
  return isCandidate ? run.last('electionStarted', isOwn) : undefined;
}

/** The previous leader can be followed again. */
function explainRegainedMajority(atMicros: Micros, run: RaftHistory): ExplanationSentence | undefined {
  const end = run.last(
    ['restarted', 'resumed', 'healed', 'linkMended', 'configurationChanged'],
    (entry) => entry.atMicros === atMicros,
  );
  const leader = end && findNewestLeader(run, end.id);
  if (end === undefined || leader === undefined) return undefined;
  return cite(`${run.capitalisedName(leader.address)} had a majority again ${timeLink(end)}.`, end);
}
