import { type KeyboardEvent, type PointerEvent, useMemo, useRef, useState } from 'react';
import { formatSpokenTime, spellOut } from '#common/format/spoken.ts';
import { clamp } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Box } from '#engine/scene/parts/box.ts';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import { describeMoment, findNearestIndex, type OutcomeHistory } from '#engine/scene/result/outcomes/outcomeHistory.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { VisuallyHidden } from '../../../../ui/index.ts';
import { usePauseAndSeek } from '../../../session/parts/usePauseAndSeek.ts';
import { useSessionStore } from '../../../session/useSession.ts';
import stage from '../../../stage/Stage.module.css';
import { SvgMarks } from '../../../stage/SvgMarks.tsx';
import styles from './OutcomeCharts.module.css';

type OutcomeChartsProps = {
  readonly history: OutcomeHistory;
  readonly box: Box;
  readonly minFontPx: number;
  /** If not, as on a following phone, the pointer and the keys only read. */
  readonly canSeek: boolean;
};

/** An arrow key crosses a long run in about this many presses. */
const MAX_ARROW_STEPS = 200;

/** One chart for each outcome. The charts show the figures under the pointer, and otherwise those at the playhead. */
export function OutcomeCharts({ history, box, minFontPx, canSeek }: OutcomeChartsProps) {
  const { times, playheadIndex, actions, violation } = history;
  const session = useSessionStore();
  const pauseAndSeek = usePauseAndSeek();
  const drawing = useMemo(() => drawOutcomes(history, box, minFontPx), [history, box, minFontPx]);
  const [cursorMicros, setCursorMicros] = useState<Micros>();
  const isPressed = useRef(false);
  const index = cursorMicros === undefined ? playheadIndex : findNearestIndex(history, cursorMicros);
  const cursor = useMemo(() => drawing.drawCursor(index), [drawing, index]);

  const findMicros = ({ clientX, currentTarget }: PointerEvent) =>
    drawing.findMicros(clientX - currentTarget.getBoundingClientRect().left);

  function onPointerDown(event: PointerEvent): void {
    isPressed.current = event.button === 0;
    setCursorMicros(findMicros(event));
  }

  function onPointerUp(event: PointerEvent): void {
    const micros = findMicros(event);
    if (canSeek && isPressed.current && micros !== undefined) {
      pauseAndSeek(times[findNearestIndex(history, micros)]!);
      release();
    }
  }

  function release(): void {
    isPressed.current = false;
    setCursorMicros(undefined);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    // A repeating key can be ahead of the charts.
    const { pendingSeekMicros, viewMicros } = session.getState();
    const from = canSeek ? findNearestIndex(history, pendingSeekMicros ?? viewMicros) : index;
    const target = findKeyTarget(event.key, history, from);
    if (target === undefined) return;
    event.preventDefault();
    const micros = times[clamp(target, 0, times.length - 1)]!;
    setCursorMicros(canSeek ? undefined : micros);
    if (canSeek) pauseAndSeek(micros);
  }

  return (
    <>
      <VisuallyHidden>
        <h2>Outcomes over the whole run</h2>
        {violation && (
          <p>{`${capitalize(violation.label)} from ${formatSpokenTime(violation.fromMicros)} to ${formatSpokenTime(violation.toMicros)}.`}</p>
        )}
      </VisuallyHidden>
      <div
        className={styles.charts}
        style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
        role="slider"
        tabIndex={0}
        aria-label="Outcomes over time"
        aria-valuemin={0}
        aria-valuemax={times.at(-1)}
        aria-valuenow={times[index]}
        aria-valuetext={spellOut(describeMoment(history, index))}
        onPointerDown={onPointerDown}
        onPointerMove={(event) => setCursorMicros(findMicros(event))}
        onPointerUp={onPointerUp}
        onPointerLeave={release}
        onBlur={release}
        onKeyDown={onKeyDown}
      >
        <svg className={stage.background} aria-hidden="true">
          <SvgMarks marks={drawing.marks} />
        </svg>
        <svg className={stage.background} aria-hidden="true">
          <SvgMarks marks={cursor} />
        </svg>
      </div>
      {actions.length > 0 && (
        <VisuallyHidden>
          <ol aria-label="Actions">
            {actions.map(({ label, atMicros }) => (
              <li key={`${atMicros} ${label}`}>{`${spellOut(label)}, at ${formatSpokenTime(atMicros)}`}</li>
            ))}
          </ol>
        </VisuallyHidden>
      )}
    </>
  );
}

/** The index of the time that a key leads to. Page Up and Page Down go from action to action. */
function findKeyTarget(key: string, { times, actions }: OutcomeHistory, from: number): number | undefined {
  const step = Math.ceil(times.length / MAX_ARROW_STEPS);
  const stops = actions.map(({ atMicros }) => times.findLastIndex((micros) => micros < atMicros) + 1);
  return {
    ArrowRight: from + step,
    ArrowUp: from + step,
    ArrowLeft: from - step,
    ArrowDown: from - step,
    PageUp: stops.find((stop) => stop > from) ?? times.length - 1,
    PageDown: stops.findLast((stop) => stop < from) ?? 0,
    Home: 0,
    End: times.length - 1,
  }[key];
}
