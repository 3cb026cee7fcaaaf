import { isLibraryText, type TextField } from '../../state/libraryText.ts';
import { useSession } from './useSession.ts';

/** The attributes for an element with one of the run's texts, which an author may have written in any language. */
export function useAuthoredText(field: TextField) {
  const lang = useSession(({ scenario }) =>
    scenario.lang === undefined || isLibraryText(scenario, field) ? undefined : scenario.lang,
  );
  return { dir: 'auto', lang } as const;
}
