import { useEffect } from 'react';

/** Replaces the route's general title in the browser's tab. It has no dependencies, because each navigation resets the title. */
export function usePageTitle(name: string | undefined): void {
  useEffect(() => {
    if (name) document.title = `${name} · Lockstep`;
  });
}
