import { type CSSProperties, useState } from 'react';
import { createSpanScale, foldRows, getOverrunMicros, type JobTrace, type TraceRow } from '#engine/scene/jobTrace.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getJobName, withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { cx, formatCounted, formatDuration } from '../../ui/index.ts';
import { useSession } from '../session/useSession.ts';
import { useFollowRow } from './useFollowRow.ts';
import styles from './Waterfall.module.css';

const TICK_COUNT = 3;
/** A label further right would stick out of the card. */
const MAX_TICK_PERCENT = 82;
/** A poison message can have thousands of spans. */
const ROWS_PER_UNFOLD = 100;

type WaterfallProps = {
  readonly trace: JobTrace;
  readonly nowMicros: Micros;
  readonly axisEndMicros: Micros;
  readonly onSeek: (micros: Micros) => void;
};

/** A trace's spans on one time axis. */
export function Waterfall({ trace, nowMicros, axisEndMicros, onSeek }: WaterfallProps) {
  const { rows, startMicros } = trace;
  const world = useSession((state) => state.world);
  const [unfolded, setUnfolded] = useState(0);
  const { head, folded, tail } = foldRows(rows, unfolded);
  // Rows are nested, so the newest needn't be the last.
  const newest = [...head, ...tail].reduce((latest, row) => (row.start.id >= latest.start.id ? row : latest));
  // A span's outcome can add a line to its row.
  const newestRow = useFollowRow(`${newest.key} ${rows.filter(({ end }) => end).length}`);
  const x = createSpanScale(axisEndMicros - startMicros);
  const ticks = x.ticks(TICK_COUNT).filter((tick) => x(tick) <= MAX_TICK_PERCENT);

  function placeBar(fromMicros: Micros, toMicros: Micros): CSSProperties {
    const left = x(fromMicros - startMicros);
    return { left: `${left}%`, width: `${x(toMicros - startMicros) - left}%` };
  }

  function renderRow(row: TraceRow) {
    const { key, kind, label, depth, start, end, tone: startTone } = row;
    const overrunMicros = getOverrunMicros(trace, row);
    const tone = end?.tone ?? startTone;
    const toMicros = end?.atMicros ?? Math.max(start.atMicros, nowMicros);
    const style = { '--depth': depth, '--fill': `var(--state-${tone}-fill)`, '--ink': `var(--state-${tone}-text)` };
    const duration = `${formatDuration(toMicros - start.atMicros)}${end ? '' : ' so far'}`;
    return (
      <li key={key} ref={row === newest ? newestRow : undefined}>
        <button
          type="button"
          className={styles.span}
          style={style as CSSProperties}
          title="Go to this moment"
          onClick={() => onSeek(start.atMicros)}
        >
          <span>
            {withDisplayNamesCapitalised(world, label)}
            {end?.outcome && (
              <>
                , <em>{withDisplayNames(world, end.outcome)}</em>
                {overrunMicros > 0 && ` ${formatDuration(overrunMicros)} after the ${getJobName(world)} was done`}
              </>
            )}
          </span>{' '}
          <small>{kind === 'instant' ? `at ${formatDuration(start.atMicros - startMicros)}` : duration}</small>
          <i
            className={cx(kind === 'instant' && styles.instant, !end && styles.open)}
            style={placeBar(start.atMicros, toMicros)}
          />
        </button>
      </li>
    );
  }

  function renderFold(fromMicros: Micros, toMicros: Micros) {
    const attempts = folded.filter(({ kind }) => kind === 'attempt').length;
    const including = attempts > 0 ? `, with ${formatCounted(attempts, 'attempt')}` : '';
    return (
      // It has the key of the row that will replace it, so that the keyboard's focus stays.
      <li key={folded[0]!.key}>
        <button
          type="button"
          className={cx(styles.span, styles.fold)}
          aria-expanded={false}
          onClick={() => setUnfolded(unfolded + ROWS_PER_UNFOLD)}
        >
          <span>{`${folded.length} more rows${including}`}</span>{' '}
          <small>{formatDuration(Math.max(0, toMicros - fromMicros))}</small>
          <i style={placeBar(fromMicros, toMicros)} />
        </button>
      </li>
    );
  }

  return (
    <div className={styles.waterfall}>
      {ticks.map((tick) => (
        <span key={tick} className={styles.tick} style={{ left: `${x(tick)}%` }} aria-hidden="true">
          {tick === 0 ? '0' : formatDuration(tick)}
        </span>
      ))}
      <ol aria-label="Spans">
        {[
          ...head.map(renderRow),
          folded[0] && renderFold(folded[0].start.atMicros, tail[0]!.start.atMicros),
          ...tail.map(renderRow),
        ]}
      </ol>
    </div>
  );
}
