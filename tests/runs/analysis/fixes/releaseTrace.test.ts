import { expect, test, vi } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { withReleasableTrace } from '#runs/analysis/fixes/releaseTrace.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

function createRun(seed: number) {
  const link = readLink(`#/play?s=naive&r=${seed}`, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const { scenario } = link.value;
  const record = vi.fn(() => recordRun(scenario, getWorld(scenario.world)!));
  const original = record();
  return { original, record, releasable: withReleasableTrace(original, record) };
}

test('only the latest trace is held, and an earlier one is played again when it is read', () => {
  const [first, second] = [createRun(1), createRun(2)];
  expect(second.releasable.entries).toBe(second.original.entries);
  expect(first.releasable.broken).toBe(first.original.broken);
  expect(first.record).toHaveBeenCalledTimes(1);
  expect(first.releasable.entries).toEqual(first.original.entries);
  expect(first.releasable.end.nowMicros).toBe(first.original.end.nowMicros);
  expect(first.record).toHaveBeenCalledTimes(2);
  expect(second.releasable.entries).not.toBe(second.original.entries);
});
