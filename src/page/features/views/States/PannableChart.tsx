import { useEffectEvent, useLayoutEffect, useRef } from 'react';
import { clamp } from '#common/utils/math.ts';
import { useMediaQuery } from '../../../ui/index.ts';
import { useIsPlaying } from '../../session/useSession.ts';
import { Chart, type ChartProps } from './Chart.tsx';
import type { Box } from './layout.ts';
import { getStateId } from './processState.ts';
import styles from './States.module.css';

/** The room kept around the current state, for the labels of its arrows. */
const CONTEXT_PX = 48;
/** A playing run leaves the chart where the user has panned it for this long. */
const PAN_HOLD_MS = 3_000;

/** The scroll offset nearest to `offset` that shows a range. */
function getRevealingOffset(offset: number, visibleLength: number, start: number, length: number): number {
  const margin = Math.min(CONTEXT_PX, (visibleLength - length) / 2);
  return clamp(offset, start + length + margin - visibleLength, start - margin);
}

/** The chart in a scroll container that keeps the current state in view. */
export function PannableChart(props: ChartProps) {
  const { model, layout, scale } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const hasOpened = useRef(false);
  const heldUntilMs = useRef(0);
  const isPlaying = useIsPlaying();
  const isMotionReduced = useMediaQuery('(prefers-reduced-motion: reduce)');

  // The labels' touch targets stick out of a chart that fits, and must not make it scroll sideways.
  useLayoutEffect(() => {
    const element = scroller.current!;
    element.style.overflowX = layout.width * scale > element.offsetWidth ? 'auto' : '';
  }, [layout, scale]);

  const reveal = useEffectEvent(({ x, y, width, height }: Box) => {
    const element = scroller.current!;
    const isWide = layout.width * scale > element.offsetWidth;
    // jsdom can't scroll.
    element.scrollTo?.({
      left: isWide ? getRevealingOffset(element.scrollLeft, element.clientWidth, x * scale, width * scale) : 0,
      top: getRevealingOffset(element.scrollTop, element.clientHeight, y * scale, height * scale),
      behavior: hasOpened.current && !isMotionReduced ? 'smooth' : 'instant',
    });
    hasOpened.current = true;
  });
  const current = layout.states.get(getStateId(model.focused));
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const revealUnlessHeld = () => {
      const waitMs = isPlaying ? heldUntilMs.current - performance.now() : 0;
      if (waitMs > 0) timer = setTimeout(revealUnlessHeld, waitMs);
      else if (current !== undefined) reveal(current);
    };
    revealUnlessHeld();
    return () => clearTimeout(timer);
  }, [current, isPlaying]);

  const hold = () => {
    heldUntilMs.current = performance.now() + PAN_HOLD_MS;
  };
  return (
    <div ref={scroller} className={styles.scroller} onTouchMove={hold} onWheel={hold} onFocusCapture={hold}>
      <Chart {...props} />
    </div>
  );
}
