import type { CSSProperties } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { sum } from '#common/utils/math.ts';
import answerStyles from '../../../ui/AnswerButtons.module.css';
import { CheckIcon, CrossIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import type { OptionRun } from '../../lessons/choiceRuns.ts';
import { OptionText } from '../../lessons/parts/OptionText.tsx';
import styles from './ChoiceOptions.module.css';

type ChoiceOptionsProps = {
  readonly options: readonly OptionRun[];
  /** The options that show their results. */
  readonly revealed: readonly number[];
  /** The option whose run is on the stage. */
  readonly open: number | undefined;
  /** The option that *Run it* would run. */
  readonly picked: number | undefined;
  /** On the projector: the room's votes for each option. */
  readonly votes: readonly number[] | undefined;
  /** On a participant's page: the option that they voted for. */
  readonly ownVote: number | undefined;
  readonly onPress: (option: number) => void;
};

/** A choice's three fixes, with the results of those that have run. */
export function ChoiceOptions({ options, revealed, open, picked, votes, ownVote, onPress }: ChoiceOptionsProps) {
  const totalVotes = sum(votes?.slice(0, options.length) ?? []);
  // Until then, a phone needs the room for the options that are left.
  const isSolved = revealed.length === options.length;
  return (
    <div className={answerStyles.answers} data-answers="">
      {options.map((option, index) => {
        const isRevealed = revealed.includes(index);
        const { say, wrong } = option;
        const count = votes?.[index] ?? 0;
        return (
          <button
            key={say}
            type="button"
            className={cx(answerStyles.answer, styles.option, isRevealed && (wrong ? styles.wrong : styles.right))}
            style={{ '--share': `${totalVotes === 0 ? 0 : (100 * count) / totalVotes}%` } as CSSProperties}
            aria-pressed={isRevealed ? undefined : picked === index}
            aria-current={open === index || undefined}
            aria-keyshortcuts={String(index + 1)}
            onClick={() => onPress(index)}
          >
            <span className={cx(answerStyles.number, styles.mark)} aria-hidden="true">
              {!isRevealed ? index + 1 : wrong ? <CrossIcon size={12} /> : <CheckIcon size={14} />}
            </span>
            <span className={styles.say}>
              {say}
              {isSolved && wrong?.concept && <span className={styles.concept}>{` ${wrong.concept}`}</span>}
            </span>
            <span className={styles.facts}>
              {isRevealed && (
                <strong className={styles.result}>
                  <VisuallyHidden>{wrong ? ' fails: ' : ' works: '}</VisuallyHidden>
                  <OptionText option={option} text={option.result} />
                </strong>
              )}
              {votes && <span>{` ${formatCounted(count, 'vote')}`}</span>}
              {ownVote === index && <span> Your vote</span>}
            </span>
          </button>
        );
      })}
    </div>
  );
}
