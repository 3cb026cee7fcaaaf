import { useEffect, useMemo, useState } from 'react';
import type { SweepLine } from '../../analysis/sweep.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { usePreset } from '../../state/useCatalogue.ts';
import { formatDuration, lazyComponent } from '../../ui/index.ts';
import { createCustomRuleScenario, createRungScenario, ladder } from '../../worlds/work-queue/lesson/ladder.ts';
import { runMany } from '../lessons/lab.ts';
import { OpenScenario } from '../lessons/parts/Open.tsx';
import styles from '../lessons/parts/parts.module.css';
import type { OwnRunProps } from './OwnRun.tsx';

const OwnRun = lazyComponent<OwnRunProps>('your own rule', () => import('./OwnRun.tsx'), { silent: true });

/** Seven rungs on one seed: what each lost, did twice, and took; below them the rule that this person wrote. The runs are made here and now. */
export function Ladder() {
  const [lines, setLines] = useState<readonly SweepLine[]>([]);
  const [trouble, setTrouble] = useState<string>();
  const preset = usePreset(ladder.preset);
  useEffect(() => {
    if (preset === undefined) return;
    let isGone = false;
    setLines([]);
    const wishes = ladder.rungs.map((_, rung) => ({
      seed: preset.seed,
      vary: createRungScenario(preset, rung).parameters,
    }));
    runMany(
      createRungScenario(preset, 0),
      wishes,
      (line) => {
        if (!isGone) setLines((before) => [...before, line]);
      },
      () => isGone,
    ).catch((error: Error) => {
      if (!isGone) setTrouble(error.message);
    });
    return () => {
      isGone = true;
    };
  }, [preset]);
  const own = useMemo(() => preset && createCustomRuleScenario(preset), [preset]);
  if (preset === undefined || own === undefined) return null;
  const most = Math.max(1, ...lines.flatMap((line) => Object.keys(TONES).map((figure) => figureOf(line, figure))));
  return (
    <div className={styles.ladder}>
      <p className={styles.soft}>{`All runs use seed ${preset.seed}.`}</p>
      {trouble && <p role="alert">{`The runs failed to start: ${trouble}`}</p>}
      <table className={styles.strip}>
        <thead>
          <tr>
            <th scope="col">Step</th>
            {ladder.columns.map(({ figure, title }) => (
              <th key={figure} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        {ladder.rungs.map(({ id, title, sentence }, place) => (
          <Row
            key={id}
            {...{ title, sentence, most }}
            line={lines[place]}
            scenario={createRungScenario(preset, place)}
          />
        ))}
        <OwnRun exercise="after-failure" scenario={own}>
          {({ scenario, line, mistake }) => (
            <Row
              title="Your rule"
              sentence={
                mistake === undefined ? 'What you wrote in “Implement”, on the same jobs.' : `It stopped: ${mistake}`
              }
              {...{ line, scenario, most }}
            />
          )}
        </OwnRun>
      </table>
    </div>
  );
}

function Row({
  title,
  sentence,
  line,
  scenario,
  most,
}: {
  readonly title: string;
  readonly sentence: string;
  readonly line: SweepLine | undefined;
  readonly scenario: Scenario | undefined;
  readonly most: number;
}) {
  return (
    <tbody className={styles.rung}>
      <tr>
        <th scope="row">{title}</th>
        {ladder.columns.map(({ figure }) => (
          <td key={figure}>
            <Outcome line={line} figure={figure} most={most} />
          </td>
        ))}
      </tr>
      <tr>
        <td colSpan={ladder.columns.length + 1} className={styles.rungSays}>
          {`${sentence} `}
          {scenario && (
            <OpenScenario size="small" scenario={scenario}>
              Open
            </OpenScenario>
          )}
        </td>
      </tr>
    </tbody>
  );
}

const TONES: { readonly [figure: string]: string } = { lost: 'failed', duplicates: 'duplicate' };

function Outcome({
  line,
  figure,
  most,
}: {
  readonly line: SweepLine | undefined;
  readonly figure: string;
  readonly most: number;
}) {
  const value = line?.measures[figure];
  if (typeof value !== 'number') return line === undefined ? '…' : '–';
  const tone = TONES[figure];
  return (
    <>
      {figure.endsWith('Ms') ? formatDuration(value * 1000) : value}
      {tone && value > 0 && (
        <span
          className={styles.countBar}
          style={{ width: `${(value / most) * 100}%`, background: `var(--state-${tone}-fill)` }}
          aria-hidden="true"
        />
      )}
    </>
  );
}

function figureOf(line: SweepLine, id: string): number {
  const value = line.measures[id];
  return typeof value === 'number' ? value : 0;
}
