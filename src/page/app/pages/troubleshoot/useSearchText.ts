import { useEffect, useState } from 'react';
import { shortenQuery, to } from '../../../state/route.ts';
import { joinLines } from '../../SearchField.tsx';
import { replaceHistoryEntry } from '../useReturnToOpenedLink.ts';

/**
 * The text of the search field. The address holds its beginning, and `history.state` all of it, so that Back and a
 * reload restore it. An empty field has the address `listAddress`.
 */
export function useSearchText(query: URLSearchParams, listAddress: string): [string, (text: string) => void] {
  // Typing replaces the URL without a navigation, so the typed text holds until the next one.
  const [typed, setTyped] = useState<{ readonly query: URLSearchParams; readonly text: string }>();
  useEffect(() => moveLongQueryToState(query), [query]);

  const setText = (text: string) => {
    setTyped({ query, text });
    const address = text.trim() === '' ? listAddress : to.search(text);
    replaceHistoryEntry({ openedLink: undefined, searchText: text }, address);
  };
  return [typed?.query === query ? typed.text : joinLines(readSearchText(query)), setText];
}

function readSearchText(query: URLSearchParams): string {
  const linked = query.get('q') ?? '';
  const saved: unknown = history.state?.searchText;
  return typeof saved === 'string' && shortenQuery(saved) === linked ? saved : linked;
}

/** A link may bring more text than an address keeps. */
function moveLongQueryToState(query: URLSearchParams): void {
  const linked = query.get('q') ?? '';
  if (shortenQuery(linked) === linked.trim()) return;
  const shortened = new URLSearchParams(query);
  shortened.set('q', shortenQuery(linked));
  replaceHistoryEntry({ searchText: linked }, `${to.failures()}?${shortened}`);
}
