import { useCallback, useState } from 'react';

/** An element's width (0 until measured) and font size, in pixels. */
export type ElementSize = { readonly width: number; readonly fontSize: number };

/** Returns a callback ref, and the measurements of its element, which update on resize. */
export function useElementSize(): readonly [
  ref: (element: HTMLElement | null) => (() => void) | undefined,
  size: ElementSize,
] {
  const [size, setSize] = useState<ElementSize>({ width: 0, fontSize: 16 });
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const measure = () =>
      setSize((before) => {
        const width = element.clientWidth;
        const text = Number.parseFloat(getComputedStyle(element).fontSize) || 16;
        return width === before.width && text === before.fontSize ? before : { width, fontSize: text };
      });
    measure();
    if (typeof ResizeObserver === 'undefined') return undefined;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
