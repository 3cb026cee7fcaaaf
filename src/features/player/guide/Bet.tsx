import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { usePresenter } from '../../../state/liveSession.ts';
import { AnswerButtons } from '../../../ui/AnswerButtons.tsx';
import { useIsPhone } from '../../../ui/index.ts';
import { ScenarioByline } from '../../authoring/ScenarioByline.tsx';
import styles from './text.module.css';

type BetProps = {
  readonly scenario: Scenario;
  readonly bet: number | undefined;
  readonly onBet: (answer: number) => void;
  /** Whether a phone's picture may shrink to keep the answers in view. */
  readonly needsRoom: boolean;
};

/** The scenario's question with its answers. The wall of a live session shows the participants' bets instead. */
export function Bet({ scenario: { question, answers = [] }, bet, onBet, needsRoom }: BetProps) {
  const presenter = usePresenter();
  const isPhone = useIsPhone();
  return (
    <>
      <h2 className={styles.question} data-needs-room={needsRoom || undefined}>
        {question}
      </h2>
      {presenter ? (
        <presenter.Bets answers={answers} />
      ) : (
        <AnswerButtons answers={answers} chosen={bet} onChoose={onBet} hasShortcuts />
      )}
      {isPhone && <ScenarioByline />}
    </>
  );
}
