import { answerQuestion, getOpenQuestion } from '#runs/playback/openQuestion.ts';
import type { CastVoteQuestion } from '#worlds/raft/model/protocol/rules.ts';
import { usePresenter } from '../../../state/liveSession.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { VoteCard } from './VoteCard.tsx';

/**
 * Shows the open vote request in a run where people vote as the servers. The local user or the live participants answer
 * it.
 */
export default function Votes() {
  const session = useSessionStore();
  const presenter = usePresenter();
  const question = useSession(() => getOpenQuestion(session)) as CastVoteQuestion | undefined;
  if (question === undefined) return null;
  return (
    <VoteCard question={question} onVote={(isGranted) => answerQuestion(session, isGranted)}>
      {presenter?.describeVoters(question.voter)}
    </VoteCard>
  );
}
