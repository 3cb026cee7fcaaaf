import type { SessionState } from '../../../playback/types.ts';
import { msToMicros } from '../../../simulation/kernel/time.ts';
import type { Film } from '../../panels/Stage/film.ts';

/** So long the run plays in a clip. It stands still at each remark besides. */
export const CLIP_SECONDS = 10;
/** Who is meant stays bright alone for so long, as on the page. */
const DIM_SECONDS = 2;
/** The last picture stands until one has seen it. */
const END_SECONDS = 1;

/** How long a sentence can be read: fifteen letters a second, after a moment to find it. */
const readingSeconds = (sentence: string): number => 1.5 + sentence.length / 15;

/** Where a clip begins: at the moment in view, but early enough to be whole. */
export function startOf({
  scenario,
  viewMicros,
  untilMicros,
  speed,
}: Pick<SessionState, 'scenario' | 'viewMicros' | 'untilMicros' | 'speed'>): number {
  const openingMicros = msToMicros(scenario.opensAtMs ?? 0);
  const latestMicros = untilMicros - CLIP_SECONDS * 1_000_000 * speed;
  return Math.round(Math.min(viewMicros, Math.max(openingMicros, latestMicros)));
}

/**
 * Draws a clip, frame by frame: each is on the film's canvas until the next one is asked for. Answers how much of the clip was drawn, from
 * 0 to 1.
 */
export function* framesOf(film: Pick<Film, 'session' | 'advance' | 'draw'>, perSecond: number): Generator<number> {
  const { session } = film;
  const playing = CLIP_SECONDS * perSecond;
  for (let frame = 0; frame < playing; frame++) {
    const { stoppedBecause, viewMicros, untilMicros, play } = session.getState();
    if (stoppedBecause !== undefined) yield* hold(readingSeconds(stoppedBecause), DIM_SECONDS, frame);
    if (viewMicros >= untilMicros) break;
    if (!session.getState().playing) play();
    film.advance(1000 / perSecond);
    film.draw();
    yield frame / playing;
  }
  yield* hold(END_SECONDS, 0, playing);

  function* hold(seconds: number, dimSeconds: number, frame: number): Generator<number> {
    for (let still = 0; still < seconds * perSecond; still++) {
      film.draw(still < dimSeconds * perSecond ? undefined : 1);
      yield frame / playing;
    }
  }
}
