import type { MessageRecord } from '#runs/playback/messageHistory.ts';
import type { RaftMessage } from '#worlds/raft/model/protocol/messages.ts';
import { Button } from '../../../ui/index.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { listElections } from './readElection.ts';

/** The election that a message asks or answers for. Undefined for any other message. */
function findBallot({ from, to, message: fields }: MessageRecord) {
  const message = fields as RaftMessage;
  const isPreVote = message.kind === 'preVote' || message.kind === 'preVoteReply';
  if (message.kind === 'preVote' || message.kind === 'requestVote')
    return { candidate: from, term: message.term, isPreVote };
  return 'forTerm' in message ? { candidate: to, term: message.forTerm, isPreVote } : undefined;
}

/** Leads from a vote, or a request for one, to its election. */
export default function MessageElection({ id, record }: { readonly id: number; readonly record: MessageRecord }) {
  const session = useSessionStore();
  const ballot = findBallot(record);
  if (ballot === undefined) return null;
  const start = listElections(session, ballot.candidate).findLast(
    (other) => other.id < id && other.data.term === ballot.term && other.data.isPreVote === ballot.isPreVote,
  );
  if (start === undefined) return null;
  return (
    <Button kind="plain" onClick={() => openCard(session, { kind: 'election', id: start.id })}>
      {ballot.isPreVote ? 'Open this pre-vote' : 'Open this election'}
    </Button>
  );
}
