import type { AnswerOption, Scenario } from '#engine/simulation/scenarios/types.ts';
import { CheckIcon, CrossIcon, VisuallyHidden } from '../../../ui/index.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import styles from './BetResult.module.css';
import textStyles from './text.module.css';

export type BetResultProps = {
  readonly scenario: Scenario;
  /** The answer that the user bet on. */
  readonly bet: AnswerOption | undefined;
};

/** The question, with the user's answer and the right one. If they are the same, it stands once. */
export function BetResult({ scenario: { question, answers }, bet }: BetResultProps) {
  const questionText = useAuthoredText('question');
  const right = answers?.find((answer) => answer.right);
  if (right === undefined) return null;
  return (
    <div className={styles.bet}>
      <p className={textStyles.muted} {...questionText}>
        {question}
      </p>
      <dl className={styles.lines}>
        {bet && <Line label="You" answer={bet} />}
        {!bet?.right && <Line label="Answer" answer={right} />}
      </dl>
      {bet && <VisuallyHidden>{bet.right ? 'Your bet was right' : 'Your bet was wrong'}</VisuallyHidden>}
    </div>
  );
}

function Line({ label, answer }: { readonly label: string; readonly answer: AnswerOption }) {
  const answerText = useAuthoredText('answers');
  return (
    <>
      <dt className={answer.right ? styles.right : styles.wrong}>
        {answer.right ? <CheckIcon size={14} /> : <CrossIcon size={14} />}
        {label}
      </dt>
      <dd {...answerText}>{answer.text}</dd>
    </>
  );
}
