import styles from './AnswerButtons.module.css';

type Props = {
  readonly answers: readonly { readonly text: string }[];
  readonly lang?: string | undefined;
  readonly chosen?: number | undefined;
  readonly onChoose: (index: number) => void;
  /** The page binds each answer's number as a key. */
  readonly hasShortcuts?: boolean;
};

export function AnswerButtons({ answers, lang, chosen, onChoose, hasShortcuts }: Props) {
  return (
    <div className={styles.answers} data-answers="">
      {answers.map(({ text }, index) => (
        <button
          key={text}
          type="button"
          dir="auto"
          lang={lang}
          className={styles.answer}
          aria-pressed={chosen === index}
          aria-keyshortcuts={hasShortcuts ? String(index + 1) : undefined}
          onClick={() => onChoose(index)}
        >
          <span className={styles.number} aria-hidden="true">
            {index + 1}
          </span>
          {text}
        </button>
      ))}
    </div>
  );
}
