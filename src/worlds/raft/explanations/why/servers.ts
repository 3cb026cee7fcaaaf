import { findProcessFault, getEntryIdAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import type { RaftHistory, RaftReason } from '../../model/types.ts';
import { getStuckFollowers } from '../stuckFollowers.ts';
import { explainStuckFollower } from './catchUps.ts';
import {
  type Elected,
  type Election,
  findLastHeartbeat,
  findLeadership,
  findNewestLeader,
  getTerm,
} from './clusterHistory.ts';
import { explainDiskHangs } from './disks.ts';
import { explainCampaign, explainLeaderElected, explainStalledElection } from './elections.ts';
import { explainMissingHeartbeats } from './heartbeats.ts';
import { explainIsolation, explainStuckLeader } from './majority.ts';
import { describeUnknownRemoval, findUnknownRemoval, getMembers } from './membership.ts';
import { findCandidacy } from './noLeader.ts';

/** What a server waits for, or why it can't do its work. */
export function explainServer(address: Address, run: RaftHistory, atMicros: Micros): RaftReason {
  const untilId = getEntryIdAt(run, atMicros);
  const elected = findLeadership(address, run, untilId);
  if (elected !== undefined) return explainLeader(elected, run, untilId);
  const removal = findUnknownRemoval(address, run, untilId);
  if (removal !== undefined)
    return {
      kind: 'trouble',
      question: `Why does nobody count ${run.name(address)}?`,
      sentences: [
        describeUnknownRemoval(address, removal, run),
        cite('Its own log ends before that change, so it still asks for votes.'),
      ],
    };
  const stuck = getStuckFollowers(run).find(({ follower }) => follower === address);
  if (stuck !== undefined && atMicros >= stuck.sinceMicros) return explainStuckFollower(stuck, run);
  const election = findCandidacy(address, run, untilId);
  if (election !== undefined) return explainCandidate(election, run, untilId);
  return {
    kind: 'neutral',
    question: `What does ${run.name(address)} wait for?`,
    sentences: explainFollower(address, run, untilId, atMicros),
  };
}

function explainLeader(elected: Elected, run: RaftHistory, untilId: number): RaftReason {
  const name = run.name(elected.address);
  const unaware = explainOutdatedLeader(elected, run, untilId);
  const stuck = explainStuckLeader(elected.address, run, untilId);
  if (stuck.length > 0)
    return { kind: 'trouble', question: `Why can’t ${name} commit anything?`, sentences: [...stuck, unaware] };
  if (unaware !== undefined)
    return { kind: 'trouble', question: `Why does ${name} think that it leads?`, sentences: [unaware] };
  return explainLeaderElected(elected, run);
}

function explainOutdatedLeader(elected: Elected, run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const rival = findNewestLeader(run, untilId);
  if (rival === undefined || getTerm(rival) <= getTerm(elected)) return undefined;
  const isLeading =
    !findProcessFault(rival.address, run, untilId) && findLeadership(rival.address, run, untilId) === rival;
  const text = `${run.capitalisedName(rival.address)} ${isLeading ? 'leads' : 'was elected for'} the newer term ${getTerm(rival)}, but ${run.name(elected.address)} hasn’t heard of it yet.`;
  return decidedBy(
    cite(text, rival),
    [!run.setting('checkQuorum', untilId) && 'checkQuorum'],
    [rival, run.get(untilId)],
  );
}

function explainCandidate(election: Election, run: RaftHistory, untilId: number): RaftReason {
  const { address } = election;
  const [cause, trigger] = explainCampaign(election, run);
  // What blocks it now matters more than what began its campaign.
  const obstacle = explainStalledElection(address, run, untilId);
  const text = `${run.capitalisedName(address)} has no majority, so it asks for votes after each election timeout.`;
  return {
    kind: 'trouble',
    question: `Why does ${run.name(address)} ask for votes?`,
    sentences: obstacle
      ? [obstacle, decidedBy(cite(text, election), [!run.setting('preVote', election.id) && 'preVote'])]
      : [cause, trigger],
  };
}

function explainFollower(
  address: Address,
  run: RaftHistory,
  untilId: number,
  atMicros: Micros,
): RaftReason['sentences'] {
  const name = run.capitalisedName(address);
  if (!getMembers(address, run, untilId).includes(address))
    return [cite(`${name} is not a member of the cluster, and waits until somebody adds it.`)];
  const heartbeat = findLastHeartbeat(address, run, untilId);
  const reset = run.last(
    ['voteGranted', 'started', 'restarted', 'steppedDown'],
    (entry) => entry.address === address && entry.id <= untilId && entry.id > (heartbeat?.id ?? 0),
  );
  if (reset !== undefined) {
    const text =
      reset.kind === 'voteGranted'
        ? `${name} voted for ${run.name(reset.data.candidate)} ${timeLink(reset)}, and waits for its first heartbeat.`
        : `${name} ${reset.kind === 'steppedDown' ? 'stepped down' : 'started'} ${timeLink(reset)}, and has not heard from a leader since.`;
    return [explainDiskHangs([address], run, untilId) ?? explainIsolation(address, run, untilId), cite(text, reset)];
  }
  if (heartbeat === undefined) return [];
  const leader = heartbeat.data.from;
  const silence = { address, sinceMicros: heartbeat.atMicros, untilMicros: atMicros };
  const text = `${name} waits for a heartbeat from ${run.name(leader)}, or for its election timeout.`;
  return [
    explainMissingHeartbeats(address, leader, silence, run),
    { ...cite(text, run.get(heartbeat.causeId)), silence },
  ];
}
