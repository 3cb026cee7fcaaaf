import { type ChangeEvent, type KeyboardEvent, useRef } from 'react';
import { formatSpokenTime } from '#common/format/spoken.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { lazyComponent } from '../../ui/index.ts';
import { useSelectedSession } from '../session/useSecondSession.ts';
import { SessionContext, useSession, useSessionStore } from '../session/useSession.ts';
import { useHasVisibleRange } from '../session/visibleRangeStore.ts';
import { Bands } from './Bands.tsx';
import { scrubbing } from './scrubbing.ts';
import { TimelineMarkers } from './TimelineMarkers.tsx';
import styles from './Transport.module.css';
import { SMALL_STEP_MICROS } from './togglePlayback.ts';

// Only Messages has a visible range, so the frame comes in that view's chunk.
const WindowFrame = lazyComponent('the visible range', () => import('./WindowFrame.tsx'), { silent: true });

/** The head goes to a seek's target immediately, so that it stays under the pointer. */
const getHeadMicros = (state: SessionState) => state.pendingSeekMicros ?? state.viewMicros;

/**
 * The seek bar for the whole run, with the frontier, bands, playhead and markers. Everything is positioned inside the
 * bar, so that later additions cause no layout shift.
 */
export function Timeline() {
  const session = useSessionStore();
  const selectedSession = useSelectedSession(session);
  const viewMicros = useSession(getHeadMicros);
  const frontierMicros = useSession((state) => state.frontierMicros);
  const untilMicros = useSession((state) => state.untilMicros);
  const isSeeking = useSession((state) => state.pendingSeekMicros !== undefined);
  const hasMarks = useSession(
    ({ marks, scenario, frontier }) =>
      marks.length > 0 ||
      scenario.stops !== undefined ||
      scenario.compare !== undefined ||
      frontier.invariants.some(({ verdict }) => verdict.kind === 'broken'),
  );
  const hasWindow = useHasVisibleRange();
  const pendingSeek = useRef<{ micros: number } | undefined>(undefined);

  /** Seeks at most once per animation frame, to the latest requested time. */
  const scheduleSeek = (micros: number) => {
    if (pendingSeek.current !== undefined) {
      pendingSeek.current.micros = micros;
      return;
    }
    pendingSeek.current = { micros };
    requestAnimationFrame(() => {
      const request = pendingSeek.current;
      pendingSeek.current = undefined;
      if (request !== undefined) session.getState().scrub(request.micros);
    });
  };

  const onChange = (event: ChangeEvent<HTMLInputElement>) => {
    if (!session.getState().isPausedByUser) session.getState().pause();
    scheduleSeek(Number(event.target.value));
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const state = session.getState();
    const from = getHeadMicros(state);
    const to = {
      ArrowRight: from + SMALL_STEP_MICROS,
      ArrowUp: from + SMALL_STEP_MICROS,
      ArrowLeft: from - SMALL_STEP_MICROS,
      ArrowDown: from - SMALL_STEP_MICROS,
      PageUp: from + 10 * SMALL_STEP_MICROS,
      PageDown: from - 10 * SMALL_STEP_MICROS,
      Home: 0,
      End: state.frontierMicros,
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    if (!state.isPausedByUser) state.pause();
    state.seek(to);
  };

  const toPercent = (micros: number) => `${(100 * Math.min(1, micros / untilMicros)).toFixed(3)}%`;
  return (
    <div className={styles.timeline} data-timeline="">
      <div className={styles.executed} aria-hidden="true" style={{ width: toPercent(frontierMicros) }} />
      <SessionContext value={selectedSession}>
        <Bands />
      </SessionContext>
      <div className={styles.head} aria-hidden="true" style={{ insetInlineStart: toPercent(viewMicros) }} />
      <input
        className={styles.range}
        type="range"
        aria-label="Moment of the run"
        aria-busy={isSeeking}
        aria-valuetext={`${formatSpokenTime(viewMicros)} out of ${formatSpokenTime(untilMicros)}`}
        min={0}
        max={untilMicros}
        step="any"
        value={viewMicros}
        onChange={onChange}
        onKeyDown={onKeyDown}
        onPointerDown={() => scrubbing.start()}
        onPointerUp={() => scrubbing.end()}
        onPointerCancel={() => scrubbing.end()}
      />
      {hasWindow && <WindowFrame />}
      {hasMarks && <TimelineMarkers />}
    </div>
  );
}
