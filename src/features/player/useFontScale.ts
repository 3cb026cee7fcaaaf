import { useSyncExternalStore } from 'react';

/** The root font size as a multiple of 16 px. `tokens.css` scales it with the window's height, for projectors. */
export function useFontScale(): number {
  return useSyncExternalStore(subscribe, getSnapshot);
}

const getSnapshot = () =>
  Math.round((Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16) * 100) / 100 || 1;

function subscribe(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  window.addEventListener('resize', onChange);
  document.addEventListener('fullscreenchange', onChange);
  return () => {
    observer.disconnect();
    window.removeEventListener('resize', onChange);
    document.removeEventListener('fullscreenchange', onChange);
  };
}
