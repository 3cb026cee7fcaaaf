import { useEffect, useEffectEvent, useState } from 'react';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import type { Exercise, Hint } from '#worlds/common/exercises/exercise.ts';
import { runCode } from './runCode.ts';

const DEBOUNCE_MS = 300;

export type GradingState = {
  /** The latest result of each test case, which may be from the previous code. */
  readonly testCases: ReadonlyMap<string, GradedTestCase>;
  /** The error in the current code. The simulation keeps using the last version that ran. */
  readonly codeError?: CodeError | undefined;
  /** The run in which the rule failed, up to the error. */
  readonly crashedRun?: GradedTestCase | undefined;
  /** The first lines of console output from the last grading, and the total line count. */
  readonly consoleOutput?: { readonly lines: readonly string[]; readonly count: number } | undefined;
  /** Whether grading of the current code has finished. */
  readonly isFinished: boolean;
};

/** Grades the code in every test case as it is edited, and again at `retry`. `onGraded` is called with each result. */
export function useGrading(
  exercise: Exercise,
  code: string,
  onGraded: (graded: GradedTestCase) => void,
): GradingState & { readonly retry: () => void } {
  const [retryCount, setRetryCount] = useState(0);
  const [state, setState] = useState<GradingState>({ testCases: new Map(), isFinished: false });
  const reportGraded = useEffectEvent(onGraded);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a retry grades the same code again.
  useEffect(() => {
    let stop = () => {};
    setState((previous) => ({ ...previous, isFinished: false }));
    // The first test case with an error is shown, whatever the later ones do.
    let crash: Pick<GradingState, 'codeError' | 'crashedRun'> = {};
    let consoleOutput: GradingState['consoleOutput'];
    const timer = setTimeout(() => {
      stop = runCode({ do: 'try', exercise: exercise.id, code }, (event) => {
        if (event.kind === 'mistake')
          setState((previous) => ({ ...previous, codeError: event.mistake, crashedRun: undefined }));
        if (event.kind === 'tried') {
          const { tried: graded, mistake: codeError } = event;
          if (codeError !== undefined) {
            if (crash.codeError === undefined) crash = { codeError, crashedRun: graded };
            return setState((previous) => ({ ...previous, ...crash }));
          }
          setState(({ testCases }) => ({
            testCases: new Map(testCases).set(graded.testCase, graded),
            isFinished: false,
            ...crash,
          }));
          reportGraded(graded);
        }
        if (event.kind === 'printed') consoleOutput = event;
        if (event.kind === 'over') setState((previous) => ({ ...previous, consoleOutput, isFinished: true }));
      });
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [exercise, code, retryCount]);
  return { ...state, retry: () => setRetryCount((count) => count + 1) };
}

/** Whether the current code passes every check. */
export const passesAllChecks = ({ testCases, codeError, isFinished }: GradingState): boolean =>
  isFinished &&
  codeError === undefined &&
  [...testCases.values()].every(({ checks }) => checks.every(({ fault }) => !fault));

/** A check's state, and the run that demonstrates it. */
export function getCheckStatus(grading: GradingState, { checks }: Exercise, id: string) {
  const { testCases } = checks.find((check) => check.id === id)!;
  const runs = testCases.flatMap((testCase) => grading.testCases.get(testCase) ?? []);
  const broken = runs.find((run) => run.checks.some((check) => check.id === id && check.fault));
  const isKnown = broken !== undefined || runs.length === testCases.length;
  const fault = broken?.checks.find((check) => check.id === id)?.fault;
  const state = isKnown ? (fault ? 'broken' : 'kept') : 'pending';
  return { run: broken ?? runs[0], fault, state } as const;
}

/** The next hint, preferring those about checks that don't pass yet. */
export function getNextHint(
  exercise: Exercise,
  revealedHints: readonly Hint[],
  grading: GradingState | undefined,
): Hint | undefined {
  const remaining = exercise.hints.filter((hint) => !revealedHints.includes(hint));
  return (
    remaining.find(({ checkId: about }) => !grading || getCheckStatus(grading, exercise, about).state !== 'kept') ??
    remaining[0]
  );
}
