import { expect, it } from 'vitest';
import { getOutlook, hasCleared, type Outlook, type Topic } from '../../src/forks/help/outlook.ts';
import { BACKLOG, LOST, OUTCOMES, PARKED, SPLIT, toSample, WAIT } from '../support/playground/sampleOutcomes.ts';
import { toTrial } from './trials.ts';

it.each<[Outlook, Record<string, number[]>, Partial<Topic>]>([
  ['stopped', { lost: [3, 3, 3, 3, 3] }, { asked: LOST }],
  ['ends', { lost: [3, 3, 4, 4, 4] }, { asked: LOST }],
  ['goesOn', { lost: [3, 3, 3, 4, 4] }, { asked: LOST }],
  ['goesOn', { lost: [3, 3, 3, 3, 3], done: [0, 5, 5, 5, 5] }, { asked: LOST }],
  ['goesOn', { late: [0, 1, 2, 3, 4], done: [0, 0, 0, 0, 0] }, { asked: LOST }],
  ['stays', { parked: [3, 3, 3, 3, 3] }, { asked: PARKED }],
  ['shrinks', { parked: [3, 3, 3, 3, 2] }, { asked: PARKED }],
  ['goesOn', { parked: [3, 4, 4, 4, 4] }, { asked: PARKED }],
  ['clears', { backlog: [30, 20, 9, 2, 2] }, { asked: BACKLOG }],
  ['clears', { backlog: [30, 30, 30, 20, 9] }, { asked: BACKLOG }],
  ['shrinks', { backlog: [30, 30, 30, 20, 10] }, { asked: BACKLOG }],
  ['shrinks', { backlog: [100, 100, 100, 95, 89] }, { asked: BACKLOG }],
  ['goesOn', { backlog: [200, 150, 100, 95, 90] }, { asked: BACKLOG }],
  ['recurs', { backlog: [12, 2, 14, 14, 2] }, { asked: BACKLOG }],
  ['goesOn', { backlog: [12, 2, 14, 14, 10] }, { asked: BACKLOG }],
  ['goesOn', { backlog: [30, 20, 10, 2, 2], lost: [0, 0, 0, 0, 1] }, { asked: BACKLOG }],
  ['clears', { wait: [900, 800, 700, 50, 50] }, { asked: WAIT }],
  ['recurs', { wait: [900, 800, 700, 600, 50] }, { asked: WAIT }],
  ['goesOn', { wait: [900, 800, 700, 600, 500] }, { asked: WAIT }],
  ['clears', { split: [1, 1, 0, 0, 0], lost: [0, 0, 0, 0, 1] }, { state: SPLIT, asked: PARKED }],
  ['unfelt', { split: [1, 1, 1, 0, 0], moved: [0, 1, 2, 3, 4] }, { state: SPLIT }],
  ['goesOn', { split: [1, 1, 1, 1, 1], backlog: [0, 10, 0, 0, 0] }, { state: SPLIT }],
  ['goesOn', { moved: [0, 0, 0, 0, 1], lost: [0, 0, 0, 0, 1] }, { state: SPLIT }],
  ['goesOn', { lost: [0, 0, 0, 0, 1] }, { state: SPLIT, asked: LOST }],
  ['fine', {}, {}],
  ['fine', {}, { asked: PARKED, isHarm: false }],
  ['goesOn', { lost: [0, 0, 0, 0, 1] }, { asked: PARKED, isHarm: false }],
])('the outlook is “%s” for %j', (expected, series, topic) => {
  const [start, ...later] = [0, 1, 2, 3, 4].map((index) => ({
    done: 5 * index,
    ...Object.fromEntries(Object.entries(series).map(([id, values]) => [id, values[index]])),
  }));
  const question = { asked: undefined, state: undefined, isHarm: true, ...topic };
  expect(getOutlook(OUTCOMES, toTrial(start!, ...later), question)).toBe(expected);
});

it.each([
  [[9, 9, 19], true],
  [[9, 9, 20], false],
  [[9, 9, 9, 10, 10], false],
])('a backlog of 40 that goes on as %j has cleared: %s', (later, expected) => {
  const samples = later.map((backlog) => toSample({ backlog }));
  expect(hasCleared(BACKLOG, toSample({ backlog: 40 }), samples)).toBe(expected);
});
