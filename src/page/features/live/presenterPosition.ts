import * as v from 'valibot';
import { migratePresenterPosition } from '../../state/migrations/projectorPosition.ts';
import { NO_CLOCK } from '../presenter/lessonClock.ts';
import { getLessonClock, setLessonClock } from '../presenter/projectorStore.ts';
import { browserStorage } from './browserStorage.ts';

/* What a reload restores from the tab (URL, history state and lesson clock), saved for a new tab. */

const time = v.optional(v.number());

const positionSchema = v.object({
  version: v.literal(2),
  hash: v.string(),
  historyState: v.unknown(),
  clock: v.object({ lesson: v.string(), step: v.string(), startedAtMs: time, stepSinceMs: time }),
});

/** Polled, because `history.replaceState` fires no event. */
const SAVE_INTERVAL_MS = 250;

export const getPositionKey = (workshop: string): string => `lockstep.position.${workshop}`;

/** Moves this tab to where the presenter was. A link to something else keeps its URL. Returns whether there was a position. */
export function restorePosition(workshop: string): boolean {
  const saved = v.safeParse(positionSchema, migratePresenterPosition(browserStorage.read(getPositionKey(workshop))));
  if (!saved.success) return false;
  const { hash, historyState, clock } = saved.output;
  if (location.hash === '' || location.hash === hash) history.replaceState(historyState, '', hash || undefined);
  setLessonClock(clock);
  return hash !== '';
}

/** Forgets the clock of an earlier session in this tab. */
export const resetPosition = (): void => setLessonClock(NO_CLOCK);

/** Saves the position whenever it has changed, as long as this tab is the presenter. Returns a function that stops it. */
export function trackPosition(workshop: string, isPresenting: () => boolean): () => void {
  let savedText = '';
  const save = () => {
    const position = { version: 2, hash: location.hash, historyState: history.state, clock: getLessonClock() };
    const text = isPresenting() ? JSON.stringify(position) : '';
    if (text !== '' && text !== savedText) browserStorage.write(getPositionKey(workshop), position);
    savedText = text;
  };
  const timer = setInterval(save, SAVE_INTERVAL_MS);
  window.addEventListener('pagehide', save);
  // This event reaches the window after the document, where the player has saved its exact moment.
  window.addEventListener('visibilitychange', save);
  return () => {
    clearInterval(timer);
    window.removeEventListener('pagehide', save);
    window.removeEventListener('visibilitychange', save);
  };
}
