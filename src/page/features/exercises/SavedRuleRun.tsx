import { type ReactNode, useEffect, useState } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SweepLine } from '#runs/analysis/sweep.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { useIsCodeHeld } from '../../state/heldCode.ts';
import { runBatch } from '../lessons/runBatch.ts';
import { runCode } from './runCode.ts';
import { useRuleCode } from './savedRule.ts';

/** The result of running the learner's rule. */
export type SavedRuleOutcome = {
  /** The scenario with the rule's recorded decisions. Undefined while recording. */
  readonly scenario?: Scenario;
  readonly line?: SweepLine;
  /** The rule's error message. */
  readonly ruleError?: string;
  /** Runs the rule again. Set only after a timeout. */
  readonly retry?: () => void;
};

export type SavedRuleRunProps = {
  readonly exercise: string;
  /** The scenario to run the rule in. */
  readonly scenario: Scenario;
  readonly children: (outcome: SavedRuleOutcome) => ReactNode;
};

/** Runs a scenario with the rule saved in the Implement stage. Renders nothing if there is none, or if it is held. */
export default function SavedRuleRun({ exercise: id, scenario, children }: SavedRuleRunProps) {
  const exercise = exercises.find((candidate) => candidate.id === id)!;
  const saved = useRuleCode(exercise);
  const code = useIsCodeHeld(saved) ? undefined : saved;
  const [outcome, setOutcome] = useState<SavedRuleOutcome>({});
  const [retryCount, setRetryCount] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a retry runs the same code again.
  useEffect(() => {
    if (code === undefined) return;
    let isCancelled = false;
    setOutcome({});
    const retry = () => setRetryCount((count) => count + 1);
    const stop = runCode({ do: 'record', exercise: id, code, scenario }, (event) => {
      if (event.kind === 'mistake')
        setOutcome({ ruleError: event.mistake.sentence, ...(event.mistake.isTimeout && { retry }) });
      if (event.kind !== 'recorded') return;
      const recorded = { ...scenario, rule: event.rule, code };
      allowCode(code);
      setOutcome((previous) => ({ ...previous, scenario: recorded }));
      runBatch(
        recorded,
        [{ seed: scenario.seed, vary: {} }],
        (line) =>
          isCancelled ||
          setOutcome((previous) => (previous.ruleError === undefined ? { ...previous, line } : previous)),
        () => isCancelled,
      ).catch((error: Error) => isCancelled || setOutcome({ ruleError: error.message }));
    });
    return () => {
      isCancelled = true;
      stop();
    };
  }, [id, code, scenario, retryCount]);
  return code === undefined ? null : children(outcome);
}
