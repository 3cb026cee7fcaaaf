import { type PointerEvent, useLayoutEffect, useRef } from 'react';
import { createTimeWindow, getWindowWidth } from '../../../scene/spaceTime/timeWindow.ts';
import { useSession, useTheSession } from '../useSession.ts';
import { getVisibleRange, useVisibleRangeStore } from '../visibleRangeStore.ts';
import styles from './WindowFrame.module.css';

/** So near to the moment in view, in pixels, one means that. */
const HEAD_PX = 12;
/** So near to an edge, one means the edge, if the frame is wide enough to have one. */
const EDGE_PX = 10;
const STILL_PX = 4;

type Drag = {
  readonly what: 'all' | 'head' | 'from' | 'to';
  readonly x: number;
  readonly fromMicros: number;
  readonly toMicros: number;
  isMoved: boolean;
};

/** The stretch that a panel shows, as a frame on the timeline: drag it, or one of its edges. A press goes through it. */
export function WindowFrame() {
  const session = useTheSession();
  const untilMicros = useSession((state) => state.untilMicros);
  const frame = useRef<HTMLDivElement>(null);
  const drag = useRef<Drag>(undefined);

  useLayoutEffect(() => {
    const place = () => {
      const window = getVisibleRange()?.window;
      if (window === undefined || frame.current === null) return;
      const share = (micros: number) => `${((100 * micros) / untilMicros).toFixed(3)}%`;
      frame.current.style.insetInlineStart = share(window.fromMicros);
      frame.current.style.width = share(getWindowWidth(window));
    };
    place();
    return useVisibleRangeStore.subscribe(place);
  }, [untilMicros]);

  const microsPerPx = () => untilMicros / Math.max(1, frame.current!.parentElement!.clientWidth);
  const microsAt = (x: number) => (x - frame.current!.parentElement!.getBoundingClientRect().left) * microsPerPx();

  const onDown = (event: PointerEvent) => {
    const sight = getVisibleRange();
    if (sight === undefined || event.button !== 0) return;
    event.preventDefault();
    frame.current!.setPointerCapture?.(event.pointerId);
    const { left, right } = frame.current!.getBoundingClientRect();
    const { clientX: x } = event;
    const edgePx = Math.min(EDGE_PX, (right - left) / 5);
    const headPx = Math.min(HEAD_PX, (right - left) / 5);
    const isAtHead = Math.abs(microsAt(x) - session.getState().viewMicros) < headPx * microsPerPx();
    const what = x - left < edgePx ? 'from' : right - x < edgePx ? 'to' : isAtHead ? 'head' : 'all';
    drag.current = { what, x, ...sight.window, isMoved: false };
  };

  const onMove = ({ clientX: x }: PointerEvent) => {
    const { current } = drag;
    if (current === undefined || (!current.isMoved && Math.abs(x - current.x) < STILL_PX)) return;
    current.isMoved = true;
    const { what, fromMicros, toMicros } = current;
    const by = (x - current.x) * microsPerPx();
    const show = getVisibleRange()!.show;
    if (what === 'head' || (what === 'all' && toMicros - fromMicros >= untilMicros)) look(microsAt(x));
    else if (what === 'all') show(createTimeWindow(fromMicros + by, toMicros - fromMicros, untilMicros));
    else if (what === 'to') show(createTimeWindow(fromMicros, toMicros + by - fromMicros, untilMicros));
    else {
      const from = Math.min(Math.max(0, fromMicros + by), toMicros);
      show(createTimeWindow(from, toMicros - from, untilMicros));
    }
  };

  const onUp = ({ clientX, clientY, pointerType }: PointerEvent) => {
    const isPress = drag.current?.isMoved === false;
    drag.current = undefined;
    if (!isPress) return;
    look(microsAt(clientX));
    // The bands below may have an answer.
    const range = frame.current!.parentElement!.querySelector('input');
    range?.dispatchEvent(new PointerEvent('pointerup', { clientX, clientY, pointerType, bubbles: true }));
  };

  function look(micros: number): void {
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
