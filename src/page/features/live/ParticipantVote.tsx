import type { PresenterVotes } from '#runs/live-protocol/messages.ts';
import type { CastVoteQuestion } from '#worlds/raft/model/protocol/rules.ts';
import { VoteCard } from './votes/VoteCard.tsx';

/** The server assigned to a participant. */
export const findAssignedServer = ({ servers }: PresenterVotes, name: string): string | undefined =>
  Object.keys(servers).find((server) => servers[server]!.includes(name));

/** Shows the vote card when the participant's server is asked for its vote. */
export function ParticipantVote({
  votes,
  server,
  onVote,
}: {
  readonly votes: PresenterVotes;
  readonly server: string | undefined;
  readonly onVote: (number: number, isGranted: boolean) => void;
}) {
  const { asked } = votes;
  if (asked === undefined || asked.voter !== server) return null;
  return (
    <VoteCard
      key={asked.number}
      question={asked.question as unknown as CastVoteQuestion}
      onVote={(isGranted) => onVote(asked.number, isGranted)}
    />
  );
}
