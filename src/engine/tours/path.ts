import { type Choice, getFirstScreen, getNextScreen, isLastScreen, type Screen } from './screen.ts';
import type { Tour } from './tour.ts';

/** The screens from the first to the one in view. The reader's choices determine them. */
export type Path = readonly Screen[];

export const getChoices = (path: Path): readonly Choice[] => path.slice(1).map(({ choice }) => choice);

/** Makes a choice on the screen in view. The last screen has none, so the path then stays as it is. */
export function extendPath(tour: Tour, path: Path, choice: Choice): Path {
  const screen = path.at(-1)!;
  if (isLastScreen(tour, screen)) return path;
  try {
    return [...path, getNextScreen(tour, screen, choice)];
  } catch (error) {
    return replayByDefault(tour, path, choice, error);
  }
}

/**
 * The run hasn't done what a beat expects, so its sentence would be false. This takes back the reader's taps, one beat
 * after another, until the default ones get further. Bets don't change the run, so they stay.
 */
function replayByDefault(tour: Tour, path: Path, choice: Choice, error: unknown): Path {
  const stuck = path.at(-1)!;
  const isFurther = ({ beat, kind }: Screen) =>
    beat > stuck.beat || (beat === stuck.beat && kind === 'result' && stuck.kind !== 'result');
  const findAnswer = ({ beat }: Screen) =>
    beat === stuck.beat ? choice : stuck.bets.find((bet) => bet.beat === beat)?.answer;
  for (let beat = stuck.beat; beat >= 0; beat--) {
    const replayed = path.slice(0, path.findIndex((screen) => screen.beat === beat) + 1);
    try {
      for (let screen = replayed.at(-1)!; !isFurther(screen); replayed.push(screen))
        screen = getNextScreen(tour, screen, screen.kind === 'bet' ? (findAnswer(screen) ?? null) : null);
      return replayed;
    } catch {
      // An earlier tap is to blame.
    }
  }
  throw error;
}

export const replayChoices = (tour: Tour, choices: readonly Choice[]): Path =>
  choices.reduce<Path>((path, choice) => extendPath(tour, path, choice), [getFirstScreen(tour)]);

/** The way to a beat's first screen or to its result, as the main button would take it. An unknown beat opens the first. */
export function openBeat(tour: Tour, id: string | null, showsResult = false): Path {
  const index = tour.beats.findIndex((beat) => beat.id === id);
  const needsResult = showsResult && tour.beats[index]?.result !== undefined;
  const isThere = ({ beat, kind }: Screen) => beat > index || (beat === index && (!needsResult || kind === 'result'));
  let path: Path = [getFirstScreen(tour)];
  while (!isThere(path.at(-1)!)) path = extendPath(tour, path, null);
  return path;
}
