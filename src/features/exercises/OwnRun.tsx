import { type ReactNode, useEffect, useState } from 'react';
import type { SweepLine } from '../../analysis/sweep.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { exercises } from '../../worlds/exercises.ts';
import { runMany } from '../lessons/lab.ts';
import { runCode } from './codeTries.ts';
import { useWritten } from './written.ts';

/** What a rule that somebody wrote came to. */
export type OwnOutcome = {
  /** The run with its decisions, to be watched; undefined while they are made. */
  readonly scenario?: Scenario;
  readonly line?: SweepLine;
  /** Why the rule stopped. */
  readonly mistake?: string;
};

export type OwnRunProps = {
  readonly exercise: string;
  /** The run in which everybody follows the rule. */
  readonly scenario: Scenario;
  readonly children: (outcome: OwnOutcome) => ReactNode;
};

/** Runs a scenario by the rule that this person wrote in Implement. Without one there is nothing to see. */
export default function OwnRun({ exercise: id, scenario, children }: OwnRunProps) {
  const exercise = exercises.find((one) => one.id === id)!;
  const { code } = useWritten(exercise);
  const [outcome, setOutcome] = useState<OwnOutcome>({});
  useEffect(() => {
    if (code === undefined) return;
    let isGone = false;
    setOutcome({});
    const stop = runCode({ do: 'record', exercise: id, code, scenario }, (news) => {
      if (news.kind === 'mistake') setOutcome({ mistake: news.mistake.sentence });
      if (news.kind !== 'recorded') return;
      const followed = { ...scenario, rule: news.rule, code };
      allowCode(code);
      setOutcome((before) => ({ ...before, scenario: followed }));
      runMany(
        followed,
        [{ seed: scenario.seed, vary: {} }],
        (line) => isGone || setOutcome((before) => (before.mistake === undefined ? { ...before, line } : before)),
        () => isGone,
      ).catch((error: Error) => isGone || setOutcome({ mistake: error.message }));
    });
    return () => {
      isGone = true;
      stop();
    };
  }, [id, code, scenario]);
  return code === undefined ? null : children(outcome);
}
