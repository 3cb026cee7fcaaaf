import { createContext, use, useEffect, useLayoutEffect, useRef } from 'react';

/** What the learner has to do in a step: run the checks, start the stress test, or send an answer. */
export type StepTask = {
  readonly label: string;
  readonly onPress: () => void;
  readonly isDisabled?: boolean;
  /** The exercise is passed and this task is an extra, so *Next* stands beside it. */
  readonly isOptional?: boolean;
  /** Once the task is done, the primary button leads to the next step. */
  readonly isDone: boolean;
};

export const RUN_CHECKS_LABEL = 'Run checks';

export const StepTaskContext = createContext<(task: StepTask | undefined) => void>(() => {});

/** Offers a task for the panel's primary button. */
export function useStepTask(task: StepTask | undefined): void {
  const setTask = use(StepTaskContext);
  const latest = useRef(task);
  useLayoutEffect(() => {
    latest.current = task;
  });
  const { label, isDisabled = false, isOptional = false, isDone = false } = task ?? {};
  useEffect(() => {
    if (label === undefined) return;
    setTask({ label, isDisabled, isOptional, isDone, onPress: () => latest.current?.onPress() });
    return () => setTask(undefined);
  }, [setTask, label, isDisabled, isOptional, isDone]);
}
