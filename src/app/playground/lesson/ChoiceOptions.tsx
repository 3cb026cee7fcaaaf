import type { OptionRun } from '../../../features/lessons/choiceRuns.ts';
import { InlineMarkup } from '../../../features/lessons/parts/LessonMarkup.tsx';
import { playToVerdict } from '../../../features/panels/playToVerdict.ts';
import { useSession } from '../../../features/panels/useSession.ts';
import { CheckIcon, CrossIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import textStyles from '../panel/text.module.css';
import styles from './ChoiceOptions.module.css';

type ChoiceOptionsProps = {
  readonly options: readonly OptionRun[];
  /** The options that show their results. */
  readonly revealed: readonly number[];
  /** The option whose run is on the stage. */
  readonly open: number | undefined;
  /** The option that *Run it* would run. */
  readonly picked: number | undefined;
  readonly onPress: (option: number) => void;
};

/** A choice's three fixes, with the results of those that have run. */
export function ChoiceOptions({ options, revealed, open, picked, onPress }: ChoiceOptionsProps) {
  return (
    <div className={textStyles.answers} data-answers="">
      {options.map((option, index) => {
        const isRevealed = revealed.includes(index);
        const { say, wrong } = option;
        return (
          <button
            key={say}
            type="button"
            className={cx(textStyles.answer, styles.option, isRevealed && (wrong ? styles.wrong : styles.right))}
            aria-pressed={isRevealed ? undefined : picked === index}
            aria-current={open === index || undefined}
            aria-keyshortcuts={String(index + 1)}
            onClick={() => onPress(index)}
          >
            <span className={cx(textStyles.number, styles.mark)} aria-hidden="true">
              {!isRevealed ? index + 1 : wrong ? <CrossIcon size={12} /> : <CheckIcon size={14} />}
            </span>
            <span className={styles.say}>{say}</span>
            {isRevealed && (
              <strong className={styles.result}>
                <VisuallyHidden>{wrong ? ' fails: ' : ' works: '}</VisuallyHidden>
                <OptionText option={option} text={option.result} />
              </strong>
            )}
          </button>
        );
      })}
    </div>
  );
}

/** Markup whose placeholders are about the option's run, at its verdict. */
export function OptionText({ option, text }: { readonly option: OptionRun; readonly text: string }) {
  const world = useSession((state) => state.world);
  const { scenario, metrics, secondMetrics } = playToVerdict(world, option.scenario, option.rule);
  return (
    <InlineMarkup run={scenario} metrics={metrics} secondMetrics={secondMetrics}>
      {text}
    </InlineMarkup>
  );
}
