import { useMemo } from 'react';
import { layoutChart } from '#engine/scene/charts/charts.ts';
import type { ChartSeries } from '#engine/simulation/metrics/metric.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { listHeadlineMetrics } from '../../session/comparisonHeadline.ts';
import { ChartAxes } from '../../session/parts/ChartAxes.tsx';
import { useElementSize } from '../../session/parts/useElementSize.ts';
import { SessionContext, useSession } from '../../session/useSession.ts';
import styles from './ComparisonChart.module.css';
import { useSideLabels } from './openBet.ts';
import { useDifferingOutcome } from './useDifferingOutcome.ts';

/** In multiples of the font size. */
const HEIGHT = 6.25;
const MARGIN = { left: 4.5, right: 1.75, top: 0.6, bottom: 1.4 };

/** Plots the number on both sides' tabs over time. It is one line of a world's chart, so the title names that line. */
export function ComparisonChart({ second }: { readonly second: Session }) {
  const headlineId = useSession((state) => listHeadlineMetrics(state)[0]);
  const first = useSeries(useDifferingOutcome(second)?.id ?? headlineId);
  if (first === undefined) return null;
  return (
    <SessionContext value={second}>
      <Chart first={first} />
    </SessionContext>
  );
}

function useSeries(metricId: string | undefined): ChartSeries | undefined {
  return useSession((state) => state.frontier.series()).find(({ id }) => id === metricId);
}

/** The time axis doubles whenever the playhead reaches its end, so that the lines fill it, and it rarely moves. */
function getAxisEnd({ viewMicros, untilMicros }: SessionState): number {
  return [untilMicros / 4, untilMicros / 2].find((endMicros) => endMicros >= viewMicros) ?? untilMicros;
}

function Chart({ first }: { readonly first: ChartSeries }) {
  const second = useSeries(first.id);
  const labels = useSideLabels();
  const untilMicros = useSession(getAxisEnd);
  const viewMicros = useSession((state) => state.viewMicros);
  const [box, { width, fontSize: text }] = useElementSize();
  const innerWidth = Math.max(40, width - (MARGIN.left + MARGIN.right) * text);
  const innerHeight = (HEIGHT - MARGIN.top - MARGIN.bottom) * text;
  const chart = useMemo(
    () =>
      second &&
      layoutChart([first, { ...second, id: 'second' }], [], { width: innerWidth, height: innerHeight, untilMicros }),
    [first, second, innerWidth, innerHeight, untilMicros],
  );
  return (
    <figure ref={box} className={styles.chart}>
      <figcaption className={styles.title}>
        <span>
          {first.chart} <strong>{first.label}</strong>
        </span>
        {(['first', 'second'] as const).map((side, index) => (
          <span key={side} className={styles.side}>
            <svg className={styles.key} viewBox="0 0 28 4" aria-hidden="true">
              <path d="M0 2H28" className={styles.line} data-place={index} />
            </svg>
            {labels[side]}
          </span>
        ))}
      </figcaption>
      {width > 0 && chart && (
        <svg width={width} height={HEIGHT * text} aria-hidden="true">
          <g transform={`translate(${MARGIN.left * text} ${MARGIN.top * text})`}>
            <ChartAxes chart={chart} unit={chart.lines[0]!.unit} width={innerWidth} height={innerHeight} />
            {chart.lines.map(({ id, path }, index) => (
              <path key={id} d={path} className={styles.line} data-place={index} />
            ))}
            <line x1={chart.x(viewMicros)} x2={chart.x(viewMicros)} y2={innerHeight} className={styles.cursor} />
          </g>
        </svg>
      )}
    </figure>
  );
}
