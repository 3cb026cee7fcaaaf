import { describe, expect, test } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getMetricValues, startRun } from '#runs/analysis/run.ts';
import { createSession } from '#runs/playback/session.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { stage as replicatedQueueStage } from '#worlds/raft/picture/stage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getNarration } from '../../support/sharedRuns.ts';

/* Unscripted test cases in which a caption could easily be false. `tests/laws/claims` searches for more. */

function presetWith(preset: string, more: object): Scenario {
  const checked = checkScenario({ format: 1, preset, seed: 1, ...more }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

const textsOf = (scenario: Scenario, speed = scenario.speed): string[] =>
  getNarration(scenario, { speed, isAuto: true }).captions.map(({ text }) => text);

const viewAt = (scenario: Scenario, atMs: number) => {
  const simulation = startRun(scenario, getWorld(scenario.world)!);
  simulation.runUntil(msToMicros(atMs));
  return simulation;
};

describe('a partition side’s label', () => {
  const script: ScenarioEntry[] = [
    { atMs: 700, do: 'crash', target: 'server-1' },
    { atMs: 1_500, do: 'partition', sides: [['server-1', 'server-2', 'server-3'], ['rest']] },
  ];

  test('counts only running servers', () => {
    const { view } = viewAt(presetWith('kill-the-leader', { seed: 4, script }), 1_800);
    const say = (...servers: number[]) =>
      replicatedQueueStage.describeSide!(
        servers.map((one) => `server-${one}`),
        { view: view as RaftView, fold: () => undefined as never },
      );
    expect(say(1, 2, 3)).toMatchObject({ words: ['2 of 5 running here: no quorum', 'no quorum'], canProgress: false });
    expect(say(4, 5)).toMatchObject({ words: ['2 of 5: no quorum', 'no quorum'], canProgress: false });
  });
});

test('counts only the remaining workers as busy after a crash', () => {
  const { workers } = catalogue.presets.find(
    ({ preset }) => preset === 'waiting' || preset === 'one-is-not-enough',
  )!.parameters;
  expect(workers).toBe(1);
  const parameters = { workers: 4, processingMs: 20_000, arrivalRatePerSecond: 5, visibilityTimeoutMs: 60_000 };
  const script = [{ atMs: 2_000, do: 'crash', target: 'worker-2' }];
  const texts = textsOf(presetWith('naive', { parameters: { ...parameters, itemCount: 0 }, script })).join(' ');
  expect(texts).toMatch(/All 3 workers that are left are busy\./);
  expect(texts).not.toMatch(/All 4 workers are busy/);
});

test('the headline reports two leaders in one term', () => {
  const world = getWorld('replicated-queue')!;
  const { simulation } = { simulation: viewAt(presetWith('kill-the-leader', {}), 700) };
  const figures = new Map(getMetricValues(simulation, world).map((one) => [one.id, one]));
  expect(world.headline('', figures)).toMatch(/^server \d leads term 1 /);
  figures.set('disputedTerm', { ...figures.get('disputedTerm')!, value: 1 });
  expect(world.headline('', figures)).toMatch(/^two leaders in term 1 /);
});

test('each job is in exactly one list after a parameter change is undone', () => {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'dead-letters')!;
  const world = getWorld(scenario.world)!;
  const session = createSession({ world, scenario });
  const { seek } = session.getState();
  seek(msToMicros(2_000));
  session.getState().setParameter('failureProbability', 0.5);
  session.getState().undo();
  for (let ms = 2_000; ms <= 12_000; ms += 100) {
    seek(msToMicros(ms));
    const { frame } = session.getState();
    const places = world.metrics.flatMap((one) => one.jobPlaces?.(frame.view, frame.fold(one.id)) ?? []);
    const ids = places.flatMap(({ jobs }) => jobs.map(({ id }) => id));
    expect(new Set(ids).size, `${ms} ms`).toBe(ids.length);
    expect(ids.length, `${ms} ms`).toBe(frame.metrics.get('arrivals')!.value);
  }
});

test('claims duplicate work only for jobs that were done twice', () => {
  const scenario = presetWith('visibility-too-short', {
    script: [{ atMs: 12_000, do: 'set', parameter: 'visibilityTimeoutMs', value: 60_000 }],
  });
  expect(textsOf(scenario).join(' ')).not.toMatch(/each is done twice|same with every job/);
});

describe('a cut link in a cluster', () => {
  const cut = (one: number, other: number, atMs: number): ScenarioEntry => ({
    ...{ atMs, do: 'cut', from: `server-${one}`, to: `server-${other}`, bothWays: true },
  });
  const cluster = (servers: number, script: readonly ScenarioEntry[]): Scenario =>
    presetWith('kill-the-leader', {
      parameters: { servers, workload: 'writes' },
      opensAtMs: null,
      watch: null,
      untilMs: 6_000,
      script,
    });

  test('is not captioned as a loss of the leader', () => {
    const texts = textsOf(cluster(3, [cut(1, 3, 1_000)]), 0.1).join(' ');
    expect(texts).toMatch(/Server \d can’t reach server \d any more/);
    expect(texts).not.toMatch(/any more\..*runs out first/);
  });

  test('is captioned with exactly the affected servers', () => {
    const pairs = [
      [1, 3],
      [1, 4],
      [1, 5],
      [5, 2],
      [5, 3],
      [5, 4],
    ] as const;
    const texts = textsOf(
      cluster(
        5,
        pairs.map(([one, other]) => cut(one, other, 2_000)),
      ),
      0.1,
    );
    const [told] = texts.filter((text) => text.includes('can’t reach'));
    expect(told).toBe('Server 5 can’t reach servers 1, 2, 3 and 4; server 1 can’t reach servers 3 and 4.');
  });

  test('is captioned promptly at any speed, even during the opening hint', () => {
    const scenario = {
      ...cluster(3, [cut(1, 3, 1_000)]),
      watch: 'Watch the terms of all three servers, and who follows whom.',
    };
    for (const speed of [0.1, 0.3, 1]) {
      const told = getNarration(scenario, { speed, isAuto: true }).captions.find(({ ruleId }) => ruleId === 'linkCut')!;
      expect(told.atMs).toBe(1_000);
    }
  });
});
