import { useLayoutEffect, useRef } from 'react';
import type { StoryStep } from '../../stories/story.ts';
import styles from './Story.module.css';
import { StoryText } from './StoryText.tsx';

/** The moments of the screens. Steps that share a moment share a screen. */
export const listStepMoments = (steps: readonly StoryStep[]): readonly number[] => [
  ...new Set(steps.map(({ atMicros }) => atMicros)),
];

/** What the picture highlights on a screen. */
export const getSubjectAt = (steps: readonly StoryStep[], micros: number): string =>
  steps.flatMap(({ atMicros, subject }) => (atMicros === micros ? subject : [])).join(' ');

type Props = { readonly steps: readonly StoryStep[]; readonly question: string | undefined; readonly atMicros: number };

/** The steps up to a moment, as a growing list. A screen reader announces those that are added. */
export function StepList({ steps, question, atMicros }: Props) {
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
            <StoryText text={step.text} />
          </li>
        ))}
    </ol>
  );
}
