import { useSyncExternalStore } from 'react';
import { useLiveSession } from '../../../state/liveSession.ts';

function subscribe(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return () => observer.disconnect();
}

/** Whether this page is a projector: it leads a live session, or else has the projector theme. */
export function useIsProjected(): boolean {
  const live = useLiveSession();
  const hasTheme = useSyncExternalStore(subscribe, () => document.documentElement.dataset.theme === 'projector');
  return live === undefined ? hasTheme : live.role === 'presenter';
}
