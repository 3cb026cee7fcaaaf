import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { placeAtThumb, placeBeside, type Rect, type Side } from './placement.ts';

/** What a floating thing is about: a rectangle in the window (or a point, with no size), or something that has one. */
export type Anchor = Rect | Element;

const rectOf = (anchor: Anchor): Rect => (anchor instanceof Element ? anchor.getBoundingClientRect() : anchor);

type Focusable = Element & { focus(): void };
const isFocusable = (element: Element | null): element is Focusable =>
  element !== null && element !== document.body && 'focus' in element;

/**
 * For the `popover` attribute: the platform's top layer lies above everything, dialogs included, and is cut off by nothing. Without
 * it (older phones, jsdom) the attribute alone would hide the element.
 */
export const topLayer =
  typeof HTMLElement !== 'undefined' && 'showPopover' in HTMLElement.prototype ? 'manual' : undefined;

/**
 * Places a floating thing beside its anchor, closes it on Esc, outside press and a change of the window, and gives the focus back
 * to where it was. What it returns gives the focus back, too.
 */
export function useFloating(
  floating: RefObject<HTMLElement | null>,
  anchor: Anchor,
  order: readonly Side[] | 'at the thumb',
  onClose: () => void,
): () => void {
  const opener = useRef<Element | null>(null);

  const giveBackFocus = () => {
    if (isFocusable(opener.current) && opener.current.isConnected) opener.current.focus();
  };

  const showBesideAnchor = useEffectEvent(() => {
    // In development React runs this twice, the second time with the focus inside.
    opener.current ??= document.activeElement;
    const element = floating.current;
    if (!element) return;
    if (topLayer) element.showPopover();
    const window_ = { width: document.documentElement.clientWidth, height: window.innerHeight };
    const size = { width: element.offsetWidth, height: element.offsetHeight };
    const about = rectOf(anchor);
    const { left, top, maxHeight } =
      order === 'at the thumb' ? placeAtThumb(about, size, window_) : placeBeside(about, size, window_, order);
    // Set directly: with state, React would render the contents twice before they appear.
    Object.assign(element.style, { left: `${left}px`, top: `${top}px`, maxHeight: `${maxHeight}px` });
  });
  // Positioned once, when it opens: it does not follow its anchor.
  useLayoutEffect(() => showBesideAnchor(), []);

  const onPointerDown = useEffectEvent((event: PointerEvent) => {
    const target = event.target as Node;
    if (floating.current?.contains(target)) return;
    // The anchor button handles its own clicks.
    if (anchor instanceof Element && anchor.contains(target)) return;
    onClose();
    // The click may move the focus itself. Restore it only if it would be lost.
    requestAnimationFrame(() => {
      if (document.activeElement === null || document.activeElement === document.body) giveBackFocus();
    });
  });
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    onClose();
    giveBackFocus();
  });
  const onResize = useEffectEvent(() => onClose());

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    document.addEventListener('pointerdown', (event) => onPointerDown(event), { capture: true, signal });
    document.addEventListener('keydown', (event) => onKeyDown(event), { capture: true, signal });
    window.addEventListener('resize', () => onResize(), { signal });
    return () => controller.abort();
  }, []);

  return giveBackFocus;
}
