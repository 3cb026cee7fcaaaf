import { useMemo, useRef } from 'react';
import type { Viewport } from '../../../scene/scene.ts';
import { useViewport } from '../Stage/useViewport.ts';
import { type ChartKind, useChartKinds, useChartModel } from './chartModel.ts';
import { layOutColumn } from './layout.ts';
import { PannableChart } from './PannableChart.tsx';
import styles from './States.module.css';

const MARGIN = 8;

/** The state machine of the selected process as one column, for a narrow pane. It scrolls if it is too large. */
export function StatesColumn() {
  const section = useRef<HTMLDivElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const viewport = useViewport(section, ruler);
  const { shown } = useChartKinds();
  return (
    <div ref={section} className={styles.states}>
      <i ref={ruler} className={styles.ruler} />
      <div className={styles.content}>
        {viewport && shown && <Column key={shown.kind} shown={shown} viewport={viewport} />}
      </div>
    </div>
  );
}

function Column({ shown, viewport: { size, unit } }: { readonly shown: ChartKind; readonly viewport: Viewport }) {
  const model = useChartModel(shown);
  const width = size.width / unit - 2 * MARGIN;
  const height = size.height / unit - 2 * MARGIN;
  const layout = useMemo(() => layOutColumn(model.chart, width, height, true), [model.chart, width, height]);
  return <PannableChart model={model} layout={layout} scale={unit} />;
}
