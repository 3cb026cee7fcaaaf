import { formatMsPair } from '#common/format/duration.ts';
import { findBlockingFault, findProcessFault, getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { explainSkew } from '#engine/narration/impediments.ts';
import {
  describeImpediments,
  explainSlowMessage,
  explainUnreachable,
  joinSentences,
  unknownCause,
} from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { getBaseLatencyMs } from '../../model/geography.ts';
import { getMajoritySize } from '../../model/protocol/quorum.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry } from '../../model/types.ts';
import {
  type Elected,
  type Election,
  findLastHeartbeat,
  findLeadership,
  findNewestLeader,
  formatElapsed,
  getCause,
  getTerm,
  getVotes,
  hasNoWinner,
  isVote,
} from './clusterHistory.ts';
import { explainBlockedCommit, explainBlockedLeader, explainDiskHangs, findDiskFaults } from './disks.ts';
import { citeSilence, explainMissingHeartbeats, explainTimeout } from './heartbeats.ts';
import { explainIsolation } from './majority.ts';
import { getMembers, getOtherMembers, hasMajority } from './membership.ts';
import { findElectionImpediments, findReplyImpediments, getSilentMembers } from './replies.ts';

/** The entry with which a server began its campaign for a term: its pre-vote, or else the election itself. */
export function findCampaignStart(address: Address, term: number, run: RaftHistory): Election | undefined {
  const isCampaign = (entry: Election) => entry.address === address && getTerm(entry) === term;
  const vote = run.last('electionStarted', (entry) => isCampaign(entry) && isVote(entry));
  return (
    run.last('electionStarted', (entry) => isCampaign(entry) && !isVote(entry) && entry.id < (vote?.id ?? 0)) ?? vote
  );
}

/** What began an election that no timeout began: a leadership transfer, or a command. */
export function explainForcedElection(election: Election, run: RaftHistory): ExplanationSentence | undefined {
  const { id, address, data } = election;
  if (data.isTransfer) {
    const transfer = run.last('transferStarted', (entry) => entry.id < id && entry.data.to === address);
    if (transfer === undefined) return undefined;
    const text = `${run.capitalisedName(transfer.address)} was told to transfer the leadership to ${run.name(address)} ${timeLink(transfer)}.`;
    return cite(text, transfer);
  }
  const command = run.get(election.causeId);
  if (command?.kind !== 'commanded') return undefined;
  const told = run.isCausedByUser(command)
    ? `You told ${run.name(address)}`
    : `${run.capitalisedName(address)} was told`;
  return cite(`${told} to start an election ${timeLink(command)}.`, command, election);
}

export function explainElection(election: Election, run: RaftHistory): RaftReason {
  return {
    kind: 'trouble',
    question: `Why did ${run.name(election.address)} ask for votes?`,
    sentences: explainCampaign(election, run),
  };
}

/** A needless election, up to the moment at which its term deposed the leader, if it did. */
export function explainDisruption(election: Election, run: RaftHistory): RaftReason['sentences'] {
  const { address } = election;
  const leader = findNewestLeader(run, election.id)?.address;
  const stepDown = run.first('steppedDown', (entry) => entry.id > election.id && entry.address === leader);
  const delivery = stepDown && getCause(stepDown, run);
  const campaign = explainCampaign(election, run);
  if (stepDown === undefined || delivery?.data.from !== address || !('term' in delivery.data.message)) return campaign;
  const { term } = delivery.data.message;
  const [cause] = campaign;
  const first = run.first(
    'electionStarted',
    (entry) => entry.address === address && entry.id > (findLastHeartbeat(address, run, election.id)?.id ?? 0),
  )!;
  const name = run.capitalisedName(address);
  const raised =
    term > getTerm(first)
      ? cite(`${name} timed out ${timeLink(first)}, and each timeout raised its term.`, first, election)
      : campaign.at(-1);
  const text = `${name} reached ${run.name(stepDown.address)} ${timeLink(delivery)}, and its term ${term} deposed that leader.`;
  return [cause, raised, cite(text, delivery, stepDown)];
}

/** Why a server asked for votes: the cause, then its timeout. */
export function explainCampaign(election: Election, run: RaftHistory): RaftReason['sentences'] {
  const { address } = election;
  // A won pre-vote leads straight to the election, so the timer ran out before it.
  const isAfterPreVote = isVote(election) && getCause(election, run)?.data.message.kind === 'preVoteReply';
  const start = (isAfterPreVote ? findCampaignStart(address, getTerm(election), run) : undefined) ?? election;
  const forced = explainForcedElection(start, run);
  if (forced !== undefined) return [undefined, forced];
  const name = run.capitalisedName(address);
  const isEarlier = (entry: RaftTraceEntry) => entry.address === address && entry.id < start.id;
  const heartbeat = findLastHeartbeat(address, run, start.id);
  const reset = run.last(['steppedDown', 'restarted'], (entry) => isEarlier(entry) && entry.id > (heartbeat?.id ?? 0));
  if (heartbeat === undefined || reset !== undefined) {
    const text = `${name} timed out ${timeLink(start)} without hearing from a leader.`;
    return [explainIsolation(address, run, start.id), cite(text, start, reset)];
  }
  const leader = heartbeat.data.from;
  const vote = run.last(
    ['voteGranted', 'electionStarted'],
    (entry) => isEarlier(entry) && entry.id > heartbeat.id && isVote(entry) && getTerm(entry) < getTerm(start),
  );
  const fault = explainUnreachable(address, leader, run, start.id);
  if (fault === undefined && vote !== undefined && hasNoWinner(getTerm(vote), run)) {
    const text = `No server had won term ${getTerm(vote)} when ${run.name(address)} timed out again.`;
    return [explainLostTerm(getTerm(vote), start, run), cite(text, start, vote)];
  }
  // After several timeouts, the silence is longer than any one of them.
  const isRepeat = run.last('electionStarted', (entry) => isEarlier(entry) && entry.id > heartbeat.id) !== undefined;
  const text = `${name} timed out ${isRepeat ? 'again, ' : ''}after ${formatElapsed(heartbeat, start)} without a heartbeat.`;
  const cause = explainTimeout(start, heartbeat, run);
  const end = run.get(cause.evidence[0]?.id ?? 0);
  // If the leader's step-down is the only cause, what led to that says more.
  const isStepDown = end?.kind === 'steppedDown' && cause.evidence.length === 1;
  return [isStepDown ? joinSentences(...describeStepDown(end, run)) : cause, citeSilence(text, start, run)];
}

/** Why nobody had won a term when a server timed out again. */
function explainLostTerm(term: number, retry: Election, run: RaftHistory): ExplanationSentence | undefined {
  const elections = run.all(
    'electionStarted',
    (entry) => isVote(entry) && getTerm(entry) === term && entry.id < retry.id,
  );
  const period = { sinceMicros: elections[0]?.atMicros ?? 0, untilMicros: retry.atMicros };
  const clock = explainSkew(retry.address, 'fast', 'its election timeout ran out early', period, run);
  return (
    explainStalledElection(retry.address, run, retry.id) ??
    describeImpediments(
      [...elections.flatMap((election) => findElectionImpediments(election, retry.atMicros, run)), clock],
      run,
    )
  );
}

/** Why a candidate can't collect a majority in time, if a fault or a setting prevents it. */
export function explainStalledElection(
  candidate: Address,
  run: RaftHistory,
  untilId: number,
): ExplanationSentence | undefined {
  const cause =
    explainIsolation(candidate, run, untilId) ??
    explainDiskHangs([candidate], run, untilId) ??
    explainBlockedCommit(candidate, run, untilId);
  if (cause !== undefined) return cause;
  const parameters = getParametersAt(run, untilId);
  const members = getMembers(candidate, run, untilId);
  const oneWayMs = getOtherMembers(candidate, run, untilId)
    .map((member) => getBaseLatencyMs(candidate, member, parameters))
    .sort((a, b) => a - b)[getMajoritySize(members.length) - 2];
  if (oneWayMs === undefined) return undefined;
  const writes = parameters.answersAfterSync ? 2 : 0;
  const voteMs = 2 * oneWayMs + writes * parameters.diskSyncMs;
  if (voteMs < parameters.electionTimeoutMinMs) return undefined;
  const [voting, timeout] = formatMsPair(voteMs, parameters.electionTimeoutMinMs);
  return cite(`Collecting votes takes at least ${voting}, but an election timeout can run out after ${timeout}.`);
}

export function explainLeaderElected(elected: Elected, run: RaftHistory): RaftReason {
  const { address } = elected;
  const isLeading = findLeadership(address, run, Number.POSITIVE_INFINITY) === elected;
  const question = `Why ${isLeading ? 'does' : 'did'} ${run.name(address)} lead term ${getTerm(elected)}?`;
  const start = findCampaignStart(address, getTerm(elected), run);
  const trigger =
    start &&
    (explainForcedElection(start, run) ??
      citeSilence(`${run.capitalisedName(address)} timed out ${timeLink(start)}.`, start, run));
  const text = `${run.capitalisedName(address)} won a majority of the votes.`;
  return { kind: 'neutral', question, sentences: [trigger, cite(text, elected, ...getVotes(elected, run).messages)] };
}

type StepDown = RaftTraceEntry<'steppedDown'>;

export function explainStepDown(stepDown: StepDown, run: RaftHistory): RaftReason {
  return {
    kind: 'trouble',
    question: `Why did ${run.name(stepDown.address)} step down?`,
    sentences: describeStepDown(stepDown, run),
  };
}

/** The cause, then what the leader noticed. */
export function describeStepDown(stepDown: StepDown, run: RaftHistory): RaftReason['sentences'] {
  const { address, data } = stepDown;
  const name = run.capitalisedName(address);
  const when = timeLink(stepDown);
  if (data.because === 'removed')
    return [cite(`${name} was no longer a member of the cluster, and stepped down ${when}.`, stepDown)];
  if (data.because === 'quorumLost') return explainQuorumLoss(stepDown, run);
  const delivery = getCause(stepDown, run);
  if (delivery === undefined || !('term' in delivery.data.message))
    return [cite(`${name} stepped down ${when}.`, stepDown)];
  const { term } = delivery.data.message;
  const sent = run.get(delivery.causeId);
  if (term <= getTerm(stepDown)) {
    const which = term < getTerm(stepDown) ? 'older' : 'same';
    return [
      cite(`${name} obeyed ${run.name(delivery.data.from)}, which led the ${which} term ${term}.`, stepDown, sent),
    ];
  }
  const origin = run.first(
    'electionStarted',
    (entry) => entry.id < stepDown.id && isVote(entry) && getTerm(entry) === term,
  );
  return origin === undefined
    ? [cite(`${name} stepped down ${when}.`, stepDown, sent)]
    : explainDeposal(origin, address, stepDown, run);
}

function explainQuorumLoss(stepDown: StepDown, run: RaftHistory): RaftReason['sentences'] {
  const { id, address, atMicros } = stepDown;
  // The check covers the time since its timer was started.
  const timer = run.get(stepDown.causeId);
  const period = { sinceMicros: (timer && run.get(timer.causeId))?.atMicros ?? atMicros, untilMicros: atMicros };
  const effect = cite(
    `${run.capitalisedName(address)} heard from no majority and stepped down ${timeLink(stepDown)}.`,
    stepDown,
  );
  const ownDisk = explainBlockedLeader(address, period, run);
  // A reply that arrives in the same instant comes after the check.
  const checked = { ...period, untilMicros: atMicros - 1 };
  const silent = getSilentMembers(address, ['appendEntriesReply', 'installSnapshotReply'], checked, run);
  const clock = explainSkew(address, 'fast', 'it checked too early', period, run);
  const cause = describeImpediments([ownDisk, clock, ...findReplyImpediments(address, silent, period, run)], run);
  if (cause !== undefined) return [cause, effect];
  const [latency] = silent.flatMap(
    (member) =>
      explainMissingHeartbeats(member, address, period, run) ?? explainSlowMessage(member, address, period, run) ?? [],
  );
  return [explainStalledElection(address, run, id) ?? latency ?? unknownCause('no answers came in time'), effect];
}

/** How the higher term of `origin` came about, and that it ended a leadership at `end`. */
export function explainDeposal(
  origin: Election,
  leader: Address,
  end: RaftTraceEntry,
  run: RaftHistory,
): RaftReason['sentences'] {
  const cause = explainNewerTerm(origin, leader, end.id, run);
  if (origin.data.isTransfer) return cause;
  const sinceMicros = findLastHeartbeat(origin.address, run, origin.id)?.atMicros ?? 0;
  const period = { sinceMicros, untilMicros: end.atMicros };
  const isHealthy =
    findNewestLeader(run, end.id)?.address === leader &&
    [origin, end].every(({ id }) => hasMajority(leader, run, id)) &&
    findProcessFault(leader, run, getEntryIdAt(run, sinceMicros), end.id) === undefined &&
    findDiskFaults(leader, period, run).length === 0 &&
    explainBlockedLeader(leader, period, run) === undefined;
  const text = `The higher term deposed ${run.name(leader)}, ${isHealthy ? 'a healthy' : 'the'} leader.`;
  return [joinSentences(...cause), cite(text, end)];
}

/** Why a server began a newer term although there was a leader, as far as that had happened at `untilId`. */
function explainNewerTerm(
  origin: Election,
  leader: Address,
  untilId: number,
  run: RaftHistory,
): RaftReason['sentences'] {
  const { address } = origin;
  const name = run.capitalisedName(address);
  const start = findCampaignStart(address, getTerm(origin), run) ?? origin;
  const forced = explainForcedElection(start, run);
  if (forced !== undefined) return [forced];
  const heartbeat = findLastHeartbeat(address, run, start.id);
  const period = { sinceMicros: heartbeat?.atMicros ?? 0, untilMicros: start.atMicros };
  const elected = run.first(
    'leaderElected',
    (entry) => entry.address === address && getTerm(entry) === getTerm(origin) && entry.id <= untilId,
  );
  const hasFollowed =
    heartbeat?.data.from === leader && heartbeat.id > (findLeadership(leader, run, start.id)?.id ?? 0);
  const sinceElection = {
    ...period,
    sinceMicros: findLeadership(leader, run, start.id)?.atMicros ?? period.sinceMicros,
  };
  const clock = explainSkew(address, 'fast', 'its election timeout ran out early', period, run);
  const cause = hasFollowed
    ? explainTimeout(start, heartbeat, run)
    : explainMissingHeartbeats(address, leader, sinceElection, run, clock);
  if (elected !== undefined) {
    const text = `${name} had been elected in term ${getTerm(elected)} ${timeLink(elected)}.`;
    return [cause, cite(text, elected, ...getVotes(elected, run).messages)];
  }
  const cut = findBlockingFault(leader, address, run, start.id);
  const started = `started term ${getTerm(origin)}`;
  if (cut?.kind === 'partitioned') return [cite(`${name} was cut off ${timeLink(cut)} and ${started}.`, cut, origin)];
  if (!hasFollowed) return [cause, cite(`${name} ${started} before it heard from ${run.name(leader)}.`, origin)];
  return [cause, citeSilence(`${name} missed its heartbeats and ${started}.`, start, run)];
}
