import { useEffect, useMemo, useState } from 'react';
import { formatMs } from '#common/format/duration.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SweepLine } from '#runs/analysis/sweep.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { createCustomRuleScenario, createRungScenario, ladder } from '#worlds/work-queue/teaching/ladder.ts';
import { usePreset } from '../../state/useCatalogue.ts';
import { Button } from '../../ui/index.ts';
import { OpenScenarioButton } from '../lessons/parts/OpenScenarioButton.tsx';
import styles from '../lessons/parts/parts.module.css';
import { runBatch } from '../lessons/runBatch.ts';
import { SavedRuleRun } from './lazyExercises.ts';

/**
 * Table of lost jobs, duplicates and duration for each step of the reliability ladder and for the learner's rule. All
 * runs use one seed and are simulated on mount.
 */
export function LadderTable() {
  const [lines, setLines] = useState<readonly SweepLine[]>([]);
  const [errorMessage, setErrorMessage] = useState<string>();
  const preset = usePreset(ladder.preset);
  useEffect(() => {
    if (preset === undefined) return;
    let isCancelled = false;
    setLines([]);
    const requests = ladder.rungs.map((_, rung) => ({
      seed: preset.seed,
      vary: createRungScenario(preset, rung).parameters,
    }));
    runBatch(
      createRungScenario(preset, 0),
      requests,
      (line) => {
        if (!isCancelled) setLines((previous) => [...previous, line]);
      },
      () => isCancelled,
    ).catch((error: Error) => {
      if (!isCancelled) setErrorMessage(error.message);
    });
    return () => {
      isCancelled = true;
    };
  }, [preset]);
  const customScenario = useMemo(() => preset && createCustomRuleScenario(preset), [preset]);
  if (preset === undefined || customScenario === undefined) return null;
  const maxCount = Math.max(
    1,
    ...lines.flatMap((line) =>
      ladder.columns.filter(({ figure }) => figure in TONES).map(({ figure }) => getMetric(line, figure)),
    ),
  );
  return (
    <div>
      <p
        className={styles.muted}
      >{`All runs use seed ${preset.seed} and last ${ladder.untilMs / 1_000} seconds. The times only include jobs that finished.`}</p>
      {errorMessage && <p role="alert">{`The runs failed to start: ${errorMessage}`}</p>}
      <table className={styles.strip}>
        <thead>
          <tr>
            <th scope="col">Step</th>
            {ladder.columns.map(({ figure: metricId, title }) => (
              <th key={metricId} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        {ladder.rungs.map(({ id, title, sentence }, index) => (
          <Row
            key={id}
            title={title}
            sentence={sentence}
            maxCount={maxCount}
            line={lines[index]}
            scenario={createRungScenario(preset, index)}
          />
        ))}
        <SavedRuleRun exercise="after-failure" scenario={customScenario}>
          {({ scenario, line, ruleError, retry }) => (
            <Row
              title="Your rule"
              sentence={
                ruleError === undefined
                  ? 'The rule you wrote in “Implement”, run on the same jobs.'
                  : `Your rule stopped: ${ruleError}`
              }
              onRetry={retry}
              line={line}
              scenario={scenario}
              maxCount={maxCount}
            />
          )}
        </SavedRuleRun>
      </table>
    </div>
  );
}

function Row({
  title,
  sentence,
  line,
  scenario,
  maxCount,
  onRetry,
}: {
  readonly title: string;
  readonly sentence: string;
  readonly line: SweepLine | undefined;
  readonly scenario: Scenario | undefined;
  readonly maxCount: number;
  readonly onRetry?: (() => void) | undefined;
}) {
  return (
    <tbody className={styles.rowGroup}>
      <tr>
        <th scope="row">{title}</th>
        {ladder.columns.map(({ figure: metricId }) => (
          <td key={metricId}>
            <MetricCell line={line} metricId={metricId} maxCount={maxCount} />
          </td>
        ))}
      </tr>
      <tr>
        <td colSpan={ladder.columns.length + 1} className={styles.rowDescription}>
          {`${sentence} `}
          {onRetry && (
            <Button size="small" onClick={onRetry}>
              Try again
            </Button>
          )}
          {scenario && (
            <OpenScenarioButton size="small" scenario={scenario}>
              Open
            </OpenScenarioButton>
          )}
        </td>
      </tr>
    </tbody>
  );
}

const TONES: { readonly [id in MetricId]?: string } = { lost: 'failed', duplicates: 'duplicate' };

function MetricCell({
  line,
  metricId,
  maxCount,
}: {
  readonly line: SweepLine | undefined;
  readonly metricId: MetricId;
  readonly maxCount: number;
}) {
  const value = line?.measures[metricId];
  if (typeof value !== 'number') return line === undefined ? '…' : '–';
  const tone = TONES[metricId];
  return (
    <>
      {metricId.endsWith('Ms') ? formatMs(value) : value}
      {tone && value > 0 && (
        <span
          className={styles.countBar}
          style={{ width: `${(value / maxCount) * 100}%`, background: `var(--state-${tone}-fill)` }}
          aria-hidden="true"
        />
      )}
    </>
  );
}

function getMetric(line: SweepLine, id: MetricId): number {
  const value = line.measures[id];
  return typeof value === 'number' ? value : 0;
}
