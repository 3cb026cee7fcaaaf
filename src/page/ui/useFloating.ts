import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { lazyModule } from './lazyModule.ts';
import type { Anchor, AnchorSide, Placement } from './placement.ts';

const placementModule = lazyModule(() => import('./placement.ts'));

export const DROPDOWN_SIDES: readonly AnchorSide[] = ['bottom', 'top', 'right', 'left'];

type Focusable = Element & { focus(): void };
const isFocusable = (element: Element | null): element is Focusable =>
  element !== null && element !== document.body && 'focus' in element;

/**
 * Value for the `popover` attribute, which puts the element in the top layer: above dialogs, and never clipped.
 * Undefined without Popover API support (older phones, jsdom), where the attribute alone would hide the element.
 */
export const topLayer =
  typeof HTMLElement !== 'undefined' && 'showPopover' in HTMLElement.prototype ? 'manual' : undefined;

/**
 * Keeps a floating element next to its anchor, and closes it on Esc or an outside click. Returns a function that restores
 * the previous focus, which Esc and outside clicks also do.
 */
export function useFloating(
  floating: RefObject<HTMLElement | null>,
  anchor: Anchor,
  placement: Placement,
  onClose: () => void,
): () => void {
  const opener = useRef<Element | null>(null);

  const restoreFocus = () => {
    if (isFocusable(opener.current) && opener.current.isConnected) opener.current.focus();
  };

  useLayoutEffect(() => {
    // Strict Mode runs this twice, the second time with the focus already inside.
    opener.current ??= document.activeElement;
    if (topLayer) floating.current?.showPopover();
  }, [floating]);

  useLayoutEffect(() => {
    const element = floating.current!;
    const following = placementModule
      .load()
      .then(({ followAnchor }) => followAnchor(element, anchor, placement), console.warn);
    return () => void following.then((stop) => stop?.());
  }, [floating, anchor, placement]);

  const onPointerDown = useEffectEvent((event: PointerEvent) => {
    const target = event.target as Node;
    if (floating.current?.contains(target)) return;
    // The anchor button handles its own clicks.
    if (anchor instanceof Element && anchor.contains(target)) return;
    onClose();
    // The click may move the focus itself. Restore it only if it would be lost.
    requestAnimationFrame(() => {
      if (document.activeElement === null || document.activeElement === document.body) restoreFocus();
    });
  });
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    onClose();
    restoreFocus();
  });

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    document.addEventListener('pointerdown', (event) => onPointerDown(event), { capture: true, signal });
    document.addEventListener('keydown', (event) => onKeyDown(event), { capture: true, signal });
    return () => controller.abort();
  }, []);

  return restoreFocus;
}
