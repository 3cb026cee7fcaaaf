import { type RefObject, useEffect } from 'react';
import { ChevronDownIcon, cx } from '../../../ui/index.ts';
import styles from './MoreBelow.module.css';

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
      element.removeAttribute('data-more-below');
      sizes.disconnect();
      children.disconnect();
      element.removeEventListener('scroll', update);
    };
  }, [container, isEnabled]);
}

/** An arrow over the lower edge of a marked container. Place it right after the container, or in a footer inside it. */
export function MoreBelow({ isInFooter = false }: { readonly isInFooter?: boolean }) {
  return (
    <div className={cx(styles.more, isInFooter && styles.inFooter)}>
      <span className={styles.arrow}>
        <ChevronDownIcon />
      </span>
    </div>
  );
}
