import { type MouseEvent, useEffect } from 'react';

/** Changes the current history entry without a navigation. */
export function replaceHistoryEntry(state: object, url?: string): void {
  try {
    history.replaceState({ ...history.state, ...state }, '', url);
  } catch {
    // Some browsers refuse more than 100 calls in 30 seconds. The next call catches up.
  }
}

/**
 * After Back, unfolds, shows and focuses the link through which the user left a long list. Returns the click handler
 * for the element around the links.
 */
export function useReturnToOpenedLink(): (event: MouseEvent) => void {
  useEffect(() => {
    const links = [...document.querySelectorAll<HTMLAnchorElement>('main a')];
    const link = links.find(({ hash }) => hash === history.state?.openedLink);
    link?.closest('details')?.setAttribute('open', '');
    link?.focus({ preventScroll: true });
    link?.scrollIntoView?.({ block: 'center' });
  }, []);
  return ({ target }) => {
    const link = (target as Element).closest('a');
    if (link) replaceHistoryEntry({ openedLink: link.hash });
  };
}
