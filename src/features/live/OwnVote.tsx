import type { PresenterVotes } from '../../live-protocol/messages.ts';
import type { CastVoteQuestion } from '../../worlds/replicated-queue/protocol/rules.ts';
import { VoteCard } from './votes/VoteCard.tsx';

/** The server for which the owner of this phone answers. */
export const serverOf = ({ servers }: PresenterVotes, name: string): string | undefined =>
  Object.keys(servers).find((server) => servers[server]!.includes(name));

/** On the phone of whoever is the server that is asked. */
export function OwnVote({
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
      isSheet
      question={asked.question as unknown as CastVoteQuestion}
      onVote={(isGranted) => onVote(asked.number, isGranted)}
    />
  );
}
