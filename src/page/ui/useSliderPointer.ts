import { type PointerEvent as ReactPointerEvent, useEffect, useEffectEvent, useRef } from 'react';

/** A finger that has moved this far, and mostly sideways, drags the slider. */
const TOUCH_SLOP_PX = 8;

type Gesture =
  | { readonly kind: 'undecided'; readonly x: number; readonly y: number; readonly value?: number }
  | { readonly kind: 'drag' | 'scroll' };

type SliderPointerHandlers = {
  readonly onStart: () => void;
  readonly onMove: (value: number) => void;
  readonly onEnd: () => void;
  readonly onCancel: () => void;
};

const WINDOW_EVENTS = ['pointermove', 'pointerup', 'pointercancel', 'touchend', 'touchcancel'] as const;

/**
 * Tells a tap or a drag on a range input from a scroll that starts on it. The input jumps to a finger as soon as it
 * lands, so its value is held back until the finger lifts or moves sideways. If the browser takes the gesture for
 * scrolling, it sends `pointercancel` (W3C Pointer Events).
 */
export function useSliderPointer({ onStart, onMove, onEnd, onCancel }: SliderPointerHandlers) {
  const gesture = useRef<Gesture>(undefined);

  function startDrag(): void {
    const before = gesture.current;
    gesture.current = { kind: 'drag' };
    if (before?.kind === 'undecided' && before.value !== undefined) onMove(before.value);
  }

  const onWindowEvent = useEffectEvent((event: PointerEvent | TouchEvent) => {
    const { current } = gesture;
    if (current === undefined) return;
    if ('touches' in event) {
      if (current.kind === 'scroll') gesture.current = undefined;
    } else if (event.type === 'pointercancel') {
      // The input goes on following a finger until it lifts.
      gesture.current = event.pointerType === 'touch' ? { kind: 'scroll' } : undefined;
      onCancel();
    } else if (event.type === 'pointerup') {
      startDrag();
      gesture.current = undefined;
      onEnd();
    } else if (current.kind === 'undecided') {
      const sidewaysPx = Math.abs(event.clientX - current.x);
      if (sidewaysPx >= TOUCH_SLOP_PX && sidewaysPx > Math.abs(event.clientY - current.y)) startDrag();
    }
  });

  useEffect(() => {
    const listener = (event: PointerEvent | TouchEvent) => onWindowEvent(event);
    for (const type of WINDOW_EVENTS) window.addEventListener(type, listener);
    return () => {
      for (const type of WINDOW_EVENTS) window.removeEventListener(type, listener);
    };
  }, []);

  return {
    onPointerDown({ pointerType, clientX: x, clientY: y }: ReactPointerEvent): void {
      const canScroll = pointerType === 'touch' || pointerType === 'pen';
      gesture.current = canScroll ? { kind: 'undecided', x, y } : { kind: 'drag' };
      onStart();
    },
    onInput(value: number): void {
      const { current } = gesture;
      if (current?.kind === 'undecided') gesture.current = { ...current, value };
      else if (current?.kind !== 'scroll') onMove(value);
    },
  };
}
