import { useEffect } from 'react';
import type { AnswerOption, Scenario } from '#engine/simulation/scenarios/types.ts';
import { usePresenter } from '../../../state/liveSession.ts';
import { AnswerButtons } from '../../../ui/AnswerButtons.tsx';
import { useIsPhone } from '../../../ui/index.ts';
import { ScenarioByline } from '../../authoring/ScenarioByline.tsx';
import { useRoom } from '../../lessons/roomStore.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useSessionStore } from '../../session/useSession.ts';
import styles from './text.module.css';

type BetProps = {
  readonly scenario: Scenario;
  readonly bet: number | undefined;
  readonly onBet: (answer: number) => void;
  /** Whether a phone's picture may shrink to keep the answers in view. */
  readonly needsRoom: boolean;
};

/** The scenario's question with its answers. A projector shows the room's bets instead, and takes a show of hands if it has no live session. */
export function Bet({ scenario, bet, onBet, needsRoom }: BetProps) {
  const { question, answers = [] } = scenario;
  const presenter = usePresenter();
  const room = useRoom();
  const isPhone = useIsPhone();
  const questionText = useAuthoredText('question');
  const answerText = useAuthoredText('answers');
  useQuestionRecord(scenario);
  return (
    <>
      <h2 className={styles.question} data-needs-room={needsRoom || undefined} {...questionText}>
        {question}
      </h2>
      {presenter || room?.counts.length ? (
        <RoomBets answers={answers} />
      ) : (
        <AnswerButtons answers={answers} lang={answerText.lang} chosen={bet} onChoose={onBet} hasShortcuts />
      )}
      {room?.byHand && <room.byHand.Fields answerCount={answers.length} />}
      {isPhone && <ScenarioByline />}
    </>
  );
}

/** The room's bets on a projector, from the phones or from a show of hands. */
export function RoomBets({ answers }: { readonly answers: readonly AnswerOption[] }) {
  const presenter = usePresenter();
  const room = useRoom();
  if (presenter) return <presenter.Bets answers={answers} />;
  return room?.byHand && room.counts.length > 0 && <room.byHand.Bars answers={answers} counts={room.counts} />;
}

/** A workshop's record lists only the questions that were asked. */
function useQuestionRecord(opened: Scenario): void {
  const session = useSessionStore();
  const recordQuestion = useRoom()?.recordQuestion;
  useEffect(() => {
    // Later, because a link to a step opens another run first, and replaces it in an effect.
    queueMicrotask(() => session.getState().opened === opened && recordQuestion?.(opened));
  }, [session, opened, recordQuestion]);
}
