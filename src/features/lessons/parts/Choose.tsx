import { useEffect, useState } from 'react';
import type { RunResult } from '../../../analysis/run.ts';
import type { Challenge } from '../../../curriculum/challenge.ts';
import { worldOf } from '../../../state/catalogues.ts';
import { LampGlyph } from '../../../ui/index.ts';
import { ParameterControl } from '../../panels/Controls/ParameterControl.tsx';
import { choose, presetOfGoal, scenarioOf, useChosen } from '../chosen.ts';
import { runMany } from '../lab.ts';
import { OpenScenario } from './Open.tsx';
import styles from './parts.module.css';

/** The situations are run this long after the last change. */
const SETTLED_MS = 300;

/** Choosing settings that keep the promises, with every situation run at once, each on its own seed. */
export function Choose({ challenge }: { readonly challenge: Challenge }) {
  const { choices, goals, readout } = challenge;
  const chosen = useChosen(challenge);
  const world = worldOf(presetOfGoal(goals[0]!).world);
  const [met, setMet] = useState<readonly (readonly boolean[] | undefined)[]>([]);
  const [trouble, setTrouble] = useState<string>();
  useEffect(() => {
    let isGone = false;
    setMet([]);
    setTrouble(undefined);
    const runAll = async () => {
      for (const [place, goal] of challenge.goals.entries()) {
        const scenario = scenarioOf(challenge, goal, chosen);
        await runMany(
          scenario,
          [{ seed: scenario.seed, vary: {} }],
          (line) => {
            const result: RunResult = { ...line, scenario, final: { processes: {} } };
            const answers = goal.checks.map((check) => check.met(result));
            if (!isGone) setMet((before) => Object.assign([...before], { [place]: answers }));
          },
          () => isGone,
        );
      }
    };
    const timer = setTimeout(() => runAll().catch((error: Error) => isGone || setTrouble(error.message)), SETTLED_MS);
    return () => {
      isGone = true;
      clearTimeout(timer);
    };
  }, [challenge, chosen]);
  if (world === undefined) return null;
  return (
    <div className={styles.choose}>
      {choices.map((name) => {
        const parameter = world.parameters.find((one) => one.name === name);
        return (
          parameter && (
            <ParameterControl
              key={name}
              parameter={parameter}
              value={chosen[name] ?? parameter.default}
              changed={false}
              onCommit={(value) => choose(challenge, name, value)}
            />
          )
        );
      })}
      {readout && <p role="status">{readout(scenarioOf(challenge, goals[0]!, chosen))}</p>}
      {trouble && <p role="alert">{`The runs failed to start: ${trouble}`}</p>}
      <div className={styles.goals}>
        {goals.map((goal, place) => (
          <section key={goal.preset} className={styles.goal}>
            <h4>{goal.title}</h4>
            <ul>
              {goal.checks.map((check, index) => {
                const is = met[place]?.[index];
                return (
                  <li key={check.sentence}>
                    <LampGlyph state={is === undefined ? 'pending' : is ? 'kept' : 'broken'} />
                    <span>
                      {check.sentence}
                      <span className={styles.soft}>
                        {is === undefined ? !trouble && ' running …' : is ? ' Yes.' : ' No.'}
                      </span>
                    </span>
                  </li>
                );
              })}
            </ul>
            <OpenScenario scenario={scenarioOf(challenge, goal, chosen)}>Watch it with these settings</OpenScenario>
          </section>
        ))}
      </div>
      <p className={styles.soft}>
        Each situation runs once here, with its own seed. In the stage Test it runs a hundred times.
      </p>
    </div>
  );
}
