/*
 * The entries of the browser's history. Each has a name of its own, and what is written for one never lands in another, however
 * quickly somebody goes back and forth: it waits until that entry is come to again.
 */

/** What an entry says of a run: beside its address the moment, so that the address that one copies stays a link to the run. */
type KeptView = { readonly viewMs: number; readonly fragment?: string | undefined };

const waiting = new Map<string, KeptView>();

/** The name of the entry at which the page is. */
export function entryHere(): string {
  const known: unknown = history.state?.entry;
  if (typeof known !== 'string') {
    const entry = crypto.getRandomValues(new Uint32Array(2)).join('-');
    history.replaceState({ ...history.state, entry }, '');
    return entry;
  }
  const place = waiting.get(known);
  waiting.delete(known);
  if (place !== undefined) keepPlace(known, place);
  return known;
}

/**
 * Writes the moment that one looks at into an entry, and another address where one is given. All at once: some browsers refuse
 * more than a hundred writes in half a minute.
 */
export function keepPlace(entry: string, { viewMs, fragment }: KeptView): void {
  if (entry !== history.state?.entry)
    waiting.set(entry, { fragment: fragment ?? waiting.get(entry)?.fragment, viewMs });
  else if (fragment !== undefined || viewMs !== savedMomentMs())
    history.replaceState({ ...history.state, viewMs }, '', fragment);
}

/** The moment that one had left here: a reload and *Back* go there. Undefined where this entry was never looked at. */
export function savedMomentMs(): number | undefined {
  const viewMs: unknown = history.state?.viewMs;
  return typeof viewMs === 'number' && viewMs >= 0 ? viewMs : undefined;
}
