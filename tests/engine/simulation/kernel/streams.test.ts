import { expect, test } from 'vitest';
import { RandomStreams } from '#engine/simulation/kernel/streams.ts';

test('restore updates existing stream objects, and resets those that the snapshot lacks', () => {
  const [frontier, reader] = [new RandomStreams(), new RandomStreams()];
  frontier.named('a').drawn = 1;
  const early = frontier.copy();
  frontier.named('b').drawn = 2;
  const late = frontier.copy();
  const kept = ['c', 'b', 'a'].map((name) => reader.named(name));
  for (const stream of kept) stream.drawn = 9;

  reader.restore(late);
  expect(kept.map(({ drawn }) => drawn)).toEqual([0, 2, 1]);
  reader.restore(early);
  expect(kept.map(({ drawn }) => drawn)).toEqual([0, 0, 1]);
});
