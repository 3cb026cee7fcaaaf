import { useSyncExternalStore } from 'react';
import { useMediaQuery } from '../../../ui/index.ts';

/** The root font size as a multiple of 16 px. `tokens.css` scales it for projectors and large windows. */
export function useFontScale(): number {
  return useSyncExternalStore(subscribe, getSnapshot);
}

/** Whether the window is narrower than this many of the page's rem. A media query's own rem ignores the page's font size. */
export const useIsNarrowerThan = (widthRem: number): boolean =>
  useMediaQuery(`(max-width: ${widthRem * 16 * useFontScale()}px)`);

/** Every render asks for it, and reading a computed style forces a style recalculation. */
let cache: number | undefined;

function getSnapshot(): number {
  cache ??= Math.round((Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16) * 100) / 100 || 1;
  return cache;
}

function subscribe(onChange: () => void): () => void {
  function invalidate(): void {
    cache = undefined;
    onChange();
  }
  // The theme may have been applied since the render.
  cache = undefined;
  const observer = new MutationObserver(invalidate);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  window.addEventListener('resize', invalidate);
  document.addEventListener('fullscreenchange', invalidate);
  return () => {
    cache = undefined;
    observer.disconnect();
    window.removeEventListener('resize', invalidate);
    document.removeEventListener('fullscreenchange', invalidate);
  };
}
