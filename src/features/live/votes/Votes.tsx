import { answerQuestion, openQuestion } from '../../../playback/openQuestion.ts';
import { usePresenter } from '../../../state/liveSession.ts';
import { useIsPhone } from '../../../ui/index.ts';
import type { CastVoteQuestion } from '../../../worlds/replicated-queue/protocol/rules.ts';
import type { QuietShow } from '../../panels/standQuietly.ts';
import { useSession, useTheSession } from '../../panels/useSession.ts';
import { VoteCard } from './VoteCard.tsx';

/** In a run in which people are the servers: whoever sits here answers for each of them, or the room does. */
export function Votes({ show }: { readonly show: QuietShow | undefined }) {
  const session = useTheSession();
  const isPhone = useIsPhone();
  const presenter = usePresenter();
  const question = useSession(() => openQuestion(session)) as CastVoteQuestion | undefined;
  if (question === undefined) return null;
  return (
    <VoteCard {...{ question, show }} isSheet={isPhone} onVote={(isGranted) => answerQuestion(session, isGranted)}>
      {presenter?.describeVoters(question.voter)}
    </VoteCard>
  );
}
