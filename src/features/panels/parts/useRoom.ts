import { useCallback, useState } from 'react';

/** The room for a drawing, in pixels: its width, 0 until it is known, and the height of the text around it. */
export type Room = { readonly width: number; readonly text: number };

/** For the `ref` of an element: the room that it has, followed as it changes. */
export function useRoom(): readonly [ref: (element: HTMLElement | null) => (() => void) | undefined, room: Room] {
  const [room, setRoom] = useState<Room>({ width: 0, text: 16 });
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const measure = () =>
      setRoom((before) => {
        const width = element.clientWidth;
        const text = Number.parseFloat(getComputedStyle(element).fontSize) || 16;
        return width === before.width && text === before.text ? before : { width, text };
      });
    measure();
    if (typeof ResizeObserver === 'undefined') return undefined;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, room];
}
