import { afterEach, expect, test } from 'vitest';
import { readPath } from '#page/features/tour/tourHistory.ts';
import { tour as raftTour } from '#worlds/raft/teaching/tour/tour.ts';
import { tour } from '#worlds/work-queue/teaching/tour/tour.ts';
import { listDistinctCases } from '../../../../scripts/pins/snapshots.ts';
import { readPins } from '../../../../scripts/pins/store.ts';

type Released = {
  /** Since 1.12.0: links into Raft's tour, and the screens that they open. */
  readonly tourLinks?: { readonly [link: string]: { readonly beat: string; readonly kind: string } };
};

afterEach(() => history.replaceState(null, '', location.pathname));

test.each([
  ['a removed beat opens its replacement', 'spike', 'workers'],
  ['an unknown beat opens the first', 'constructor', tour.beats[0]!.id],
])('a link to %s', (_, linked, opened) => {
  history.replaceState(null, '', `#/tour/queues?beat=${linked}`);
  expect(tour.beats[readPath(tour, 'queues').at(-1)!.beat]!.id).toBe(opened);
});

const tourLinks = listDistinctCases(readPins<Released>('surface'), ({ tourLinks = {} }) => Object.entries(tourLinks));

test.each(tourLinks)('%s: %j opens the same screen', (_, [link, screen]) => {
  history.replaceState(null, '', link);
  const { beat, kind } = readPath(raftTour, 'raft').at(-1)!;
  expect({ beat: raftTour.beats[beat]!.id, kind }).toEqual(screen);
});
