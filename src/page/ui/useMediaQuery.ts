import { useCallback, useMemo, useSyncExternalStore } from 'react';

/** Whether a media query matches. False without `matchMedia` (tests). */
export function useMediaQuery(query: string): boolean {
  // Memoized, because creating a `MediaQueryList` on every render is expensive.
  const list = useMemo(() => window.matchMedia?.(query), [query]);
  const subscribe = useCallback(
    (onChange: () => void) => {
      list?.addEventListener('change', onChange);
      return () => list?.removeEventListener('change', onChange);
    },
    [list],
  );
  return useSyncExternalStore(
    subscribe,
    () => list?.matches ?? false,
    () => false,
  );
}

/** Whether the primary pointer is a finger. Such a device rarely has a keyboard. */
export const useIsTouchScreen = (): boolean => useMediaQuery('(pointer: coarse)');

/** Whether the viewport is phone-sized, in either orientation. */
export const useIsPhone = (): boolean => useMediaQuery('(max-width: 46rem), (max-height: 30rem)');
