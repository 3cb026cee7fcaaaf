import { useEffect, useRef, useState } from 'react';
import { sumBy } from '#common/utils/math.ts';
import { getErrorMessage } from '#common/utils/values.ts';
import type { Challenge, ChallengeGoal } from '#engine/curriculum/challenge.ts';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import { Button } from '../../../ui/index.ts';
import { getGoalTestScenario, useChallengeSettings } from '../challengeSettings.ts';
import { runBatch } from '../runBatch.ts';
import { useStepTask } from '../stepTask.ts';
import { OpenScenarioButton } from './OpenScenarioButton.tsx';
import styles from './parts.module.css';

/** One goal's results: for each check, how many runs met it and the first seed that didn't. */
type Tally = {
  readonly runs: number;
  readonly checks: readonly { readonly met: number; readonly firstFailingSeed?: number }[];
};

const createTallies = (goals: readonly ChallengeGoal[]): readonly Tally[] =>
  goals.map((goal) => ({ runs: 0, checks: goal.checks.map(() => ({ met: 0 })) }));

type SeedSweepProps = {
  readonly challenge: Challenge;
  /** The step's button starts it. */
  readonly isStepTask: boolean;
};

/** Runs the chosen settings with many seeds, and shows how often each check passes. */
export function SeedSweep({ challenge, isStepTask }: SeedSweepProps) {
  const { goals, runCount = 1 } = challenge;
  const settings = useChallengeSettings(challenge);
  const [tallies, setTallies] = useState(() => createTallies(goals));
  const [state, setState] = useState<'idle' | 'running' | 'done'>('idle');
  const [errorMessage, setErrorMessage] = useState<string>();
  const latestSweepId = useRef(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: changing a setting cancels the runs and clears their counts.
  useEffect(() => {
    latestSweepId.current++;
    setState('idle');
    setTallies(createTallies(goals));
    return () => {
      latestSweepId.current++;
    };
  }, [settings, goals]);

  const run = async () => {
    const sweepId = ++latestSweepId.current;
    const isCancelled = () => latestSweepId.current !== sweepId;
    setTallies(createTallies(goals));
    setErrorMessage(undefined);
    setState('running');
    try {
      for (const [goalIndex, goal] of goals.entries()) {
        const scenario = getGoalTestScenario(challenge, goal, settings, 1);
        const variations = Array.from({ length: runCount }, (_, k) => ({ seed: k + 1, vary: {} }));
        let tally: Tally = createTallies([goal])[0]!;
        await runBatch(
          scenario,
          variations,
          (line) => {
            if (isCancelled()) return;
            const result: RunResult = { ...line, scenario: { ...scenario, seed: line.seed }, final: { processes: {} } };
            tally = {
              runs: tally.runs + 1,
              checks: tally.checks.map((check, index) => {
                if (goal.checks[index]!.met(result)) return { ...check, met: check.met + 1 };
                return { ...check, firstFailingSeed: check.firstFailingSeed ?? line.seed };
              }),
            };
            const snapshot = tally;
            setTallies((previous) => previous.map((tally, index) => (index === goalIndex ? snapshot : tally)));
          },
          isCancelled,
        );
        if (isCancelled()) return;
      }
      setState('done');
    } catch (error) {
      if (isCancelled()) return;
      setErrorMessage(getErrorMessage(error));
      setState('idle');
    }
  };
  const runs = sumBy(tallies, (tally) => tally.runs);
  const label = `Run ${runCount} seeds`;
  const task = { label, isOptional: true, isDisabled: state === 'running', isDone: state === 'done', onPress: run };
  useStepTask(isStepTask ? task : undefined);
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    if (state === 'running') root.current?.scrollIntoView?.({ block: 'nearest' });
  }, [state]);
  const hasStarted = state !== 'idle' || runs > 0;
  return (
    <section ref={root} className={styles.seedSweep} aria-label={`${runCount} seeds`}>
      <p className={styles.muted}>
        Each situation above runs only once. Run more seeds, under rougher conditions, to see which goals depend on
        luck. Some goals may occasionally fail whatever settings you choose.
      </p>
      {state === 'idle' && !isStepTask && <Button onClick={run}>{label}</Button>}
      {state === 'running' && (
        <Button
          onClick={() => {
            latestSweepId.current++;
            setState('idle');
          }}
        >{`Stop (${runs} of ${runCount * goals.length})`}</Button>
      )}
      {errorMessage && <p role="alert">{`The runs failed to start: ${errorMessage}`}</p>}
      <p role="status" className={styles.muted}>
        {state === 'done' ? `${runs} runs finished.` : ''}
      </p>
      {hasStarted &&
        goals.map((goal, goalIndex) => {
          const tally = tallies[goalIndex]!;
          return (
            <section key={goal.preset} className={styles.goal}>
              <h4>{goal.title}</h4>
              <ul className={styles.tallies}>
                {goal.checks.map((check, index) => {
                  const { met, firstFailingSeed } = tally.checks[index]!;
                  return (
                    <li key={check.sentence}>
                      <span className={styles.tallyLine}>
                        <span>{check.sentence}</span>
                        <strong>{tally.runs === 0 ? '–' : `${met} of ${tally.runs}`}</strong>
                      </span>
                      <span className={styles.tally} aria-hidden="true">
                        <span style={{ width: `${(met / runCount) * 100}%` }} data-good />
                        <span style={{ width: `${((tally.runs - met) / runCount) * 100}%` }} />
                      </span>
                      {firstFailingSeed !== undefined && (
                        <OpenScenarioButton scenario={getGoalTestScenario(challenge, goal, settings, firstFailingSeed)}>
                          {`Watch seed ${firstFailingSeed}, where it failed`}
                        </OpenScenarioButton>
                      )}
                    </li>
                  );
                })}
              </ul>
            </section>
          );
        })}
    </section>
  );
}
