import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { world } from '#worlds/shared-state/world.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const LIKES = 6;

const time = (max: number) => fc.noBias(fc.integer({ min: 100, max }));

/** The programs that have no race of their own. */
const settings = fc.record({
  counting: fc.constantFrom('atomic', 'version'),
  isolation: fc.constantFrom('readCommitted', 'repeatableRead'),
  notifying: fc.constantFrom('none', 'inTransaction', 'afterCommit'),
  autoCommit: fc.boolean(),
  apps: fc.integer({ min: 1, max: 3 }),
  replicaLagMs: time(3_000),
  failoverMs: time(3_000),
});

/** No app crashes, because that drops the like that it has begun. */
const fault = fc.tuple(time(15_000), time(5_000)).chain(([atMs, forMs]) => {
  const link = { from: 'database', to: 'app-1', bothWays: false };
  return fc.constantFrom<ScenarioEntry[]>(
    [
      { atMs, do: 'crash', target: 'database' },
      { atMs: atMs + forMs, do: 'restart', target: 'database' },
    ],
    [{ atMs, do: 'pause', target: 'database', forMs }],
    [{ atMs, do: 'pause', target: 'app-1', forMs }],
    [{ atMs, do: 'delay', from: 'database', byMs: forMs }],
    [
      { atMs, do: 'cut', ...link },
      { atMs: atMs + forMs, do: 'mend', ...link },
    ],
  );
});

const failover = time(15_000).map((atMs): ScenarioEntry[] => [{ atMs, do: 'failover' }]);

const scripts = fc
  .array(fc.oneof(failover, fault), { minLength: 2, maxLength: 8 })
  .map((faults) => faults.flat().sort((a, b) => a.atMs - b.atMs));

it.each([
  { likeKeys: false, waitForReplica: false },
  { likeKeys: false, waitForReplica: true },
  { likeKeys: true, waitForReplica: false },
  { likeKeys: true, waitForReplica: true },
])('under random failovers with %o, likes counted = begun − lost + duplicates', async (fixes) => {
  await fc.assert(
    fc.property(settings, scripts, (chosen, script) => {
      const parameters = { task: 'count', itemCount: LIKES, processingMs: 200, ...chosen, ...fixes };
      const run = new WorldRun(world, parameters, script).runUntil(120_000);
      const [lost, duplicates] = [run.metric('lostUpdates')!, run.metric('duplicateLikes')!];
      expect(run.metric('likesCounted')).toBe(LIKES - lost + duplicates);
      if (fixes.likeKeys) expect(duplicates).toBe(0);
      if (fixes.waitForReplica) expect(run.verdict('noLikeLost').kind).toBe('kept');
      if (chosen.notifying === 'afterCommit') expect(run.facts('effectApplied')).toHaveLength(LIKES);
    }),
    lawOptions(60),
  );
});
