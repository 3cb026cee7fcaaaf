import { useEffect, useEffectEvent } from 'react';

/** Closes a dialog or a menu on *Back*, *Forward* or a link, which may keep its owner mounted. */
export function useCloseOnNavigation(onClose: () => void): void {
  const close = useEffectEvent(onClose);
  useEffect(() => {
    const listener = () => close();
    // A link to a fragment fires it too.
    window.addEventListener('popstate', listener);
    return () => window.removeEventListener('popstate', listener);
  }, []);
}
