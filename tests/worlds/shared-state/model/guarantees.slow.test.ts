import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '#worlds/shared-state/model/parameters.ts';
import { world } from '#worlds/shared-state/world.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { WorldRun } from '../../../support/worldRun.ts';

// For a thorough run, set TEST_RUNS and TEST_SEED.

const LOAD = { apps: 3, itemCount: 6, arrivalRatePerSecond: 0.5 };
const OUTBOX = { task: 'upload', publishing: 'outbox' } as const;
const SESSION_READS = { replicaLagMs: 5_000, readFrom: 'session' } as const;
const ONCE = 'eachJobTakesEffectOnce';

const getViolated = (run: WorldRun) =>
  world.checkers.map(({ id }) => id).filter((id) => run.verdict(id).kind === 'broken');

const crash = (target: string, atMs: number, forMs = 2_000): ScenarioEntry[] => [
  { atMs, do: 'crash', target },
  { atMs: atMs + forMs, do: 'restart', target },
];

/** Faults of any process and link, which all end. */
function arbitraryFaults(parameters: Partial<Params>) {
  const processes = world.kernel.processes({ ...getDefaultParameters(world), ...parameters } as Params);
  const address = fc.constantFrom(...processes.map(({ address }) => address));
  const time = (max: number) => fc.noBias(fc.integer({ min: 1, max }));
  const fault = fc
    .tuple(address, address, time(parameters.task === 'count' ? 6_000 : 24_000), time(9_000))
    .chain(([target, to, atMs, forMs]) => {
      const link = { from: target, to, bothWays: false };
      const restore = { atMs: atMs + forMs, do: 'mend', ...link };
      return fc.constantFrom<ScenarioEntry[]>(
        crash(target, atMs, forMs),
        [{ atMs, do: 'terminate', target, forMs }],
        [{ atMs, do: 'pause', target, forMs }],
        [{ atMs, do: 'slow', target, factor: 5, forMs }],
        [{ atMs, do: 'drop', from: target }],
        [{ atMs, do: 'delay', from: target, byMs: forMs }],
        [{ atMs, do: 'cut', ...link }, restore],
        [{ atMs, do: 'slowLink', ...link, byMs: forMs }, restore],
      );
    });
  return fc
    .array(fault, { minLength: 1, maxLength: 10 })
    .map((faults) => faults.flat().sort((a, b) => a.atMs - b.atMs));
}

it.each<{ settings: Partial<Params>; mayViolate: string[] }>([
  { settings: { task: 'count' }, mayViolate: [ONCE, 'noLikeLost'] },
  { settings: { task: 'count', counting: 'version' }, mayViolate: [ONCE] },
  { settings: { task: 'count', counting: 'atomic' }, mayViolate: [ONCE] },
  { settings: { task: 'count', isolation: 'repeatableRead' }, mayViolate: [ONCE] },
  { settings: { task: 'count', counting: 'atomic', likeKeys: true }, mayViolate: [] },
  { settings: { claiming: 'readThenWrite' }, mayViolate: [ONCE, 'noJobLost'] },
  { settings: { claiming: 'conditional' }, mayViolate: ['noJobLost'] },
  { settings: { claiming: 'forUpdate', isolation: 'repeatableRead' }, mayViolate: [ONCE] },
  { settings: { claiming: 'skipLocked', idempotent: true }, mayViolate: [] },
  { settings: { task: 'schedule' }, mayViolate: [ONCE, 'noJobLost'] },
  { settings: { task: 'schedule', scheduling: 'uniqueKey' }, mayViolate: ['noJobLost'] },
  { settings: { task: 'upload', publishing: 'beforeCommit' }, mayViolate: [ONCE, 'noJobLost', 'jobFindsRow'] },
  { settings: { task: 'upload' }, mayViolate: [ONCE, 'noJobLost'] },
  { settings: { task: 'schedule', restartPolicy: 'onFailure' }, mayViolate: [ONCE] },
  { settings: { ...SESSION_READS, task: 'upload', autoCommit: true }, mayViolate: [ONCE, 'noJobLost'] },
  { settings: { ...SESSION_READS, ...OUTBOX, idempotent: true }, mayViolate: [] },
  { settings: { ...OUTBOX, inbox: true }, mayViolate: [ONCE] },
  { settings: { ...OUTBOX, idempotent: true }, mayViolate: [] },
])('under random faults, $settings recovers and violates at most $mayViolate', async ({ settings, mayViolate }) => {
  const parameters = { ...LOAD, ...settings };
  await fc.assert(
    fc.property(arbitraryFaults(parameters), (script) => {
      const run = new WorldRun(world, parameters, script).runUntil(100_000);
      expect(getViolated(run).filter((id) => !mayViolate.includes(id))).toEqual([]);
      expect(['unfinished', 'blocked', 'outboxLength'].map((id) => run.metric(id))).toEqual([0, 0, 0]);
      const jobRows = run.facts('rowCommitted').filter(({ table }) => table !== 'inbox');
      const neverDone = new Set(jobRows.flatMap(({ itemId }) => itemId ?? []));
      for (const { itemId } of run.facts('effectApplied')) neverDone.delete(itemId!);
      expect(run.metric('forgotten')).toBe(neverDone.size);
      expect(getViolated(run).includes('noJobLost')).toBe(neverDone.size > 0);
    }),
    lawOptions(25),
  );
});

describe('a crash at each moment of the first job', () => {
  const MOMENTS = Array.from({ length: 60 }, (_, index) => 5_010 + 125 * index);
  const runWithCrash = (settings: Partial<Params>, target: string, atMs: number) =>
    new WorldRun(world, { itemCount: 1, apps: 1, ...settings }, crash(target, atMs)).runUntil(30_000);

  it.each<{ settings: Partial<Params>; target: string; violated: string[] }>([
    { settings: { claiming: 'conditional' }, target: 'app-1', violated: ['noJobLost'] },
    { settings: { claiming: 'skipLocked' }, target: 'app-1', violated: [ONCE] },
    { settings: { task: 'schedule', scheduling: 'uniqueKey' }, target: 'app-1', violated: ['noJobLost'] },
    { settings: OUTBOX, target: 'relay', violated: [ONCE] },
    { settings: { ...OUTBOX, inbox: true }, target: 'relay', violated: [] },
    { settings: { ...OUTBOX, inbox: true }, target: 'worker', violated: [ONCE] },
  ])('of $target can violate $violated despite $settings', ({ settings, target, violated }) => {
    expect([...new Set(MOMENTS.flatMap((atMs) => getViolated(runWithCrash(settings, target, atMs))))]).toEqual(
      violated,
    );
  });

  it('that loses a dual write is harmless with an outbox', () => {
    const harmful = MOMENTS.filter((atMs) => runWithCrash({ task: 'upload' }, 'web-app', atMs).metric('forgotten'));
    expect(harmful.length).toBeGreaterThan(0);
    for (const atMs of harmful) expect(runWithCrash(OUTBOX, 'web-app', atMs).metric('completions')).toBe(1);
  });
});
