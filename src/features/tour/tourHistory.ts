import { parseRoute, to } from '../../state/route.ts';
import { getChoices, openBeat, type Path, replayChoices } from '../../tours/path.ts';
import type { Choice } from '../../tours/screen.ts';
import type { Tour } from '../../tours/tour.ts';
import { createScreenHistory, readScreenState } from '../screens/screenHistory.ts';
import type { TourStore } from './tourStore.ts';

/* The URL names only the beat, so that a shared link carries nobody's bets. The reader's choices are in the entry's state. */

const STATE_KEY = 'tour';

const isChoice = (value: unknown): value is Choice => value === null || typeof value === 'string';

function readChoices(): readonly Choice[] | undefined {
  const choices = readScreenState(STATE_KEY)?.choices;
  return Array.isArray(choices) && choices.every(isChoice) ? choices : undefined;
}

const getBeatId = (tour: Tour, path: Path): string => tour.beats[path.at(-1)!.beat]!.id;

/** The path of the current history entry. Its address wins over choices that an earlier release has stored. */
export function readPath(tour: Tour): Path {
  const linkedBeat = parseRoute(location.hash).query.get('beat');
  const choices = readChoices();
  const restored = choices && replayChoices(tour, choices);
  return restored && getBeatId(tour, restored) === linkedBeat ? restored : openBeat(tour, linkedBeat);
}

/** Keeps the history and the store in step. Returns a function that stops it. */
export function syncWithHistory(tour: Tour, name: string, store: TourStore): () => void {
  let isRestoring = false;
  const screens = createScreenHistory({
    key: STATE_KEY,
    isPageOpen() {
      const route = parseRoute(location.hash);
      return route.page === 'tour' && route.id === name;
    },
    onRestore() {
      isRestoring = true;
      store.open(readPath(tour));
      isRestoring = false;
    },
  });
  const unsubscribe = store.subscribe(({ path }, before) => {
    if (path === before.path || isRestoring) return;
    screens.record(path.at(-1) === before.path.at(-2), () => {
      const { query } = parseRoute(location.hash);
      query.set('beat', getBeatId(tour, path));
      return { state: { choices: getChoices(path) }, url: `${to.tour(name)}?${query}` };
    });
  });
  return () => {
    unsubscribe();
    screens.stop();
  };
}
