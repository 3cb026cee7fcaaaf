import { expect, test } from 'vitest';
import { buildScene, layoutScene } from '#engine/scene/buildScene.ts';
import type { Box } from '#engine/scene/parts/box.ts';
import { openBeat } from '#engine/tours/path.ts';
import { getPicture } from '#engine/tours/picture.ts';
import type { Tour } from '#engine/tours/tour.ts';
import { tour as raft } from '#worlds/raft/teaching/tour/tour.ts';
import { tour as streams } from '#worlds/streams/teaching/tour/tour.ts';

/** The room for the picture at 320 × 568, below a sentence of five lines. */
const VIEWPORT = {
  size: { width: 320, height: 310 },
  unit: 1,
  insets: { top: 0, bottom: 0 },
  leastPx: 12,
  discPx: 50,
  isPhone: true,
  isUpright: true,
};
/** With its gap. */
const TAG_PX = 25;

function draw(tour: Tour, beat: string) {
  const { parts, moment } = openBeat(tour, beat).at(-1)!;
  const { view, fold } = moment.instant;
  const picture = getPicture(tour, parts, true);
  const options = { drops: [], fold, script: moment.scenario.script, introduction: moment.scenario, isPaused: true };
  return buildScene(picture, layoutScene(picture, view, options, VIEWPORT), view, moment.micros, options);
}

test.each(['read', 'crash', 'order'])('at %s, the logs of the streams tour fold no unread record away', (beat) => {
  const { marks } = draw(streams, beat).nodes.find(({ address }) => address === 'broker')!;
  const getTexts = (list: typeof marks): string[] => list.flatMap(({ text, marks = [] }) => text ?? getTexts(marks));
  expect(getTexts(marks)).toContain('offset');
  expect(getTexts(marks).filter((text) => text.startsWith('+'))).toEqual([]);
});

test('a tag above one of Raft’s lower servers is clear of the logs above it', () => {
  const { nodes } = draw(raft, 'random');
  const getBox = (server: number): Box => nodes.find(({ address }) => address === `server-${server}`)!.box;
  expect(getBox(3).y - TAG_PX).toBeGreaterThanOrEqual(getBox(2).y + getBox(2).height);
  expect(getBox(4).y - TAG_PX).toBeGreaterThanOrEqual(getBox(5).y + getBox(5).height);
});
