import { type RefObject, useEffect, useLayoutEffect, useReducer, useState } from 'react';

/** Glyphs reach this far out of a tight line. */
const TOLERANCE_PX = 3;

const overflows = ({ scrollWidth, clientWidth, scrollHeight, clientHeight }: Element): boolean =>
  scrollWidth > clientWidth || scrollHeight > clientHeight + TOLERANCE_PX;

/**
 * The first variant that doesn't overflow the element, or else the last. They are rendered in turn before the paint,
 * and again when `content` or the element's width changes.
 */
export function useFirstFit<Variant>(
  element: RefObject<HTMLElement | null>,
  variants: readonly Variant[],
  content: string,
): Variant {
  const [width, setWidth] = useState(0);
  const [hasFonts, onFonts] = useReducer(() => true, false);
  useEffect(() => {
    if (typeof ResizeObserver === 'undefined') return;
    const target = element.current!;
    const observer = new ResizeObserver(() => setWidth(target.clientWidth));
    observer.observe(target);
    if (document.fonts?.status === 'loading') void document.fonts.ready.then(onFonts);
    return () => observer.disconnect();
  }, [element]);

  // All digits are equally wide, so a running count needs no new fit.
  const key = [content.replace(/\d/g, '0'), variants.length, width, hasFonts].join();
  const [tried, setTried] = useState({ key, index: 0 });
  const index = tried.key === key ? tried.index : 0;
  const isLast = index === variants.length - 1;
  useLayoutEffect(() => {
    if (!isLast && overflows(element.current!)) setTried({ key, index: index + 1 });
  }, [element, key, index, isLast]);
  return variants[index]!;
}
