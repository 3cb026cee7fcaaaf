import { type MouseEvent, memo, useMemo, useState } from 'react';
import { layoutChart, valueAt } from '#engine/scene/charts/charts.ts';
import type { ChartSeries } from '#engine/simulation/metrics/metric.ts';
import { formatDuration, Panel, VisuallyHidden } from '../../../ui/index.ts';
import { ChartAxes, formatChartValue } from '../../session/parts/ChartAxes.tsx';
import shared from '../../session/parts/shared.module.css';
import { useElementSize } from '../../session/parts/useElementSize.ts';
import { usePauseAndSeek } from '../../session/parts/usePauseAndSeek.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './Charts.module.css';

/** In em, so that the axes scale with the font size. */
const MARGIN = { left: 2.75, right: 0.75, top: 0.5, bottom: 1.25 };
const HEIGHT = 7;

/** The Charts panel: metrics over simulated time, with a cursor at the playhead. */
export function Charts() {
  const series = useSession((state) => state.frontier.series());
  const baseline = useSession((state) => state.baseline);
  const titles = useMemo(() => [...new Set(series.map(({ chart }) => chart))], [series]);
  const isEmpty = series.every(({ values }) => values.length === 0) && baseline.length === 0;
  return (
    <Panel question="How much, and how fast?" empty={isEmpty && 'Nothing to show yet. Press Play.'}>
      <div className={styles.charts}>
        {titles.map((title) => (
          <Chart
            key={title}
            title={title}
            series={series.filter(({ chart }) => chart === title)}
            baseline={baseline.filter(({ chart }) => chart === title)}
          />
        ))}
      </div>
      {baseline.length > 0 && <p className={shared.soft}>The thin grey lines show the run that you watched before.</p>}
    </Panel>
  );
}

type ChartProps = {
  readonly title: string;
  readonly series: readonly ChartSeries[];
  readonly baseline: readonly ChartSeries[];
};

function Chart({ title, series, baseline }: ChartProps) {
  const pauseAndSeek = usePauseAndSeek();
  const [box, { width, fontSize }] = useElementSize();
  const untilMicros = useSession((state) => state.untilMicros);
  const innerWidth = Math.max(40, width - (MARGIN.left + MARGIN.right) * fontSize);
  const innerHeight = (HEIGHT - MARGIN.top - MARGIN.bottom) * fontSize;
  const chart = useMemo(
    () => layoutChart(series, baseline, { width: innerWidth, height: innerHeight, untilMicros }),
    [series, baseline, innerWidth, innerHeight, untilMicros],
  );
  const unit = series[0]?.unit ?? 'count';
  const onClick = (event: MouseEvent<SVGSVGElement>) => {
    const left = event.currentTarget.getBoundingClientRect().left;
    pauseAndSeek(chart.microsAt(event.clientX - left - MARGIN.left * fontSize));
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
          height={HEIGHT * fontSize}
          onClick={onClick}
          role="img"
          aria-label={title}
        >
          <g transform={`translate(${MARGIN.left * fontSize} ${MARGIN.top * fontSize})`}>
            <ChartAxes chart={chart} unit={unit} width={innerWidth} height={innerHeight} />
            <Lines chart={chart} series={series} />
            <Cursor x={chart.x} width={innerWidth} height={innerHeight} />
          </g>
        </svg>
      )}
      <DataTable series={series} title={title} />
    </figure>
  );
}

const getStrokeStyle = ({ tone }: ChartSeries) => ({ stroke: `var(--state-${tone})` });

const Lines = memo(function Lines({
  chart,
  series,
}: {
  readonly chart: ReturnType<typeof layoutChart>;
  readonly series: readonly ChartSeries[];
}) {
  return (
    <>
      {chart.lines.map(({ id, baseline }) => baseline && <path key={id} d={baseline} className={styles.baseline} />)}
      {chart.lines.map(({ id, path }, index) => (
        <path key={id} d={path} className={styles.line} data-place={index} style={getStrokeStyle(series[index]!)} />
      ))}
    </>
  );
});

/** Marks the playhead, and dims everything after it. */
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
  // Round to 250 ms: numbers that change ten times a second are unreadable.
  const viewMicros = useSession((state) => Math.floor(state.viewMicros / 250_000) * 250_000);
  return (
    <p className={styles.legend}>
      {series.map((line, index) => (
        <span key={line.id} className={styles.entry}>
          <svg width="22" height="8" aria-hidden="true">
            <path d="M0 4H22" className={styles.line} data-place={index} style={getStrokeStyle(line)} />
          </svg>
          {line.label}
          <span className={styles.value}>{formatChartValue(valueAt(line, viewMicros), line.unit)}</span>
        </span>
      ))}
    </p>
  );
}

/** The chart's data as an accessible table, with one row per five seconds. */
function DataTable({ series, title }: Omit<ChartProps, 'baseline'>) {
  const [open, setOpen] = useState(false);
  const step = series[0]?.stepMicros ?? 500_000;
  const stride = Math.max(1, Math.round(5_000_000 / step));
  const length = Math.max(0, ...series.map(({ values }) => values.length));
  const rows = Array.from({ length: Math.floor(length / stride) }, (_, k) => (k + 1) * stride - 1);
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
              {series.map((line) => (
                <th key={line.id} scope="col">
                  {line.label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((k) => (
              <tr key={k}>
                <th scope="row">{formatDuration((k + 1) * step)}</th>
                {series.map((line) => (
                  <td key={line.id} className={shared.number}>
                    {formatChartValue(line.values[k], line.unit)}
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
