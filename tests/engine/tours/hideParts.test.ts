import { expect, test } from 'vitest';
import type { QueueLaneProps } from '#engine/scene/shapes/lane.ts';
import { hideParts } from '#engine/tours/hideParts.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import { stage } from '#worlds/work-queue/play.ts';
import { getPreset, getTexts, LAPTOP, runTo, SCREENS } from '../scene/support.ts';

type Part = 'workers' | 'worker 2' | 'title' | 'submissions';

const draw = hideParts<WorkQueue, Part>(stage, {
  workers: { names: ['worker'] },
  'worker 2': { names: ['worker-2'] },
  title: { props: { broker: (props: QueueLaneProps) => ({ ...props, title: 'secret' }) } },
  submissions: { messages: ['submit'] },
});

const ALL: readonly Part[] = ['workers', 'worker 2', 'title', 'submissions'];

/** At this moment, a job is on its way from the producer. */
const drawWithout = (part: Part | undefined, viewport = LAPTOP) =>
  runTo(getPreset('sandbox-retries'), 6_100, draw(new Set(ALL.filter((other) => other !== part)))).draw(viewport).scene;

test.each([LAPTOP, SCREENS.phone.single])(
  'a hidden process takes its links along, and nothing else moves',
  (viewport) => {
    const [whole, partial] = [drawWithout(undefined, viewport), drawWithout('worker 2', viewport)];
    const getPlaces = ({ nodes }: typeof whole) => nodes.map(({ address, box }) => ({ address, box }));
    expect(getPlaces(partial)).toEqual(getPlaces(whole).filter(({ address }) => address !== 'worker-2'));
    // It's linked to the queue, the photo store and the album.
    expect(whole.background.length - partial.background.length).toBe(3);
  },
);

test('a kind hides all of its processes', () => {
  expect(drawWithout('workers').nodes.filter(({ address }) => address.startsWith('worker'))).toEqual([]);
});

test('a rule changes the props of its own shape until its part is shown', () => {
  const countTitles = (part?: Part) =>
    drawWithout(part).nodes.filter(({ marks }) => getTexts(marks).includes('secret')).length;
  expect([countTitles('title'), countTitles()]).toEqual([1, 0]);
});

test('a hidden kind of message is not drawn', () => {
  expect(drawWithout(undefined).sprites.length - drawWithout('submissions').sprites.length).toBe(1);
});
