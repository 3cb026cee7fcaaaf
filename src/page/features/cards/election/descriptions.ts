import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import { LOSS_REASONS } from '#runs/playback/messageHistory.ts';
import type {
  Answer,
  Election,
  Ending,
  Objection,
  VoterLine,
} from '#worlds/raft/explanations/electionCard/election.ts';

/* These texts contain addresses, which the caller replaces with display names. */

function describeTally({ tally: { votes, needed }, outgoingTally: old }: Election): string {
  if (old)
    return `${votes} of the ${needed} votes needed from the new members, and ${old.votes} of the ${old.needed} from the old ones`;
  if (needed === 1) return votes === 0 ? 'no vote' : 'the only vote that it needed';
  return votes > needed
    ? `${votes} votes, of which it needed ${needed}`
    : `${votes} of the ${needed} votes that it needed`;
}

/** "Lost term 2, with 2 of the 3 votes that it needed" */
export function describeResult(election: Election): string {
  const { ending, isPreVote, term } = election;
  const subject = isPreVote ? `the pre-vote for term ${term}` : `term ${term}`;
  if (ending) return `${ending.kind === 'won' ? 'Won' : 'Lost'} ${subject}, with ${describeTally(election)}`;
  const tally = describeTally(election).replace('it needed', 'it needs');
  return `${isPreVote ? 'Holding' : 'Standing for'} ${subject}, with ${tally}`;
}

export function describeEnding(ending: Ending, { isPreVote }: Election): string {
  switch (ending.kind) {
    case 'won':
      return isPreVote ? 'It started the real election.' : 'It became the leader.';
    case 'timedOut':
      return 'Its election timeout ran out, so it tried again.';
    case 'startedAgain':
      return 'It was told to start another election.';
    case 'crashed':
      return 'It crashed.';
    case 'heardLeader':
      return `It gave up, because it heard from ${ending.from}, the leader of term ${ending.term}.`;
    case 'sawLaterTerm':
      return `It gave up, because ${ending.from} was in term ${ending.term} already.`;
  }
}

function describeObjection(objection: Objection, voter: string): string {
  switch (objection.kind) {
    case 'laterTerm':
      return `it was in term ${objection.term} already`;
    case 'alreadyVoted':
      return `it had already voted for ${objection.candidate === voter ? 'itself' : objection.candidate}`;
    case 'newerLog':
      return 'its own log was newer';
    case 'isLeader':
      return 'it was the leader itself';
    case 'recentLeader':
      return 'it had recently heard from a leader';
    case 'justRestarted':
      return 'it had only just restarted';
    case 'customRule':
      return 'the rule or person that decides for it said no';
    case 'earlierRequest':
      return 'it had said no to an earlier request for this term';
  }
}

const describeAnswer = (answer: Answer, voter: string): string =>
  answer === 'yes' ? 'It said yes' : `It refused (${describeObjection(answer, voter)})`;

function describeLoss(subject: string, reason: DropReason): readonly [label: string, details: string] {
  if (reason === 'lost') return [`${subject} lost`, 'in the network.'];
  return [`${subject} lost,`, `because ${LOSS_REASONS[reason]}.`];
}

/** A voter's line, as a label and the details that follow it. */
export function describeLine(line: VoterLine): readonly [label: string, details: string] {
  const { voter } = line;
  switch (line.kind) {
    case 'ownVote':
      return ['Yes.', 'It’s the candidate.'];
    case 'answered':
      return line.answer === 'yes' ? ['Yes.', ''] : ['Refused,', `because ${describeObjection(line.answer, voter)}.`];
    case 'notAsked':
      return ['Not asked.', 'The request had to wait for the candidate’s disk.'];
    case 'requestInFlight':
      return ['No answer yet.', 'The request is on its way.'];
    case 'frozen':
      return ['Frozen,', 'so it hasn’t read the request.'];
    case 'requestLost':
      return describeLoss('Request', line.reason);
    case 'down':
      return ['Down,', 'so it never got the request.'];
    case 'ignored':
      return ['Ignored the request,', `because ${describeObjection(line.objection, voter)}.`];
    case 'writing':
      return ['No answer yet.', 'Its reply is waiting for its disk.'];
    case 'crashedBeforeReply':
      return ['Down.', 'It crashed while its reply was waiting for its disk.'];
    case 'replyInFlight':
      return ['Reply not in yet.', `${describeAnswer(line.answer, voter)}.`];
    case 'replyLost': {
      const [label, details] = describeLoss('Reply', line.reason);
      return [label, `${details} ${describeAnswer(line.answer, voter)}.`];
    }
    case 'replyLate':
      return ['Reply late.', `${describeAnswer(line.answer, voter)}, but the result was already decided.`];
  }
}
