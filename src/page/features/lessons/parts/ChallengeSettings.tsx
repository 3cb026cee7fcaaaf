import { useEffect, useRef, useState } from 'react';
import type { Challenge } from '#engine/curriculum/challenge.ts';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import { getLoadedWorld } from '../../../state/catalogues.ts';
import { StatusIcon } from '../../../ui/index.ts';
import { ParameterControl } from '../../details/Controls/ParameterControl.tsx';
import { getGoalPreset, getGoalScenario, saveChallengeSetting, useChallengeSettings } from '../challengeSettings.ts';
import { runBatch } from '../runBatch.ts';
import { RUN_CHECKS_LABEL, useStepTask } from '../stepTask.ts';
import { OpenScenarioButton } from './OpenScenarioButton.tsx';
import styles from './parts.module.css';
import { SeedSweep } from './SeedSweep.tsx';

const DEBOUNCE_MS = 300;

/**
 * Controls for a challenge's settings. After each change, runs every goal once with its own seed and shows which checks
 * pass.
 */
export function ChallengeSettings({ challenge }: { readonly challenge: Challenge }) {
  const { choices, goals, readout, runCount } = challenge;
  const settings = useChallengeSettings(challenge);
  const world = getLoadedWorld(getGoalPreset(goals[0]!).world);
  const [met, setMet] = useState<readonly (readonly boolean[] | undefined)[]>([]);
  const [errorMessage, setErrorMessage] = useState<string>();
  useEffect(() => {
    let isCancelled = false;
    setMet([]);
    setErrorMessage(undefined);
    const runAll = async () => {
      for (const [goalIndex, goal] of challenge.goals.entries()) {
        const scenario = getGoalScenario(challenge, goal, settings);
        await runBatch(
          scenario,
          [{ seed: scenario.seed, vary: {} }],
          (line) => {
            const result: RunResult = { ...line, scenario, final: { processes: {} } };
            const answers = goal.checks.map((check) => check.met(result));
            if (!isCancelled) setMet((previous) => Object.assign([...previous], { [goalIndex]: answers }));
          },
          () => isCancelled,
        );
      }
    };
    const timer = setTimeout(
      () => runAll().catch((error: Error) => isCancelled || setErrorMessage(error.message)),
      DEBOUNCE_MS,
    );
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [challenge, settings]);
  // The checks run after every change. The button shows their results.
  const results = useRef<HTMLDivElement>(null);
  const isPassed = goals.every((_, index) => met[index]?.every(Boolean));
  const offersSweep = isPassed && runCount !== undefined;
  const showResults = () => results.current?.scrollIntoView?.({ block: 'nearest' });
  useStepTask(offersSweep ? undefined : { label: RUN_CHECKS_LABEL, isDone: isPassed, onPress: showResults });
  if (world === undefined) return null;
  return (
    <div className={styles.choose}>
      {choices.map((name) => {
        const parameter = world.parameters.find((candidate) => candidate.name === name);
        return (
          parameter && (
            <ParameterControl
              key={name}
              parameter={parameter}
              value={settings[name] ?? parameter.default}
              changed={false}
              onCommit={(value) => saveChallengeSetting(challenge, name, value)}
            />
          )
        );
      })}
      {readout && <p role="status">{readout(getGoalScenario(challenge, goals[0]!, settings))}</p>}
      {errorMessage && <p role="alert">{`The runs failed to start: ${errorMessage}`}</p>}
      <div ref={results} className={styles.goals}>
        {goals.map((goal, goalIndex) => (
          <section key={goal.preset} className={styles.goal}>
            <h4>{goal.title}</h4>
            <ul>
              {goal.checks.map((check, index) => {
                const isMet = met[goalIndex]?.[index];
                return (
                  <li key={check.sentence}>
                    <StatusIcon state={isMet === undefined ? 'pending' : isMet ? 'kept' : 'broken'} />
                    <span>
                      {check.sentence}
                      <span className={styles.muted}>
                        {isMet === undefined ? !errorMessage && ' running …' : isMet ? ' Yes.' : ' No.'}
                      </span>
                    </span>
                  </li>
                );
              })}
            </ul>
            <OpenScenarioButton scenario={getGoalScenario(challenge, goal, settings)}>
              Watch it with these settings
            </OpenScenarioButton>
          </section>
        ))}
      </div>
      {runCount !== undefined && <SeedSweep challenge={challenge} isStepTask={offersSweep} />}
    </div>
  );
}
