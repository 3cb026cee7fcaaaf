import { useState } from 'react';
import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import { listEarlierLevels } from '#worlds/common/programs/program.ts';
import { AnswerButtons } from '../../ui/AnswerButtons.tsx';
import { Button, Dialog } from '../../ui/index.ts';
import { Label } from '../../ui/Label.tsx';
import styles from './LevelQuestion.module.css';
import type { RunStore } from './pageStore.ts';
import { findStagedQuestion, type GivenAnswer, type ProgramStore } from './programStore.ts';

type Props = { readonly store: ProgramStore };

/** Takes the brief's place while the rules are hidden. The question waits until the failure has played. */
export function LevelQuestion({ store, onReveal }: Props & { readonly onReveal: (answer?: number) => void }) {
  const state = useStore(store);
  const question = state.isHarmShown ? findStagedQuestion(state) : undefined;
  return (
    <section className={styles.question} aria-label="Question">
      <p aria-live="polite">{question?.text ?? state.level.opening!.brief}</p>
      {question && <AnswerButtons answers={question.answers} onChoose={onReveal} />}
      <footer>
        {!question && state.ranCode !== undefined && (
          <Button size="small" onClick={store.showQuestion}>
            Show the question
          </Button>
        )}
        <Button kind="plain" size="small" onClick={() => onReveal()}>
          Show the rule
        </Button>
        {question && <small>To look again, select a step below the picture, or use “Step back”.</small>}
      </footer>
    </section>
  );
}

export function AnswerResult({ answer: { question, index } }: { readonly answer: GivenAnswer }) {
  const [showsAll, setShowsAll] = useState(false);
  const chosen = question.answers[index]!;
  const right = question.answers.find(({ isRight }) => isRight)!;
  return (
    <section className={styles.result} aria-label="Your answer">
      {chosen !== right && (
        <p data-right="false">
          <b>
            <Label>Not quite</Label> “{chosen.text}”.
          </b>{' '}
          {keepUnitsAttached(chosen.explanation)}
        </p>
      )}
      <p data-right="true">
        <b>
          <Label>{chosen === right ? 'Right' : 'The answer'}</Label> {right.text}.
        </b>{' '}
        {right.explanation}{' '}
        <button type="button" className={styles.link} aria-haspopup="dialog" onClick={() => setShowsAll(true)}>
          Why not the others?
        </button>
      </p>
      {showsAll && (
        <Dialog title="All answers" onClose={() => setShowsAll(false)}>
          <div className={styles.result}>
            <p>{question.text}</p>
            {question.answers.map(({ text, explanation, isRight = false }) => (
              <p key={text} data-right={isRight}>
                <b>
                  <Label>{isRight ? 'Right' : 'Wrong'}</Label> {text}.
                </b>{' '}
                {keepUnitsAttached(explanation)}
              </p>
            ))}
          </div>
        </Dialog>
      )}
    </section>
  );
}

/** Says that the stage doesn't show the learner's code, and why. */
export function ExampleNotice({ store }: { readonly store: RunStore }) {
  const { level, results, mistake } = useStore(store);
  const previous = listEarlierLevels(store.program, level).at(-1)!;
  function describeOwnCode(): string {
    if (mistake !== undefined) return 'has an error';
    if (results[level.id] === undefined) return 'doesn’t fail this way';
    return results[level.id] === 'passed' ? 'already passes' : 'fails differently';
  }
  return (
    <p className={styles.example}>
      Your code {describeOwnCode()}, so this run uses our solution to “{previous.title}”.{' '}
      {mistake === undefined && (
        <button type="button" className={styles.link} onClick={() => store.showLevel(false)}>
          Show my run
        </button>
      )}{' '}
      {store.kind === 'browser' && results[level.id] !== 'passed' && (
        <Button
          size="small"
          title="You can get your own code back from “Versions”."
          onClick={() => store.replaceCode(previous.solution)}
        >
          Start from that solution
        </Button>
      )}
    </p>
  );
}
