import { describe, expect, it } from 'vitest';
import { getTextBox } from '#engine/scene/faultMarks.ts';
import { findMentions } from '#engine/scene/mentions.ts';
import { type Box, contains, overlap } from '#engine/scene/parts/box.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createViewport, getPreset, getTexts, runTo, SCREENS } from './support.ts';

const ABOVE_VERDICT = {
  single: { ...createViewport(390, 290), isPhone: true, isUpright: true },
  compared: { ...createViewport(390, 108), isPhone: true },
};

describe.each(Object.entries({ ...SCREENS, 'phone, above a verdict': ABOVE_VERDICT }))(
  'on the %s',
  (_, { single, compared }) => {
    it.each([
      ['heartbeat-extends', 13_800],
      ['retry-at-once', 10_000],
      ['herd', 19_900],
      ['defaults-pub-sub', 47_000],
      ['square-2017', 15_900],
      ['several-at-once', 18_500],
      ['more-than-they-can-do', 17_000],
      ['full-house', 6_000],
    ])('the labels of the workers in %s cover no card, and are not cut off', (id, atMs) => {
      const preset = getPreset(id);
      const isCompared = preset.compare !== undefined;
      const { draw } = runTo(isCompared ? getSideScenario(preset, 'first') : preset, atMs);
      const { nodes } = draw(isCompared ? compared : single, isCompared).scene;
      const workers = nodes.filter(({ address }) => address.startsWith('worker'));
      const cards = workers.flatMap(({ cards }) => cards);
      expect(cards).not.toEqual([]);
      const labels = workers.flatMap(({ marks }) => marks).filter(({ tag }) => tag === 'text');
      const isCovering = (label: (typeof labels)[number]) =>
        cards.some(({ box }) => overlap(getTextBox(label), box, 1));
      expect(getTexts(labels.filter(isCovering))).toEqual([]);
      expect(getTexts(labels.filter((label) => getTextBox(label).y < -1))).toEqual([]);
    });

    it('a long queue shows its next job', () => {
      const { nodes } = runTo(getPreset('one-is-not-enough'), 8_300).draw(single).scene;
      expect(nodes.find(({ address }) => address === 'broker')!.cards.map(({ jobId }) => jobId)).toContain(4);
    });
  },
);

it.each(Object.entries(SCREENS))('on the %s, the highlight of the queue stays clear of its title', (_, { single }) => {
  const mentions = findMentions('The queue is empty.', getWorld('work-queue')!);
  const { background, nodes } = runTo(getPreset('worker-dies'), 0).draw(single, false, { mentions }).scene;
  const highlight = background.find(({ key }) => key === 'broker')!.marks![0]!;
  const title = getTextBox(nodes.flatMap(({ marks }) => marks).find(({ text }) => text === 'queue')!);
  const box = highlight.attributes as unknown as Box;
  // A phone has the title inside the queue.
  expect('isPhone' in single ? contains(box, title) : title.y + title.height < box.y).toBe(true);
});

it.each([
  { id: 'scale-in', side: 'second', atMs: 9_000, tag: /11 s/ },
  { id: 'one-slow-worker', side: 'first', atMs: 15_500, tag: /4×/ },
] as const)('on the projector, the fault tag in $id stays clear of the progress outline', ({ id, side, atMs, tag }) => {
  const { scene } = runTo(getSideScenario(getPreset(id), side), atMs).draw(SCREENS.projector.compared, true);
  const { marks, body } = scene.nodes.find(({ address }) => address === 'worker-3')!;
  const square = { ...body, x: body.x + body.width - body.height, width: body.height };
  expect(overlap(getTextBox(marks.find(({ text = '' }) => tag.test(text))!), square, 1)).toBe(false);
});

it.each([
  ['defaults-sqs', 47_000, false],
  ['defaults-service-bus', 0, true],
  ['poison', 13_000, false],
  ['poison', 15_000, true],
])('%s at %i ms draws a dead-letter queue only if it has one', (id, atMs, hasOne) => {
  const { nodes } = runTo(getPreset(id), atMs).draw(SCREENS.laptop.single).scene;
  expect(nodes.some(({ address }) => address === 'dead-letter-queue')).toBe(hasOne);
});
