import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Viewport } from '#engine/scene/scene.ts';
import { useIsPhone, useMediaQuery } from '../../ui/index.ts';

/** The ruler element is this many units wide, so that a fractional unit size survives rounding. */
const RULER_UNITS = 100;

/**
 * Measures the stage's size and its unit, which scales text. Returns undefined until measured, so that nothing is drawn
 * at a guessed size. `ruler` is an element 100 units wide.
 */
export function useViewport(
  box: RefObject<HTMLElement | null>,
  ruler: RefObject<HTMLElement | null>,
  { top, bottom }: Viewport['insets'] = { top: 0, bottom: 0 },
): Viewport | undefined {
  const isPhone = useIsPhone();
  const isUpright = useMediaQuery('(orientation: portrait)') && isPhone;
  const [viewport, setViewport] = useState<Viewport>();
  useLayoutEffect(() => {
    const update = () => {
      const { clientWidth: width, clientHeight: height } = box.current!;
      if (width === 0 || height === 0) return;
      const unit = (ruler.current!.offsetWidth || RULER_UNITS) / RULER_UNITS;
      const next: Viewport = { size: { width, height }, unit, insets: { top, bottom }, isPhone, isUpright };
      setViewport((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    };
    update();
    if (typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(update);
    observer.observe(box.current!);
    observer.observe(ruler.current!);
    return () => observer.disconnect();
  }, [box, ruler, top, bottom, isPhone, isUpright]);
  return viewport;
}
