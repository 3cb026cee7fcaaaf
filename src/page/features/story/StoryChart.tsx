import type { CSSProperties } from 'react';
import { formatMoment } from '#common/format/clock.ts';
import { clamp, maxOf } from '#common/utils/math.ts';
import type { Chart, ChartLine } from '#runs/stories/story.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import styles from './StoryChart.module.css';

/*
 * The shapes are drawn in a square of 100 units that stretches to fit, and the texts are HTML, so they keep their size.
 * D3's scales would delay a story's first screen.
 */

/** In percent of the plot's height. Closer figures would overlap. */
const MIN_FIGURE_DISTANCE = 22;

const GAP_KEYS = [
  { kind: 'strip', tone: 'good', label: 'a leader' },
  { kind: 'strip', tone: 'bad', label: 'no leader' },
];

type ToPercent = (micros: number) => number;

/** One harm over time. Orange is the run without the fix, and green is the run with it. */
export function StoryChart({ chart }: { readonly chart: Chart }) {
  const { title, times, lines, marks, description } = chart;
  const toX: ToPercent = (micros) => clamp((100 * (micros - times[0]!)) / (times.at(-1)! - times[0]!), 0, 100);
  const hasFix = lines.some(({ kind }) => kind === 'withoutFix');
  const getTone = ({ kind }: ChartLine) =>
    kind === 'cost'
      ? kind
      : kind === 'withFix' || kind === 'withoutFault' || (kind === 'actual' && hasFix)
        ? 'good'
        : 'bad';
  const Plot = lines[0]!.gaps ? Gaps : Lines;
  const lineKeys = lines.length > 1 ? lines.map((each) => ({ ...each, tone: getTone(each) })) : [];
  const keys = lines[0]!.gaps ? GAP_KEYS : lineKeys;
  return (
    <div className={styles.chart} role="img" aria-label={description} data-chart="">
      <b>{title}</b>
      <div className={styles.frame}>
        {marks.map(({ kind, atMicros, label }, index) => {
          const x = toX(atMicros);
          return (
            <div
              key={index}
              className={styles.mark}
              data-mark={kind}
              data-flipped={x > 55 || undefined}
              style={{ '--x': `${x}%`, '--row': index + 1 } as CSSProperties}
            >
              <span>{keepNumbersAttached(label)}</span>
            </div>
          );
        })}
        <Plot {...{ chart, toX, getTone }} />
      </div>
      <div className={styles.legend}>
        <span>{keepNumbersAttached(formatMoment(times[0]!))}</span>
        <span>
          {keys.map(({ kind, tone, label }) => (
            <span key={label} className={styles.key} data-line={kind} data-tone={tone}>
              {label}
            </span>
          ))}
        </span>
        <span>{keepNumbersAttached(formatMoment(times.at(-1)!))}</span>
      </div>
    </div>
  );
}

type PlotProps = { readonly chart: Chart; readonly toX: ToPercent; getTone(line: ChartLine): string };

function Lines({ chart: { times, lines, isShare }, toX, getTone }: PlotProps) {
  const max = maxOf([isShare ? 100 : 1, ...lines.flatMap(({ values }) => values)]);
  const toY = (value: number) => 100 * (1 - value / max);
  const toSteps = (values: readonly number[]) =>
    `M0 ${toY(values[0]!)}${values.map((value, index) => `H${toX(times[index]!)}V${toY(value)}`).join('')}`;
  // A figure stands at the height of its total, its peak or its last share, unless a higher one is in the way.
  let lowestY = -MIN_FIGURE_DISTANCE;
  const figures = lines
    .map((each) => ({ each, y: toY(isShare ? each.values.at(-1)! : maxOf(each.values)) }))
    .sort((a, b) => a.y - b.y)
    .map(({ each, y }, index) => {
      lowestY = Math.min(
        Math.max(y, lowestY + MIN_FIGURE_DISTANCE),
        100 - (lines.length - 1 - index) * MIN_FIGURE_DISTANCE,
      );
      return { each, y: lowestY };
    });
  return (
    <div className={styles.plot}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {lines.map((each) => (
          <g key={each.kind} data-line={each.kind} data-tone={getTone(each)}>
            {each.kind === 'actual' && <path className={styles.area} d={`${toSteps(each.values)}V100H0Z`} />}
            <path className={styles.line} d={toSteps(each.values)} />
          </g>
        ))}
      </svg>
      {isShare && <span className={styles.top}>100%</span>}
      {figures.map(({ each, y }) => (
        <b key={each.kind} className={styles.figure} data-tone={getTone(each)} style={{ top: `${y}%` }}>
          {keepNumbersAttached(each.figure)}
        </b>
      ))}
    </div>
  );
}

/** For each run, a green strip with an orange gap wherever it had no leader. */
function Gaps({ chart: { lines }, toX }: PlotProps) {
  return (
    <div className={styles.strips}>
      {lines.map(({ kind, label, gaps, figure }) => (
        <div key={kind} className={styles.strip}>
          {gaps!.map(({ fromMicros, toMicros }) => (
            <i key={fromMicros} style={{ left: `${toX(fromMicros)}%`, width: `${toX(toMicros) - toX(fromMicros)}%` }} />
          ))}
          <b className={styles.figure} data-tone={gaps!.length > 0 ? 'bad' : 'good'}>
            {keepNumbersAttached(figure)}
          </b>
          {lines.length > 1 && <span>{label}</span>}
        </div>
      ))}
    </div>
  );
}
