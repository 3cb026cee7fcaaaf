import { expect, it } from 'vitest';
import type { AppData } from '#worlds/shared-state/model/protocol/app.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const setClaimingAt = (atMs: number, value: string) => ({ atMs, do: 'set', parameter: 'claiming', value });

it.each(['conditional', 'forUpdate', 'skipLocked'])('changing to %s during the run ends the duplicates', (claiming) => {
  const run = new WorldRun(world, { apps: 3 }, [setClaimingAt(20_000, claiming)]);
  const duplicates = run.runUntil(25_000).metric('duplicates');
  expect(duplicates).toBeGreaterThan(0);
  expect(run.runUntil(60_000).metric('duplicates')).toBe(duplicates);
  expect(run.metric('completions')).toBeGreaterThanOrEqual(10);
});

it('an app finishes its job with the old program', () => {
  const run = new WorldRun(world, { apps: 1, claiming: 'forUpdate', itemCount: 1 });
  while (run.process('app-1').state !== 'working') run.runUntil(run.simulation.nowMicros / 1_000 + 100);
  const { nowMicros } = run.simulation;
  run.simulation.schedule({
    atMicros: nowMicros + 1,
    command: { do: 'set', parameter: 'claiming', value: 'conditional' },
  });
  const getProgram = () => (run.process('app-1').data as AppData).program;
  run.runUntil(nowMicros / 1_000 + 1_000);
  expect(getProgram()).toBe('claim.forUpdate');
  run.runUntil(30_000);
  expect(getProgram()).toBe('claim.conditional');
  expect(['completions', 'duplicates', 'unfinished'].map((id) => run.metric(id))).toEqual([1, 0, 0]);
});

it.each([
  ['counting', 'version'],
  ['counting', 'atomic'],
  ['isolation', 'repeatableRead'],
])('changing %s to %s during the run ends the lost likes', (parameter, value) => {
  const run = new WorldRun(world, { task: 'count' }, [{ atMs: 10_000, do: 'set', parameter, value }]);
  const lost = run.runUntil(13_000).metric('lostUpdates');
  expect(lost).toBeGreaterThan(0);
  expect(run.runUntil(30_000).metric('lostUpdates')).toBe(lost);
});

it('a like that loses every conflict takes up a changed program in its retry', () => {
  const run = new WorldRun(world, { task: 'count', apps: 3, isolation: 'repeatableRead' }, [
    { atMs: 10_000, do: 'set', parameter: 'counting', value: 'atomic' },
  ]).runUntil(20_000);
  for (const app of ['app-1', 'app-2', 'app-3']) expect((run.process(app).data as AppData).program).toContain('atomic');
});

it('an idle web app uses the outbox for its very next upload', () => {
  const run = new WorldRun(world, { task: 'upload' }, [
    { atMs: 3_000, do: 'set', parameter: 'publishing', value: 'outbox' },
  ]);
  expect(run.runUntil(5_500).process('web-app').data).toMatchObject({
    program: 'upload.outbox',
    variables: { itemId: 1 },
  });
});
