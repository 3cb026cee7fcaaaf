import { type RefObject, useEffect } from 'react';

/** Less than this is only padding. */
const MIN_HIDDEN_PX = 12;

/** Sets `data-more-below` on a scroll container while it hides content below, because phones show no scrollbar. */
export function useOverflowMark(container: RefObject<HTMLElement | null>, isEnabled: boolean): void {
  useEffect(() => {
    const element = container.current;
    if (!isEnabled || element === null || typeof ResizeObserver === 'undefined') return;
    const update = () => {
      const hiddenPx = element.scrollHeight - element.scrollTop - element.clientHeight;
      const scrolls = hiddenPx > MIN_HIDDEN_PX && getComputedStyle(element).overflowY !== 'visible';
      element.toggleAttribute('data-more-below', scrolls);
    };
    const sizes = new ResizeObserver(update);
    const observeChildren = () => {
      sizes.disconnect();
      for (const observed of [element, ...element.children]) sizes.observe(observed);
    };
    const children = new MutationObserver(observeChildren);
    children.observe(element, { childList: true });
    observeChildren();
    element.addEventListener('scroll', update, { passive: true });
    return () => {
      sizes.disconnect();
      children.disconnect();
      element.removeEventListener('scroll', update);
    };
  }, [container, isEnabled]);
}
