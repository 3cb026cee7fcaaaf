import { useLayoutEffect, useRef } from 'react';
import styles from './Story.module.css';
import { StoryText } from './StoryText.tsx';
import type { ShownStep } from './steps.ts';

type Props = {
  readonly steps: readonly ShownStep[];
  readonly question: string | undefined;
  readonly atMicros: number;
  /** The language of the author's steps. */
  readonly lang?: string | undefined;
};

/** The steps up to a moment, as a growing list. A screen reader announces those that are added. */
export function StepList({ steps, question, atMicros, lang }: Props) {
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each moment has other current steps.
  useLayoutEffect(() => {
    // The last call wins, so the first current step stays in view if they don't all fit.
    for (const step of [...list.current!.querySelectorAll('[aria-current]')].reverse())
      step.scrollIntoView?.({ block: 'nearest' });
  }, [atMicros]);
  const firstCase = steps.find(({ kind }) => kind === 'case');
  return (
    <ol ref={list} className={styles.list}>
      {steps
        .filter((step) => step.atMicros <= atMicros)
        .map((step, index) => (
          <li key={index} aria-current={step.atMicros === atMicros ? 'step' : undefined}>
            {question && step === firstCase && <em className={styles.question}>{question} </em>}
            {step.kind === 'measured' && <span className={styles.tag}>Measured</span>}{' '}
            {step.kind === 'author' ? (
              <p className={styles.authors} dir="auto" lang={lang}>
                {step.text}
              </p>
            ) : (
              <StoryText text={step.text} />
            )}
          </li>
        ))}
    </ol>
  );
}
