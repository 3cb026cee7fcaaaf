import { useEffect, useMemo, useState } from 'react';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { presetHere } from '../../state/catalogues.ts';
import { usePreset } from '../../state/useCatalogue.ts';
import { cx, lazyComponent } from '../../ui/index.ts';
import { POLICY_BENCHMARK_MS, type PolicyBenchmark, policyBenchmarks } from '../../worlds/distribution/lesson/days.ts';
import styles from '../lessons/parts/parts.module.css';
import { type PolicyRun, runPolicies } from '../lessons/policies.ts';
import type { OwnRunProps } from './OwnRun.tsx';

const OwnRun = lazyComponent<OwnRunProps>('your own rule', () => import('./OwnRun.tsx'), { silent: true });

/** One run of the day, alone. */
function scenarioOf({ preset }: PolicyBenchmark): Scenario {
  const { compare: _, ...day } = presetHere(preset)!;
  return { ...day, untilMs: POLICY_BENCHMARK_MS };
}

/** Every policy on every day of Workshop 2. The runs are made here and now; the best of each day is marked, and the rule that this person wrote stands below. */
export function Policies() {
  const [runs, setRuns] = useState<readonly (readonly PolicyRun[])[]>([]);
  const [trouble, setTrouble] = useState<string>();
  const isHere = usePreset(policyBenchmarks[0]!.preset) !== undefined;
  useEffect(() => {
    if (!isHere) return;
    let isGone = false;
    const runAll = async () => {
      for (const day of policyBenchmarks) {
        const done = await runPolicies(scenarioOf(day), () => isGone);
        if (isGone) return;
        setRuns((before) => [...before, done]);
      }
    };
    setRuns([]);
    runAll().catch((error: Error) => !isGone && setTrouble(error.message));
    return () => {
      isGone = true;
    };
  }, [isHere]);
  if (trouble) return <p role="alert">{`The runs could not be made: ${trouble}`}</p>;
  if (runs.length === 0) return <p className={styles.soft}>The policies are at work …</p>;
  return (
    <table className={cx(styles.strip, styles.policies)}>
      <thead>
        <tr>
          {runs[0]!.map(({ id, label }) => (
            <th key={id} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      {policyBenchmarks.map((day, place) => (
        <DayRow key={day.preset} day={day} runs={runs[place]} />
      ))}
    </table>
  );
}

function DayRow({ day, runs }: { readonly day: PolicyBenchmark; readonly runs: readonly PolicyRun[] | undefined }) {
  const scenario = useMemo(() => scenarioOf(day), [day]);
  const values = runs?.map(({ measures }) => inWords(day, Number(measures[day.figure])));
  const best = values && Math[day.isMoreBetter ? 'max' : 'min'](...values.map(Number));
  return (
    <tbody className={styles.rung}>
      <tr>
        <th scope="rowgroup" colSpan={6}>
          {day.title} <span className={styles.soft}>{day.says}</span>
        </th>
      </tr>
      <tr>
        {runs?.map(({ id }, i) => (
          <td key={id} className={styles.value}>
            {Number(values![i]) === best ? <mark>{values![i]}</mark> : values![i]}
          </td>
        )) ?? <td colSpan={6}>…</td>}
      </tr>
      {runs && (
        <OwnRun exercise="choose-worker" scenario={scenario}>
          {({ line, mistake }) => (
            <tr>
              <td colSpan={6} className={styles.value}>
                {'Your rule: '}
                {mistake ?? <strong>{line ? inWords(day, Number(line.measures[day.figure])) : '…'}</strong>}
              </td>
            </tr>
          )}
        </OwnRun>
      )}
    </tbody>
  );
}

const inWords = ({ figure }: PolicyBenchmark, value: number): string =>
  figure.endsWith('Ms') ? (value / 1_000).toFixed(1) : String(value);
