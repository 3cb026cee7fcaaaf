import { useEffect, useState } from 'react';
import type { SavedLesson } from '../../../state/savedLessons.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { getCustomContent } from './adaptCustomLesson.ts';

/**
 * The latest version of a lesson whose steps have loaded, or else the given one. Each keystroke in the editor makes a new
 * version, which must not show a loading message.
 */
export function useLoadedLesson(latest: SavedLesson): SavedLesson {
  const [loaded, setLoaded] = useState<SavedLesson>();
  useEffect(() => retryWithBackoff(getCustomContent(latest.lesson).load, () => setLoaded(latest)), [latest]);
  return loaded?.key === latest.key ? loaded : latest;
}
