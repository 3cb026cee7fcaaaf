import { useSyncExternalStore } from 'react';
import { getHistoryEntryId } from '../state/historyEntries.ts';
import { findRedirect, parseRoute, type Route } from '../state/route.ts';
import { hideSecretFragment } from '../state/secretFragment.ts';
import { resolveAlias } from './routeAliases.ts';

let entry = '';
let fragment = '';
let route: Route = parseRoute('');

function getSnapshot(): Route {
  hideSecretFragment();
  // Call this before reading the hash: it may apply a pending URL update to the entry.
  const currentEntry = getHistoryEntryId();
  if (currentEntry !== entry || location.hash !== fragment) {
    const address = resolveAlias(location.hash);
    const redirect = findRedirect(address ?? location.hash) ?? address;
    // Replace the entry, so that Back skips the former address.
    if (redirect !== undefined) history.replaceState(history.state, '', redirect);
    entry = currentEntry;
    fragment = location.hash;
    route = parseRoute(fragment);
  }
  return route;
}

const EVENTS = ['hashchange', 'popstate'] as const;

/** Returns the current route, as a new object for each history entry, including a link pasted into the open tab. */
export function useRoute(): Route {
  return useSyncExternalStore((onChange) => {
    for (const event of EVENTS) window.addEventListener(event, onChange);
    return () => {
      for (const event of EVENTS) window.removeEventListener(event, onChange);
    };
  }, getSnapshot);
}
