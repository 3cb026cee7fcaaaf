import { useEffect } from 'react';

/** Scrolls to the element that `section=` names. An ordinary anchor can't, because the URL fragment is the route. */
export function useScrollToSection(query: URLSearchParams): void {
  useEffect(() => {
    const section = query.get('section');
    if (section) document.getElementById(section)?.scrollIntoView?.({ block: 'start' });
  }, [query]);
}
