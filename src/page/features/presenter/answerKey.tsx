import { type ReactNode, useMemo } from 'react';
import type { Choice } from '#engine/curriculum/choice.ts';
import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getFunctionBody } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { isLibraryText } from '../../state/libraryText.ts';
import { Label } from '../../ui/Label.tsx';
import { getOptionRuns } from '../lessons/choiceRuns.ts';
import { OptionText } from '../lessons/parts/OptionText.tsx';
import { usePlan } from '../lessons/planContext.ts';
import { useStepScenario } from '../lessons/stepRun.ts';
import styles from './answerKey.module.css';
import { describeBet } from './describeBet.ts';
import type { NotesBet } from './notesProtocol.ts';
import { ProgramAnswer } from './ProgramAnswer.tsx';
import { StepMarkup } from './StepMarkup.tsx';

/** What a step asks of the room, and what the facilitator needs to answer it. */
type AnswerKey = {
  readonly question: string;
  /** The question's language, if an author wrote it. */
  readonly lang?: string | undefined;
  readonly label: 'Answer' | 'Solution' | 'Options';
  /** Undefined for an open question. */
  readonly answer: ReactNode;
};

const PROGRAM_QUESTIONS = {
  watch: { question: 'What does the starter need?', label: 'Answer' },
  build: { question: 'Which change passes each level?', label: 'Solution' },
  break: { question: 'What can still go wrong after the last level?', label: 'Answer' },
} as const;

/** Undefined if the step asks nothing. `projectorBet` is the bet that the projector shows, which may not be the step's. */
export function useAnswerKey(step: Step, projectorBet?: NotesBet): AnswerKey | undefined {
  const scenario = useStepScenario(step);
  const { language } = usePlan();
  const text = (markup: string | undefined) => markup && <StepMarkup step={step}>{markup}</StepMarkup>;
  if (step.kind === 'ask') return { question: step.question, label: 'Answer', answer: text(step.answer) };
  if (step.kind === 'code') return getExerciseKey(step.exercise, language === 'csharp');
  if (step.kind === 'program') return { ...PROGRAM_QUESTIONS[step.task], answer: <ProgramAnswer step={step} /> };
  if (!isPlayed(step)) return undefined;
  // A link to the preset of a goal or a choice opens it with its bet.
  if (projectorBet?.answer === undefined) {
    if (step.kind === 'run' && step.goal)
      return { question: step.goal.say, label: 'Solution', answer: text(step.goal.solution) };
    if (step.choice) {
      const answer = scenario && <Options choice={step.choice} preset={scenario} />;
      return { question: step.choice.question, label: 'Options', answer };
    }
  }
  const bet = step.skipsBet ? undefined : (projectorBet ?? (scenario && describeBet(scenario)));
  if (bet?.question === undefined) return undefined;
  const getLang = (field: 'question' | 'answers') =>
    scenario && !isLibraryText(scenario, field) ? scenario.lang : undefined;
  const answer = bet.answer && (
    <p dir="auto" lang={getLang('answers')}>
      <strong>{bet.answer}</strong> {bet.because}
    </p>
  );
  return { question: bet.question, lang: getLang('question'), label: 'Answer', answer };
}

function getExerciseKey(id: string, isCSharpPlan: boolean): AnswerKey | undefined {
  const exercise = exercises.find((candidate) => candidate.id === id);
  if (exercise === undefined) return undefined;
  const letter = 'ABCD'[exercise.multipleChoiceIds.indexOf(exercise.solution.id)];
  const answer = (
    <>
      <p>
        <strong>{`Version ${letter} passes every check.`}</strong> {exercise.lesson}
      </p>
      {isCSharpPlan && (
        <p>
          Laptops open the C# tab. This solution, live editing on the screen and the phones’ versions are TypeScript.
        </p>
      )}
      <pre className={styles.code} translate="no">
        {getFunctionBody(exercise.solution.code)}
      </pre>
    </>
  );
  return { question: exercise.question, label: 'Solution', answer };
}

function Options({ choice, preset }: { readonly choice: Choice; readonly preset: Scenario }) {
  const options = useMemo(() => getOptionRuns(choice, preset), [choice, preset]);
  return (
    <ol className={styles.options}>
      {options.map((option) => {
        const { say, result, wrong } = option;
        const reasons = wrong ? [wrong.because, wrong.rightWhen ?? ''].join(' ') : '**This works in this run.**';
        return (
          <li key={say}>
            <Label>{say}</Label> <OptionText option={option} text={`${result}. ${reasons}`} />
          </li>
        );
      })}
    </ol>
  );
}
