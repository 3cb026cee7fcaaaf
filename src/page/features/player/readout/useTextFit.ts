import { useLayoutEffect, useRef } from 'react';

/** What the style sheet does to save room, from the mildest step on. */
const STEPS = ['small', 'smallest'];

/** Adds steps to a paragraph's `data-fit` until it is no higher than its parent. */
export function useTextFit(content: string) {
  const ref = useRef<HTMLParagraphElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other content needs another fit.
  useLayoutEffect(() => {
    if (typeof ResizeObserver === 'undefined') return;
    const paragraph = ref.current!;
    const box = paragraph.parentElement!;
    let isCurrent = true;
    function fit(): void {
      for (let count = 0; isCurrent && count <= STEPS.length; count++) {
        paragraph.dataset.fit = STEPS.slice(0, count).join(' ');
        if (paragraph.offsetHeight <= box.offsetHeight) return;
      }
    }
    fit();
    const observer = new ResizeObserver(fit);
    observer.observe(box);
    if (document.fonts?.status === 'loading') void document.fonts.ready.then(fit);
    return () => {
      isCurrent = false;
      observer.disconnect();
    };
  }, [content]);
  return ref;
}
