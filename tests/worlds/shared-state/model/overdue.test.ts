import { expect, it } from 'vitest';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const CRON = { task: 'schedule', scheduling: 'uniqueKey', itemCount: 1 } as const;

/** App 2 reports the time slot of 10 s only at 15 s, and crashes before it looks for the row. */
const LATE_APP = [
  { atMs: 9_000, do: 'pause', target: 'app-2', forMs: 6_000 },
  { atMs: 15_100, do: 'crash', target: 'app-2' },
];

const getCounts = (run: WorldRun) => ['jobsDone', 'forgotten', 'overdue'].map((id) => run.metric(id));

it('a finished job is not overdue when a late app reports its time slot', () => {
  expect(getCounts(new WorldRun(world, CRON, LATE_APP).runUntil(40_000))).toEqual([1, 0, 0]);
});

it('a forgotten job is not overdue too', () => {
  const script = [LATE_APP[0]!, { atMs: 11_000, do: 'crash', target: 'app-1' }, LATE_APP[1]!];
  expect(getCounts(new WorldRun(world, CRON, script).runUntil(40_000))).toEqual([0, 1, 0]);
});

it('a slow job that two apps report is overdue once', () => {
  const run = new WorldRun(world, { ...CRON, processingMs: 60_000 }, LATE_APP).runUntil(40_000);
  expect(getCounts(run)).toEqual([0, 0, 1]);
});

it.each([
  { name: 'that a crash interrupted', settings: {}, script: [{ atMs: 5_800, do: 'crash', target: 'web-app' }] },
  { name: 'with slow work', settings: { processingMs: 60_000 }, script: [] },
])('an upload $name is overdue 20 s after its arrival', ({ settings, script }) => {
  const run = new WorldRun(world, { task: 'upload', itemCount: 1, ...settings }, script);
  expect([24_900, 25_100].map((atMs) => run.runUntil(atMs).metric('overdue'))).toEqual([0, 1]);
});
