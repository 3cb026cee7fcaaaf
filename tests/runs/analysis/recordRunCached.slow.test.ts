import { expect, test } from 'vitest';
import { recordRun } from '#runs/analysis/record.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const naive = catalogue.presets.find(({ preset }) => preset === 'naive')!;
const world = getWorld(naive.world)!;

test('returns the recording of the requested seed, length and world, whatever was requested before', () => {
  const first = recordRunCached(naive, world);
  expect(recordRunCached({ ...naive }, world).entries).toEqual(recordRun(naive, world).entries);
  for (const [scenario, where] of [
    [{ ...naive, seed: naive.seed + 1 }, world],
    [{ ...naive, untilMs: naive.untilMs / 2 }, world],
    [naive, { ...world, checkers: [] }],
  ] as const) {
    const other = recordRunCached(scenario, where);
    const { entries, broken } = recordRun(scenario, where);
    expect([other.entries, other.broken]).toEqual([entries, broken]);
    expect([other.entries, other.broken]).not.toEqual([first.entries, first.broken]);
  }
});
