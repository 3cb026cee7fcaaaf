import { expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { WorldRun } from '../support/worldRun.ts';

/* A script that means "all" or "the others" must still do so after the user has changed the number of processes. */

const open = (query: string) => readLink(`#/play?${query}&e=5`, catalogue);

function start(query: string): WorldRun {
  const opened = open(query);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const { world, parameters, script, seed } = opened.value.scenario;
  return new WorldRun(getWorld(world)!, parameters, script, seed);
}

test.each([
  { preset: 'rebalance-loop', stopMs: 3_000, startMs: 11_000 },
  { preset: 'smaller-batches', stopMs: 3_000, startMs: 11_000 },
  { preset: 'overtaken', stopMs: 4_000, startMs: 15_000 },
  { preset: 'replay', stopMs: 6_000, startMs: 9_000 },
])('$preset stops and restarts all of six consumers', ({ preset, stopMs, startMs }) => {
  const run = start(`s=${preset}&set=consumers:6`).runUntil(startMs);
  expect(run.times('terminated')).toEqual(Array(6).fill(stopMs));
  expect(run.times('restarted')).toEqual(Array(6).fill(startMs));
  expect(run.facts('commandMissed')).toEqual([]);
});

test('six consumers do not cure the rebalance loop', () => {
  const run = start('s=rebalance-loop&set=consumers:6').runUntil(60_000);
  expect(run.metric('lag')).toBeGreaterThan(50);
});

test('a consumer whose batch outlasts the stop restarts after that batch', () => {
  const run = start('s=rebalance-loop&set=processingMs:15s,maxPollIntervalMs:5m').runUntil(25_000);
  expect(run.times('restarted')).toHaveLength(3);
  expect(Math.max(...run.times('restarted'))).toBeGreaterThan(15_000);
});

test.each([
  { preset: 'github-2018', also: [] },
  { preset: 'naive-heartbeat', also: [] },
  { preset: 'two-leaders', also: ['lock-service'] },
  { preset: 'cut-off-with-lease', also: ['lock-service'] },
])('$preset cuts and restores the links to all four other coordinators', ({ preset, also }) => {
  const run = start(`s=${preset}&set=coordinators:5,arrivalRatePerSecond:0`).runUntil(54_000);
  const others = [2, 3, 4, 5].map((number) => `coordinator-${number}`);
  expect(run.facts('linkCut').map(({ to }) => to)).toEqual([...others, ...also]);
  expect(run.simulation.view.rules()).toEqual([]);
});

test('with seven coordinators, none bridges the partition in bully', () => {
  const run = start('s=bully&set=coordinators:7').runUntil(12_000);
  const toAddresses = (numbers: number[]) => numbers.map((number) => `coordinator-${number}`);
  expect(run.facts('partitioned')).toMatchObject([{ sides: [toAddresses([4, 5, 6, 7]), toAddresses([1, 2, 3])] }]);
  expect(run.metric('leadersNow')).toBe(2);
});

test('a link to the others is missed if there are none', () => {
  const run = start('s=github-2018&set=coordinators:1').runUntil(10_000);
  expect(run.facts('commandMissed')).toHaveLength(1);
});

test.each([
  'crash:other-coordinators',
  'cut:other-coordinators;coordinator-1',
  'cut:coordinator-1;other-storages',
  'drop:to=other-coordinators',
  'partition:other-coordinators/other-coordinators',
])('%s is refused', (action) => {
  expect(open(`s=bully&do=${action}@1000`).ok).toBe(false);
});
