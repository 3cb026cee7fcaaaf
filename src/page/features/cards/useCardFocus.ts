import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Moves the keyboard's focus into a new card, and back when the card closes. The playback controls keep it, so that
 * pressing Enter again takes another step, and so does a text field, because a trainer may open a card at any time.
 */
export function useCardFocus(card: RefObject<HTMLElement | null>, subjectKey: string | undefined): void {
  const opener = useRef<HTMLElement | SVGElement>(undefined);

  useLayoutEffect(() => {
    const element = card.current;
    if (element === null || subjectKey === undefined) return;
    element.parentElement?.scrollTo?.({ top: 0 });
    const focused = document.activeElement;
    if (!(focused instanceof HTMLElement || focused instanceof SVGElement) || element.contains(focused)) return;
    if (focused.closest('[aria-label="Transport"], input, textarea, [contenteditable], dialog')) return;
    // An embed must not take the focus from the page around it.
    if (window.top !== window && !document.hasFocus()) return;
    if (focused !== document.body) opener.current = focused;
    element.focus({ preventScroll: true });
  }, [card, subjectKey]);

  useLayoutEffect(() => {
    const element = card.current;
    return () => {
      // The opener may be in the panel below the card, which is hidden until this render is committed.
      if (element?.contains(document.activeElement))
        queueMicrotask(() => opener.current?.focus({ preventScroll: true }));
    };
  }, [card]);
}
