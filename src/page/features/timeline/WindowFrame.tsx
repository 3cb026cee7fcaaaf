import { type PointerEvent, useLayoutEffect, useRef } from 'react';
import { createTimeWindow, getWindowWidth } from '#engine/scene/spaceTime/timeWindow.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { getVisibleRange, useVisibleRangeStore } from '../session/visibleRangeStore.ts';
import styles from './WindowFrame.module.css';

/** A drag that starts this close to the playhead moves the playhead. */
const PLAYHEAD_GRAB_PX = 12;
/** A drag that starts this close to an edge resizes the frame. Both zones shrink for a narrow frame. */
const EDGE_GRAB_PX = 10;
const DRAG_THRESHOLD_PX = 4;

type Drag = {
  /** What is dragged: the whole window, the playhead, or the start or end edge. */
  readonly handle: 'window' | 'playhead' | 'from' | 'to';
  readonly startX: number;
  readonly fromMicros: number;
  readonly toMicros: number;
  hasMoved: boolean;
};

/**
 * Shows the Messages view's visible range on the timeline. Dragging it pans, dragging an edge resizes, and clicks pass
 * through.
 */
export default function WindowFrame() {
  const session = useSessionStore();
  const untilMicros = useSession((state) => state.untilMicros);
  const frame = useRef<HTMLDivElement>(null);
  const drag = useRef<Drag>(undefined);

  useLayoutEffect(() => {
    const updatePosition = () => {
      const window = getVisibleRange()?.window;
      if (window === undefined || frame.current === null) return;
      const toPercent = (micros: number) => `${((100 * micros) / untilMicros).toFixed(3)}%`;
      frame.current.style.insetInlineStart = toPercent(window.fromMicros);
      frame.current.style.width = toPercent(getWindowWidth(window));
    };
    updatePosition();
    return useVisibleRangeStore.subscribe(updatePosition);
  }, [untilMicros]);

  const microsPerPx = () => untilMicros / Math.max(1, frame.current!.parentElement!.clientWidth);
  const microsAt = (x: number) => (x - frame.current!.parentElement!.getBoundingClientRect().left) * microsPerPx();

  const onDown = (event: PointerEvent) => {
    const visibleRange = getVisibleRange();
    if (visibleRange === undefined || event.button !== 0) return;
    event.preventDefault();
    frame.current!.setPointerCapture?.(event.pointerId);
    const { left, right } = frame.current!.getBoundingClientRect();
    const { clientX: x } = event;
    const edgePx = Math.min(EDGE_GRAB_PX, (right - left) / 5);
    const playheadPx = Math.min(PLAYHEAD_GRAB_PX, (right - left) / 5);
    const isAtPlayhead = Math.abs(microsAt(x) - session.getState().viewMicros) < playheadPx * microsPerPx();
    const handle = x - left < edgePx ? 'from' : right - x < edgePx ? 'to' : isAtPlayhead ? 'playhead' : 'window';
    drag.current = { handle, startX: x, ...visibleRange.window, hasMoved: false };
  };

  const onMove = ({ clientX: x }: PointerEvent) => {
    const { current } = drag;
    if (current === undefined || (!current.hasMoved && Math.abs(x - current.startX) < DRAG_THRESHOLD_PX)) return;
    current.hasMoved = true;
    const { handle, fromMicros, toMicros } = current;
    const deltaMicros = (x - current.startX) * microsPerPx();
    const show = getVisibleRange()!.show;
    if (handle === 'playhead' || (handle === 'window' && toMicros - fromMicros >= untilMicros))
      pauseAndSeek(microsAt(x));
    else if (handle === 'window') show(createTimeWindow(fromMicros + deltaMicros, toMicros - fromMicros, untilMicros));
    else if (handle === 'to') show(createTimeWindow(fromMicros, toMicros + deltaMicros - fromMicros, untilMicros));
    else {
      const from = Math.min(Math.max(0, fromMicros + deltaMicros), toMicros);
      show(createTimeWindow(from, toMicros - from, untilMicros));
    }
  };

  const onUp = ({ clientX, clientY, pointerType }: PointerEvent) => {
    const isClick = drag.current?.hasMoved === false;
    drag.current = undefined;
    if (!isClick) return;
    pauseAndSeek(microsAt(clientX));
    // Forward the click to the bands underneath.
    const range = frame.current!.parentElement!.querySelector('input');
    range?.dispatchEvent(new PointerEvent('pointerup', { clientX, clientY, pointerType, bubbles: true }));
  };

  function pauseAndSeek(micros: number): void {
    const { playing, pause, seek } = session.getState();
    if (playing) pause();
    seek(micros);
  }

  return (
    <div
      ref={frame}
      className={styles.frame}
      aria-hidden="true"
      onPointerDown={onDown}
      onPointerMove={onMove}
      onPointerUp={onUp}
      onPointerCancel={() => {
        drag.current = undefined;
      }}
    />
  );
}
