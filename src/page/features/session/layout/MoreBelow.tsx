import { type RefObject, useEffect, useRef } from 'react';
import { ChevronDownIcon, cx } from '../../../ui/index.ts';
import styles from './MoreBelow.module.css';

/** Less than this is only padding. */
const MIN_HIDDEN_PX = 12;

/** The rest stays in view, or is behind a footer. */
const SCROLLED_SHARE = 0.6;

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
      element.removeAttribute('data-more-below');
      sizes.disconnect();
      children.disconnect();
      element.removeEventListener('scroll', update);
    };
  }, [container, isEnabled]);
}

/** An arrow that scrolls a marked container, over its lower edge. Place it right after the container, or in a footer inside it. */
export function MoreBelow({ isInFooter = false }: { readonly isInFooter?: boolean }) {
  const more = useRef<HTMLDivElement>(null);
  function scroll(): void {
    const container = isInFooter ? more.current!.closest('[data-more-below]') : more.current!.previousElementSibling;
    const behavior = window.matchMedia?.('(prefers-reduced-motion: reduce)').matches ? 'auto' : 'smooth';
    container?.scrollBy({ top: container.clientHeight * SCROLLED_SHARE, behavior });
  }
  return (
    <div ref={more} className={cx(styles.more, isInFooter && styles.inFooter)}>
      {/* Keyboards and screen readers scroll by themselves. */}
      <button type="button" className={styles.arrow} tabIndex={-1} aria-hidden="true" onClick={scroll}>
        <ChevronDownIcon />
      </button>
    </div>
  );
}
