import { afterEach, expect, test } from 'vitest';
import { readPath } from '#page/features/tour/tourHistory.ts';
import { tour } from '#worlds/work-queue/teaching/tour/tour.ts';

afterEach(() => history.replaceState(null, '', location.pathname));

test.each([
  ['a removed beat opens its replacement', 'spike', 'workers'],
  ['an unknown beat opens the first', 'constructor', tour.beats[0]!.id],
])('a link to %s', (_, linked, opened) => {
  history.replaceState(null, '', `#/tour/queues?beat=${linked}`);
  expect(tour.beats[readPath(tour, 'queues').at(-1)!.beat]!.id).toBe(opened);
});
