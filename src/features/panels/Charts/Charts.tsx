import { type MouseEvent, memo, useMemo, useState } from 'react';
import { layoutChart, valueAt } from '../../../scene/charts/charts.ts';
import type { ChartSeries, MetricUnit } from '../../../simulation/metrics/metric.ts';
import { formatDuration, formatNumber, formatShare, Panel, VisuallyHidden } from '../../../ui/index.ts';
import shared from '../parts/shared.module.css';
import { useJump } from '../parts/useJump.ts';
import { useRoom } from '../parts/useRoom.ts';
import { useSession } from '../useSession.ts';
import styles from './Charts.module.css';

/** In heights of the text, so that larger type has larger axes. */
const MARGIN = { left: 2.75, right: 0.75, top: 0.5, bottom: 1.25 };
const HEIGHT = 7;

/** How much, and how fast? Against simulated time, with the scrub bar's cursor; what lies ahead of it is dimmed. */
export function Charts() {
  const series = useSession((state) => state.series);
  const ghost = useSession((state) => state.ghost);
  const titles = useMemo(() => [...new Set(series.map(({ chart }) => chart))], [series]);
  const isEmpty = series.every(({ values }) => values.length === 0) && ghost.length === 0;
  return (
    <Panel question="How much, and how fast?" empty={isEmpty && 'Nothing to show yet. Press Play.'}>
      <div className={styles.charts}>
        {titles.map((title) => (
          <Chart
            key={title}
            title={title}
            series={series.filter(({ chart }) => chart === title)}
            ghost={ghost.filter(({ chart }) => chart === title)}
          />
        ))}
      </div>
      {ghost.length > 0 && <p className={shared.soft}>The thin grey lines show the run that you watched before.</p>}
    </Panel>
  );
}

type ChartProps = {
  readonly title: string;
  readonly series: readonly ChartSeries[];
  readonly ghost: readonly ChartSeries[];
};

function Chart({ title, series, ghost }: ChartProps) {
  const jump = useJump();
  const [box, { width, text }] = useRoom();
  const untilMicros = useSession((state) => state.untilMicros);
  const innerWidth = Math.max(40, width - (MARGIN.left + MARGIN.right) * text);
  const innerHeight = (HEIGHT - MARGIN.top - MARGIN.bottom) * text;
  const chart = useMemo(
    () => layoutChart(series, ghost, { width: innerWidth, height: innerHeight, untilMicros }),
    [series, ghost, innerWidth, innerHeight, untilMicros],
  );
  const unit = series[0]?.unit ?? 'count';
  const onClick = (event: MouseEvent<SVGSVGElement>) => {
    const left = event.currentTarget.getBoundingClientRect().left;
    jump(chart.microsAt(event.clientX - left - MARGIN.left * text));
  };
  return (
    <figure ref={box}>
      <figcaption>
        <h3 className={shared.head}>{title}</h3>
        <Legend series={series} />
      </figcaption>
      {width > 0 && (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the scrub bar is the keyboard's way to a moment
        <svg
          className={styles.svg}
          width={width}
          height={HEIGHT * text}
          onClick={onClick}
          role="img"
          aria-label={title}
        >
          <g transform={`translate(${MARGIN.left * text} ${MARGIN.top * text})`}>
            {chart.yTicks.map(({ at, value }) => (
              <g key={value} transform={`translate(0 ${at})`}>
                <line x2={innerWidth} className={styles.grid} />
                <text x={-6} dy="0.32em" className={styles.tick} textAnchor="end">
                  {unit === 'ms' ? formatDuration(value * 1000) : formatNumber(value)}
                </text>
              </g>
            ))}
            {chart.xTicks.map(({ at, value }) => (
              <text key={value} x={at} y={innerHeight + text} className={styles.tick} textAnchor="middle">
                {formatDuration(value)}
              </text>
            ))}
            <Lines chart={chart} series={series} />
            <Cursor x={chart.x} width={innerWidth} height={innerHeight} />
          </g>
        </svg>
      )}
      <AsTable series={series} title={title} />
    </figure>
  );
}

const strokeOf = ({ tone }: ChartSeries) => ({ stroke: `var(--state-${tone})` });

const Lines = memo(function Lines({
  chart,
  series,
}: {
  readonly chart: ReturnType<typeof layoutChart>;
  readonly series: readonly ChartSeries[];
}) {
  return (
    <>
      {chart.lines.map(({ id, ghost }) => ghost && <path key={id} d={ghost} className={styles.ghost} />)}
      {chart.lines.map(({ id, path }, place) => (
        <path key={id} d={path} className={styles.line} data-place={place} style={strokeOf(series[place]!)} />
      ))}
    </>
  );
});

/** The moment that is looked at; what was run beyond it is dimmed. */
function Cursor({
  x,
  width,
  height,
}: {
  readonly x: (micros: number) => number;
  readonly width: number;
  readonly height: number;
}) {
  const viewMicros = useSession((state) => state.viewMicros);
  const at = Math.min(width, Math.max(0, x(viewMicros)));
  return (
    <>
      <rect x={at} width={width - at} height={height} className={styles.future} />
      <line x1={at} x2={at} y1={-4} y2={height} className={styles.cursor} />
    </>
  );
}

function Legend({ series }: { readonly series: readonly ChartSeries[] }) {
  // Nobody can read numbers that change ten times a second.
  const viewMicros = useSession((state) => Math.floor(state.viewMicros / 250_000) * 250_000);
  return (
    <p className={styles.legend}>
      {series.map((one, place) => (
        <span key={one.id} className={styles.entry}>
          <svg width="22" height="8" aria-hidden="true">
            <path d="M0 4H22" className={styles.line} data-place={place} style={strokeOf(one)} />
          </svg>
          {one.label}
          <span className={styles.value}>{words(valueAt(one, viewMicros), one.unit)}</span>
        </span>
      ))}
    </p>
  );
}

/** The same numbers for those who can't see the lines, one row each five seconds. */
function AsTable({ series, title }: Omit<ChartProps, 'ghost'>) {
  const [open, setOpen] = useState(false);
  const step = series[0]?.stepMicros ?? 500_000;
  const every = Math.max(1, Math.round(5_000_000 / step));
  const length = Math.max(0, ...series.map(({ values }) => values.length));
  const rows = Array.from({ length: Math.floor(length / every) }, (_, k) => (k + 1) * every - 1);
  return (
    <details className={styles.asTable} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Show as a table</summary>
      {open && (
        <table className={shared.table}>
          <caption>
            <VisuallyHidden>{title}</VisuallyHidden>
          </caption>
          <thead>
            <tr>
              <th scope="col">Time</th>
              {series.map((one) => (
                <th key={one.id} scope="col">
                  {one.label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((k) => (
              <tr key={k}>
                <th scope="row">{formatDuration((k + 1) * step)}</th>
                {series.map((one) => (
                  <td key={one.id} className={shared.number}>
                    {words(one.values[k], one.unit)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </details>
  );
}

function words(value: number | undefined, unit: MetricUnit): string {
  if (value === undefined) return '–';
  if (unit === 'ms') return formatDuration(value * 1000);
  return unit === 'share' ? formatShare(value) : formatNumber(value);
}

export default Charts;
