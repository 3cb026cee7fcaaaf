import { expect, test } from 'vitest';
import { sumBy } from '#common/utils/math.ts';
import { openBeat } from '#engine/tours/path.ts';
import type { Clip } from '#engine/tours/screen.ts';
import type { Tour } from '#engine/tours/tour.ts';
import { runTrial } from '#engine/tours/trial.ts';
import { tourLoaders } from '#worlds/registry/tourLoaders.ts';
import { TOURS } from '#worlds/registry/tours.ts';

/* An estimate, not a measurement of readers. */
const WORDS_PER_MINUTE = 200;
/** To look at the picture and act. */
const SECONDS_PER_SCREEN = 3;
/** The player speeds up a longer clip. */
const MAX_CLIP_SECONDS = 7;

const getReadingSeconds = (text: string): number => (60 * text.split(' ').length) / WORDS_PER_MINUTE;

function getClipSeconds(tour: Tour, { fromMicros, end, speed }: Clip): number {
  const ms = (end.micros - fromMicros) / 1_000;
  const closeUpMs = Math.min(ms, tour.closeUpMs);
  return Math.min(MAX_CLIP_SECONDS, ((ms - closeUpMs) / speed + closeUpMs / Math.min(speed, tour.speed)) / 1_000);
}

/** The reader watches every clip, and two trials of the turn. */
function estimateMinutes(tour: Tour): number {
  const seconds = sumBy(openBeat(tour, tour.beats.at(-1)!.id), (screen) => {
    const { turn } = tour.beats[screen.beat]!;
    const trials = turn ? [turn.initial, turn.good].map((value) => runTrial(tour, screen, value)) : [];
    return (
      SECONDS_PER_SCREEN +
      getReadingSeconds(screen.text) +
      (screen.clip ? getClipSeconds(tour, screen.clip) : 0) +
      sumBy(trials, ({ clip, verdict }) => getClipSeconds(tour, clip) + getReadingSeconds(verdict.text))
    );
  });
  return seconds / 60;
}

test.each(TOURS)('the tour $name takes the $minutes minutes that the page says', async ({ world, minutes }) => {
  const { tour } = await tourLoaders[world]();
  expect(estimateMinutes(tour)).toBeCloseTo(minutes, 0);
});
