import { useMemo } from 'react';
import { useRoom } from '../../../features/panels/parts/useRoom.ts';
import { SessionContext, useSession } from '../../../features/panels/useSession.ts';
import type { Session } from '../../../playback/session.ts';
import { layoutChart } from '../../../scene/charts/charts.ts';
import type { ChartSeries, MetricValue } from '../../../simulation/metrics/metric.ts';
import type { World } from '../../../simulation/scenarios/types.ts';
import styles from './Lines.module.css';

/** In heights of the text. */
const HEIGHT = 3.75;
const MARGIN = 1;

/** The number above both sides as two lines in one chart, against the time of both. */
export function Lines({ second }: { readonly second: Session }) {
  const first = useHeadlineSeries();
  return (
    <SessionContext value={second}>
      <Chart first={first} />
    </SessionContext>
  );
}

/** The line of what the headline says; the world's first one where that has none. */
function useHeadlineSeries(): ChartSeries | undefined {
  const series = useSession((state) => state.series);
  const world = useSession((state) => state.world);
  const headline = useSession((state) => state.scenario.headline) ?? '';
  const ids = useMemo(() => figuresIn(world, headline), [world, headline]);
  return ids.flatMap((id) => series.find((one) => one.id === id) ?? [])[0] ?? series[0];
}

/** The figures that a headline is made of, in the order in which it asks for them. */
function figuresIn(world: World, headline: string): readonly string[] {
  const asked: string[] = [];
  const figures = new Map<string, MetricValue>();
  figures.get = (id) => {
    asked.push(id);
    return undefined;
  };
  world.headline(headline, figures, true);
  return asked;
}

function Chart({ first }: { readonly first: ChartSeries | undefined }) {
  const second = useHeadlineSeries();
  const sides = useSession((state) => state.scenario.compare);
  const untilMicros = useSession((state) => state.untilMicros);
  const viewMicros = useSession((state) => state.viewMicros);
  const [box, { width, text }] = useRoom();
  const innerWidth = Math.max(40, width - 2 * MARGIN * text);
  const height = HEIGHT * text;
  const chart = useMemo(
    () =>
      first &&
      second &&
      layoutChart([first, { ...second, id: 'second' }], [], { width: innerWidth, height: height - 4, untilMicros }),
    [first, second, innerWidth, height, untilMicros],
  );
  return (
    <figure ref={box} className={styles.chart}>
      <figcaption className={styles.title}>
        {first?.chart}
        {(['first', 'second'] as const).map((side, place) => (
          <span key={side} className={styles.side}>
            <svg className={styles.key} viewBox="0 0 28 4" aria-hidden="true">
              <path d="M0 2H28" className={styles.line} data-place={place} />
            </svg>
            {sides?.[side].label}
          </span>
        ))}
      </figcaption>
      {width > 0 && chart && (
        <svg width={width} height={height} aria-hidden="true">
          <g transform={`translate(${MARGIN * text} 2)`}>
            {chart.lines.map(({ id, path }, place) => (
              <path key={id} d={path} className={styles.line} data-place={place} />
            ))}
            <line x1={chart.x(viewMicros)} x2={chart.x(viewMicros)} y2={height} className={styles.cursor} />
          </g>
        </svg>
      )}
    </figure>
  );
}
