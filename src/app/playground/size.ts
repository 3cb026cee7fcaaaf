import { useSyncExternalStore } from 'react';

/** How large the page's type is, as a factor. `tokens.css` lets it grow with the window's height, for beamers. */
export function useUnit(): number {
  return useSyncExternalStore(follow, read);
}

const read = () =>
  Math.round((Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16) * 100) / 100 || 1;

function follow(changed: () => void): () => void {
  const observer = new MutationObserver(changed);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  window.addEventListener('resize', changed);
  document.addEventListener('fullscreenchange', changed);
  return () => {
    observer.disconnect();
    window.removeEventListener('resize', changed);
    document.removeEventListener('fullscreenchange', changed);
  };
}
