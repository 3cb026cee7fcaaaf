import { describe, expect, it } from 'vitest';
import { type Box, contains, overlap } from '#engine/scene/parts/box.ts';
import { group } from '#engine/scene/sceneDescription.ts';
import { phoneWorker } from '#engine/scene/shapes/phoneWorker.ts';
import { arrangeForPhone, type PhoneParts } from '#worlds/work-queue/picture/phoneArrangement.ts';

const AREA: Box = { x: 6, y: 7, width: 378, height: 420 };

/** An arrangement reads only a shape's sizes, so one shape serves for every part. */
const createGroup = (...members: string[]): PhoneParts['workers'] =>
  group(phoneWorker, members, () => expect.unreachable('Nothing is drawn.'));

function arrange(workers: readonly number[], isPool: boolean) {
  const parts: PhoneParts = {
    producer: createGroup('producer'),
    deadLetters: createGroup('dead-letters'),
    queue: createGroup('queue'),
    workers: { ...createGroup(...workers.map((worker) => `worker-${worker}`)), isPool },
    ends: [createGroup('store'), createGroup('album')],
    links: [],
    cutOff: [],
  };
  return arrangeForPhone(parts, AREA, 1).groups.flatMap(({ placements }) => placements);
}

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

describe.each([
  { name: 'one worker', isPool: false, rows: [[1]] },
  { name: 'three workers', isPool: false, rows: [range(1, 3)] },
  { name: 'eight workers', isPool: false, rows: [range(1, 8)] },
  { name: 'a pool of 8', isPool: true, rows: [range(1, 8)] },
  { name: 'a pool of 9', isPool: true, rows: [range(1, 5), range(6, 9)] },
  { name: 'a pool of 16', isPool: true, rows: [range(1, 8), range(9, 16)] },
  { name: 'a pool of 17', isPool: true, rows: [range(1, 6), range(7, 12), range(13, 17)] },
])('a phone’s picture with $name', ({ isPool, rows }) => {
  it('has its workers in reading order, in even rows between the queue and the jobs’ ends', () => {
    const placements = arrange(rows.flat(), isPool).toSorted((a, b) => a.box.y - b.box.y || a.box.x - b.box.x);
    const tops = [...new Set(placements.map(({ box }) => box.y))];
    const placedRows = tops.map((y) => placements.filter(({ box }) => box.y === y).map(({ address }) => address));
    expect(placedRows.slice(placedRows.findIndex((row) => row.includes('queue')))).toEqual([
      ['queue'],
      ...rows.map((row) => row.map((worker) => `worker-${worker}`)),
      ['store', 'album'],
    ]);
  });

  it('keeps every shape inside the picture, and off the others', () => {
    const placements = arrange(rows.flat(), isPool);
    const misplaced = placements.filter(
      ({ box }) => !contains(AREA, box, 1) || placements.some((other) => other.box !== box && overlap(box, other.box)),
    );
    expect(misplaced.map(({ address }) => address)).toEqual([]);
  });
});
