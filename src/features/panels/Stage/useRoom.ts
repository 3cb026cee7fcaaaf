import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Viewport } from '../../../scene/scene.ts';

/** The measure is so many units wide, so that parts of a pixel count. */
const MEASURE_UNITS = 100;

/**
 * How much room the stage has, and how large its words are. Undefined until it was measured: nothing is drawn for a
 * guessed size. `measure` is an element of 100 units.
 */
export function useRoom(
  box: RefObject<HTMLElement | null>,
  measure: RefObject<HTMLElement | null>,
  { top, bottom }: Viewport['insets'],
): Viewport | undefined {
  const [room, setRoom] = useState<Viewport>();
  useLayoutEffect(() => {
    const look = () => {
      const { clientWidth: width, clientHeight: height } = box.current!;
      if (width === 0 || height === 0) return;
      const unit = (measure.current!.offsetWidth || MEASURE_UNITS) / MEASURE_UNITS;
      const next: Viewport = { size: { width, height }, unit, insets: { top, bottom } };
      setRoom((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    };
    look();
    if (typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(look);
    observer.observe(box.current!);
    observer.observe(measure.current!);
    return () => observer.disconnect();
  }, [box, measure, top, bottom]);
  return room;
}
