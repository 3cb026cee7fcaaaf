import { useEffect, useRef, useState } from 'react';
import { FAULT_KIND_LABELS } from '#runs/analysis/randomFaults.ts';
import type { BrokenRun, StressTestProgress } from '#runs/grader/messages.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { type Exercise, withStopAtFailure } from '#worlds/common/exercises/exercise.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { Button, PlayIcon } from '../../ui/index.ts';
import { useLessonHost } from '../lessons/lessonContext.ts';
import { useStepTask } from '../lessons/stepTask.ts';
import styles from './CodeExercise.module.css';
import { runCode } from './runCode.ts';

const RUN_COUNT = 100;
const LABEL = `Stress-test with ${RUN_COUNT} runs`;

type State = {
  /** The latest progress report. */
  readonly progress?: StressTestProgress;
  /** The failed runs, by run index. */
  readonly broken: ReadonlyMap<number, BrokenRun>;
  readonly isFinished: boolean;
  /** An error in the user's code. */
  readonly codeError?: CodeError;
};

/** Stress-tests a rule with 100 runs that vary the seed, network conditions and faults. */
export function StressTest({
  exercise,
  code,
  isStepTask = false,
}: {
  readonly exercise: Exercise;
  readonly code: string;
  /** The step's button starts it. */
  readonly isStepTask?: boolean;
}) {
  const { onOpen } = useLessonHost();
  const participant = useParticipant();
  const [state, setState] = useState<State>();
  const stop = useRef(() => {});
  // biome-ignore lint/correctness/useExhaustiveDependencies: editing the code cancels the runs and clears their counts.
  useEffect(() => {
    setState(undefined);
    return () => stop.current();
  }, [code]);
  const start = () => {
    stop.current();
    let last: StressTestProgress | undefined;
    setState({ broken: new Map(), isFinished: false });
    stop.current = runCode({ do: 'attack', exercise: exercise.id, code, runs: RUN_COUNT }, (event) => {
      if (event.kind === 'mistake') setState((previous) => previous && { ...previous, codeError: event.mistake });
      // The counts of a run that timed out are incomplete, so the presenter doesn't get them.
      if (event.kind === 'mistake' && event.mistake.isTimeout) last = undefined;
      if (event.kind === 'attacked') {
        last = event.attacked;
        setState(
          (previous) =>
            previous && {
              ...previous,
              progress: event.attacked,
              broken: new Map([...previous.broken, ...event.attacked.broken]),
            },
        );
      }
      if (event.kind === 'over' && last !== undefined) participant?.reportAttack(exercise.id, last);
      if (event.kind === 'over') setState((previous) => previous && { ...previous, isFinished: true });
    });
  };
  const openRun = ({ scenario, fault }: BrokenRun) => {
    allowCode(code);
    onOpen(withStopAtFailure(scenario, fault));
  };
  const { runs = 0, held: totalPassed = 0, checks = [] } = state?.progress ?? {};
  const isRunning = state !== undefined && !state.isFinished;
  // After a timeout, the step's button offers the stress test again.
  const isDone = state?.isFinished === true && !state.codeError?.isTimeout;
  const task = { label: LABEL, isOptional: true, isDisabled: isRunning, isDone, onPress: start };
  useStepTask(isStepTask ? task : undefined);
  const root = useRef<HTMLDivElement>(null);
  const hasCounts = runs > 0;
  // The step's button starts the test from outside the scrolling panel, and the results grow until the end.
  useEffect(() => {
    if (isRunning || hasCounts) root.current?.scrollIntoView?.({ block: 'nearest' });
  }, [isRunning, hasCounts]);
  return (
    <div ref={root} className={styles.stressTest}>
      {isStepTask && !state && (
        <p>One passing run doesn’t prove much. Does the rule also pass with other seeds and random faults?</p>
      )}
      {!isRunning && !isStepTask && (
        <Button icon={<PlayIcon />} onClick={start}>
          {LABEL}
        </Button>
      )}
      {isRunning && (
        <Button
          onClick={() => {
            stop.current();
            setState(undefined);
          }}
        >
          Stop
        </Button>
      )}
      {state && (
        <>
          <ul className={styles.runs} aria-label="All runs">
            {Array.from({ length: runs }, (_, run) => {
              const brokenRun = state.broken.get(run);
              return (
                <li key={run}>
                  {brokenRun && (
                    <button
                      type="button"
                      title={brokenRun.fault.because}
                      aria-label={`Run ${run + 1}: ${brokenRun.fault.because}`}
                      onClick={() => openRun(brokenRun)}
                    />
                  )}
                </li>
              );
            })}
          </ul>
          <ul className={styles.list}>
            {checks.map(({ id, title, held, first }) => (
              <li key={id}>
                <span className={styles.tallyLine}>
                  <span>{title}</span>
                  <strong>{`${held} of ${runs}`}</strong>
                </span>
                {first && (
                  <span className={styles.reason}>
                    {`${first.fault.because} `}
                    <Button size="small" onClick={() => openRun(first)}>
                      See it happen
                    </Button>
                  </span>
                )}
              </li>
            ))}
          </ul>
          <p role="status">
            {state.isFinished &&
              (state.codeError
                ? `${state.codeError.line === undefined ? '' : `Line ${state.codeError.line}: `}${state.codeError.sentence}`
                : `${totalPassed} of ${runs} runs pass. ${describeCoverage(exercise)}`)}
          </p>
          {isDone && !state.codeError && exercise.stressTestLesson && <p>{exercise.stressTestLesson}</p>}
        </>
      )}
    </div>
  );
}

/** Describes what was tested, since the counts prove nothing beyond that. */
function describeCoverage({ testCases, randomFaults }: Exercise): string {
  const kinds = randomFaults.testCase.faults?.kinds.map((kind) => FAULT_KIND_LABELS[kind]) ?? ['random faults'];
  return `The test covered ${testCases.length} situations with ${RUN_COUNT} seeds each, and ${RUN_COUNT} runs with ${new Intl.ListFormat('en').format(kinds)}.`;
}
