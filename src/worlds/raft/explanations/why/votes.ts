import { getClock, getParametersAt } from '#engine/narration/activeFaults.ts';
import { unknownCause } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { CAST_VOTE, GRANT_VOTE } from '../../model/protocol/rules.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry } from '../../model/types.ts';
import { findLastHeartbeat, findLeadership, formatElapsed, getTerm, hasCustomRule, isVote } from './clusterHistory.ts';

/** The person or custom rule that decides on votes instead of Raft. */
function getVoteDecider(voter: Address, run: RaftHistory): string | undefined {
  if (hasCustomRule(run, CAST_VOTE)) return `The person who answers for ${run.name(voter)}`;
  return hasCustomRule(run, GRANT_VOTE) ? 'The rule' : undefined;
}

/** Why a server refused its vote; undefined for any other message. */
export function explainRefusedVote(reply: RaftTraceEntry<'messageSent'>, run: RaftHistory): RaftReason | undefined {
  const refusal = findRefusal(reply, run);
  return (
    refusal && {
      kind: 'neutral',
      question: `Why did ${run.name(reply.address)} refuse ${run.name(reply.data.to)} its vote?`,
      sentences: [refusal],
    }
  );
}

/** Why a reply refuses a vote. Undefined for any other message. */
function findRefusal(reply: RaftTraceEntry<'messageSent'>, run: RaftHistory): ExplanationSentence | undefined {
  const { address, data } = reply;
  const { message } = data;
  if ((message.kind !== 'requestVoteReply' && message.kind !== 'preVoteReply') || message.granted) return undefined;
  const { forTerm, term } = message;
  const isPreVote = message.kind === 'preVoteReply';
  const name = run.capitalisedName(address);
  const answer = (text: string, evidence?: RaftTraceEntry) => cite(text, reply, evidence);
  if (term > forTerm || (isPreVote && term === forTerm)) return answer(`${name} was in term ${term} already.`);
  // The reply may have waited for the disk, but it was decided when the request arrived.
  const request = run.getCausalChain(reply).find(({ kind }) => kind === 'messageDelivered') ?? reply;
  const { electionTimeoutMinMs, checksLogUpToDate } = getParametersAt(run, request.id);
  if (isPreVote) {
    if (findLeadership(address, run, request.id) !== undefined) return answer(`${name} was the leader itself.`);
    const heartbeat = findLastHeartbeat(address, run, request.id);
    const recentMicros = (electionTimeoutMinMs * 1_000) / getClock(address, run, request.id).rate;
    if (heartbeat !== undefined && request.atMicros - heartbeat.atMicros < recentMicros) {
      const text = `${name} had heard from ${run.name(heartbeat.data.from)}, its leader, only ${formatElapsed(heartbeat, request)} before.`;
      return answer(text, run.get(heartbeat.causeId));
    }
  } else {
    const decider = getVoteDecider(address, run);
    if (decider !== undefined) return answer(`${decider} said no.`);
    const vote = run.last(
      ['voteGranted', 'electionStarted'],
      (entry) => entry.address === address && entry.id < request.id && getTerm(entry) === forTerm && isVote(entry),
    );
    if (vote !== undefined) {
      const choice = vote.kind === 'voteGranted' ? run.name(vote.data.candidate) : 'itself';
      return answer(`${name} had already voted for ${choice} in term ${forTerm}.`, vote);
    }
  }
  if (!checksLogUpToDate) return unknownCause('it refused');
  // Raft has no other reason to refuse.
  return answer(`The log of ${run.name(address)} was newer than that of ${run.name(data.to)}.`);
}

export function explainVote(entry: RaftTraceEntry<'voteGranted'>, run: RaftHistory): RaftReason {
  const { address, data } = entry;
  const candidate = run.name(data.candidate);
  const question = `Why did ${run.name(address)} vote for ${candidate}?`;
  const decider = getVoteDecider(address, run);
  if (decider !== undefined) return { kind: 'neutral', question, sentences: [cite(`${decider} said yes.`, entry)] };
  const checksLog = run.setting('checksLogUpToDate', entry.id) === true;
  const text = `${run.capitalisedName(address)} had no other vote in term ${getTerm(entry)}`;
  return {
    kind: 'neutral',
    question,
    sentences: [
      cite(`${text}${checksLog ? `, and the log of ${candidate} was at least as new as its own` : ''}.`, entry),
    ],
  };
}
