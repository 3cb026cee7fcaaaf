import { REPLAY_QUERY } from '../../state/absoluteUrl.ts';
import { readTabText, writeTabText } from './browserStorage.ts';

/** The `sessionStorage` key that holds the name of the session in which this tab has a role. */
const JOINED_KEY = 'lockstep.joined';

/** The pages that the notes and the lessons link to, and a shared story. */
const READING_PAGE_PATTERN =
  /^#\/(notes|run-sheet|trainers|concepts|check|cloud|csharp|limits|reading|reference|story)\b/;

/**
 * Whether this tab stays outside the live session: it was opened to read a page or to replay a run. As a participant it
 * would be counted, and led away to the presenter's run. A tab that has joined keeps its role on every page.
 */
export function isStandaloneTab(name: string, hash: string): boolean {
  if (location.search === REPLAY_QUERY) return true;
  // The notes window inherits a copy of the presenter's storage.
  if (hash.startsWith('#/notes?')) writeTabText(JOINED_KEY, undefined);
  if (READING_PAGE_PATTERN.test(hash) && readTabText(JOINED_KEY) !== name) return true;
  writeTabText(JOINED_KEY, name);
  return false;
}
