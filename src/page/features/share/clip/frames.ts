import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getReadingMs } from '#runs/playback/stops.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { ClipRenderer } from './clipRenderer.ts';

/** Playback time in a clip, not counting the pauses at remarks. */
export const CLIP_SECONDS = 10;
/** How long everything except a remark's targets stays dimmed, as on the page. */
const DIM_SECONDS = 2;
/** How long the last frame is held. */
const END_SECONDS = 1;

/** With less of the run left, a clip would hardly move. */
const MIN_SECONDS = 1;

/** A clip starts at the current time, unless that is the run's end. Then it shows what led there. A playground has no end. */
export function getClipStartMicros({
  scenario,
  viewMicros,
  untilMicros,
  speed,
  isPlayground,
}: Pick<SessionState, 'scenario' | 'viewMicros' | 'untilMicros' | 'speed' | 'isPlayground'>): number {
  if (isPlayground || untilMicros - viewMicros >= MIN_SECONDS * 1_000_000 * speed) return viewMicros;
  return Math.min(viewMicros, getLeadInStartMicros({ scenario, speed }, untilMicros));
}

/** The start of a clip that leads up to `endMicros`. */
export function getLeadInStartMicros(
  { scenario, speed }: Pick<SessionState, 'scenario' | 'speed'>,
  endMicros: number,
): number {
  return Math.round(Math.max(msToMicros(scenario.opensAtMs ?? 0), endMicros - CLIP_SECONDS * 1_000_000 * speed));
}

/**
 * Draws each frame of a clip on the renderer's canvas, where it stays until the next is requested. Yields the
 * progress from 0 to 1.
 */
export function* renderClipFrames(
  renderer: Pick<ClipRenderer, 'session' | 'endMicros' | 'advance' | 'draw'>,
  fps: number,
): Generator<number> {
  const { session, endMicros = Number.POSITIVE_INFINITY } = renderer;
  const playing = CLIP_SECONDS * fps;
  for (let frame = 0; frame < playing; frame++) {
    const { stoppedBecause, viewMicros, untilMicros, speed, play } = session.getState();
    if (stoppedBecause !== undefined) yield* hold(getReadingMs(stoppedBecause) / 1_000, DIM_SECONDS, frame);
    if (viewMicros >= Math.min(untilMicros, endMicros)) break;
    if (!session.getState().playing) play();
    renderer.advance(Math.min(1000 / fps, (endMicros - viewMicros) / 1000 / speed));
    renderer.draw();
    yield frame / playing;
  }
  yield* hold(END_SECONDS, 0, playing);

  function* hold(seconds: number, dimSeconds: number, frame: number): Generator<number> {
    for (let still = 0; still < seconds * fps; still++) {
      renderer.draw(still < dimSeconds * fps ? undefined : 1);
      yield frame / playing;
    }
  }
}
