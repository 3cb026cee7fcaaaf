import { useEffect, useMemo, useState } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { POLICY_BENCHMARK_MS, type PolicyBenchmark, policyBenchmarks } from '#worlds/load-balancing/teaching/days.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { usePreset } from '../../state/useCatalogue.ts';
import { cx } from '../../ui/index.ts';
import styles from '../lessons/parts/parts.module.css';
import { type PolicyRun, runPolicies } from '../lessons/policies.ts';
import { SavedRuleRun } from './lazyExercises.ts';

/** The benchmark's scenario, without its side-by-side comparison. */
function createBenchmarkScenario({ preset }: PolicyBenchmark): Scenario {
  const { compare: _, ...benchmark } = getLoadedPreset(preset)!;
  return { ...benchmark, untilMs: POLICY_BENCHMARK_MS };
}

/**
 * Table of every policy on every benchmark of Workshop 2, simulated on mount. Highlights the best result of each
 * benchmark and adds the learner's rule.
 */
export function PolicyTable() {
  const [runs, setRuns] = useState<readonly (readonly PolicyRun[])[]>([]);
  const [errorMessage, setErrorMessage] = useState<string>();
  const isLoaded = usePreset(policyBenchmarks[0]!.preset) !== undefined;
  useEffect(() => {
    if (!isLoaded) return;
    let isCancelled = false;
    const runAll = async () => {
      for (const benchmark of policyBenchmarks) {
        const done = await runPolicies(createBenchmarkScenario(benchmark), () => isCancelled);
        if (isCancelled) return;
        setRuns((previous) => [...previous, done]);
      }
    };
    setRuns([]);
    runAll().catch((error: Error) => !isCancelled && setErrorMessage(error.message));
    return () => {
      isCancelled = true;
    };
  }, [isLoaded]);
  if (errorMessage) return <p role="alert">{`The runs failed to start: ${errorMessage}`}</p>;
  if (runs.length === 0) return <p className={styles.muted}>Running the policies …</p>;
  return (
    <table className={cx(styles.strip, styles.policies)}>
      <caption
        className={styles.muted}
      >{`Only the first ${POLICY_BENCHMARK_MS / 1_000} seconds of each day are counted.`}</caption>
      <thead>
        <tr>
          {runs[0]!.map(({ id, label }) => (
            <th key={id} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      {policyBenchmarks.map((benchmark, index) => (
        <BenchmarkRow key={benchmark.preset} benchmark={benchmark} runs={runs[index]} />
      ))}
    </table>
  );
}

function BenchmarkRow({
  benchmark,
  runs,
}: {
  readonly benchmark: PolicyBenchmark;
  readonly runs: readonly PolicyRun[] | undefined;
}) {
  const scenario = useMemo(() => createBenchmarkScenario(benchmark), [benchmark]);
  const values = runs?.map(({ measures }) => formatMetric(benchmark, Number(measures[benchmark.metricId])));
  const best = values && Math[benchmark.isHigherBetter ? 'max' : 'min'](...values.map(Number));
  return (
    <tbody className={styles.rowGroup}>
      <tr>
        <th scope="rowgroup" colSpan={6}>
          {benchmark.title} <span className={styles.muted}>{benchmark.metricLabel}</span>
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
        <SavedRuleRun exercise="choose-worker" scenario={scenario}>
          {({ line, ruleError }) => (
            <tr>
              <td colSpan={6} className={styles.value}>
                {'Your rule: '}
                {ruleError ?? (
                  <strong>{line ? formatMetric(benchmark, Number(line.measures[benchmark.metricId])) : '…'}</strong>
                )}
              </td>
            </tr>
          )}
        </SavedRuleRun>
      )}
    </tbody>
  );
}

const formatMetric = ({ metricId }: PolicyBenchmark, value: number): string =>
  metricId.endsWith('Ms') ? (value / 1_000).toFixed(1) : String(value);
