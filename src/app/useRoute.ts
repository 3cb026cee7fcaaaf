import { useSyncExternalStore } from 'react';
import { entryHere } from '../state/entries.ts';
import { parseRoute, type Route } from './route.ts';

let entry = '';
let fragment = '';
let route: Route = parseRoute('');

function current(): Route {
  // An entry that was left a moment ago may get its address only now.
  const here = entryHere();
  if (here !== entry || location.hash !== fragment) {
    entry = here;
    fragment = location.hash;
    route = parseRoute(fragment);
  }
  return route;
}

const EVENTS = ['hashchange', 'popstate'] as const;

/** The route, anew at each entry of the browser's history (also when someone pastes a link into the open tab). */
export function useRoute(): Route {
  return useSyncExternalStore((changed) => {
    for (const event of EVENTS) window.addEventListener(event, changed);
    return () => {
      for (const event of EVENTS) window.removeEventListener(event, changed);
    };
  }, current);
}
