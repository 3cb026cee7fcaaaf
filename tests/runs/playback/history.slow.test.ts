import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { BEFORE_BOOT, History } from '#runs/playback/history.ts';
import { allFolds, captureRunState, freshRun } from '../../support/freshRun.ts';
import { GOSSIP_PARAMETERS, gossipWorld } from '../../support/gossip.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const UNTIL_MS = 120;

const command = fc.oneof(
  fc.record({
    do: fc.constantFrom('crash', 'restart', 'pause', 'resume'),
    target: fc.constantFrom('node-1', 'any-node'),
  }),
  fc.record({ do: fc.constant('slow'), target: fc.constant('node-2'), factor: fc.constantFrom(1, 4) }),
  fc.record({ do: fc.constant('inject'), hops: fc.integer({ min: 0, max: 6 }) }),
  fc.record({ do: fc.constant('set'), parameter: fc.constant('nodes'), value: fc.integer({ min: 1, max: 5 }) }),
  fc.constant({ do: 'partition', sides: [['node-1'], ['rest']] }),
  fc.constant({ do: 'heal' }),
);

/** Whole milliseconds coincide with timer events. */
const atMs = fc.oneof(
  fc.integer({ min: 0, max: UNTIL_MS }),
  fc.integer({ min: 0, max: UNTIL_MS * 1000 }).map((n) => n / 1000),
);

const script: fc.Arbitrary<readonly ScenarioEntry[]> = fc
  .array(
    fc.tuple(atMs, command).map(([at, what]): ScenarioEntry => ({ atMs: at, ...what })),
    { maxLength: 8 },
  )
  .map((entries) => entries.sort((a, b) => a.atMs - b.atMs));

function createHistory(scenario: Scenario, keyframeEvents: number, budgetBytes?: number): History {
  return new History({
    world: tokenWorld.kernel,
    parameters: scenario.parameters,
    seed: scenario.seed,
    script: toKernelScript(scenario, tokenWorld),
    folds: allFolds(tokenWorld),
    now: () => 0,
    hash: true,
    keyframeEvents,
    budgetBytes,
  });
}

const snapshot = (moment: Parameters<typeof captureRunState>[0]): unknown => captureRunState(moment, tokenWorld);
const freshSnapshot = (scenario: Scenario, micros: number): unknown => snapshot(freshRun(tokenWorld, scenario, micros));

describe('history', () => {
  it('matches a fresh run at any time, queried in any order', async () => {
    await fc.assert(
      fc.property(
        script,
        fc.integer({ min: 1, max: 60 }),
        fc.array(fc.integer({ min: 0, max: UNTIL_MS * 1000 }), { minLength: 1, maxLength: 6 }),
        fc.array(
          fc.integer({ min: 0, max: UNTIL_MS }).map((ms) => ms * 1000),
          { maxLength: 3 },
        ),
        (entries, spacing, instants, timerInstants) => {
          const scenario = tokenScenario({ script: entries });
          const history = createHistory(scenario, spacing);
          history.advanceTo(UNTIL_MS * 1000);
          for (const micros of [...instants, ...timerInstants, instants[0]!]) {
            expect(snapshot(history.at(micros))).toEqual(freshSnapshot(scenario, micros));
          }
        },
      ),
      { numRuns: 30 },
    );
  });

  it('still matches after evicting keyframes to meet the memory budget', () => {
    const scenario = tokenScenario();
    const history = createHistory(scenario, 5, 200_000);
    history.advanceTo(msToMicros(400));
    const places = history.keyframePositions();
    expect(history.frontier.eventCount / 5).toBeGreaterThan(places.length * 3);
    expect(history.bytes).toBeLessThanOrEqual(200_000);
    expect(places.length).toBeGreaterThan(4);
    const gaps = places.slice(1).map((place, index) => place.eventCount - places[index]!.eventCount);
    // Eviction is uniform: the gaps are as wide at the end as at the start.
    expect(Math.max(...gaps)).toBeLessThanOrEqual(2 * Math.min(...gaps));
    for (const micros of [399_999, 12, 200_000, 5_000, 4_999, 333_333]) {
      expect(snapshot(history.at(micros))).toEqual(freshSnapshot(scenario, micros));
    }
  });

  it('still matches after branching', async () => {
    await fc.assert(
      fc.property(script, script, atMs, fc.integer({ min: 1, max: 40 }), atMs, (first, second, cut, spacing, look) => {
        const before = first.filter((entry) => entry.atMs < cut);
        const one = tokenScenario({ script: first });
        const other = tokenScenario({ script: [...before, ...second.filter((entry) => entry.atMs >= cut)] });
        const history = createHistory(one, spacing);
        history.advanceTo(UNTIL_MS * 1000);
        history.at(msToMicros(look));
        history.branch(msToMicros(cut), toKernelScript(other, tokenWorld));
        expect(history.frontierMicros).toBeLessThanOrEqual(msToMicros(cut));
        history.advanceTo(UNTIL_MS * 1000);
        expect(snapshot(history.frontier)).toEqual(freshSnapshot(other, UNTIL_MS * 1000));
        for (const ms of [look, cut, UNTIL_MS / 2]) {
          expect(snapshot(history.at(msToMicros(ms)))).toEqual(freshSnapshot(other, msToMicros(ms)));
        }
      }),
      { numRuns: 40 },
    );
  });

  it('seeks to any event count, forwards and backwards', () => {
    const scenario = tokenScenario({ script: [{ atMs: 10, do: 'crash', target: 'node-1' }] });
    const history = createHistory(scenario, 17);
    history.advanceTo(60_000);
    const stepped = freshRun(tokenWorld, scenario, -1);
    const snapshots = [snapshot(stepped)];
    while (stepped.eventCount < history.frontier.eventCount) {
      stepped.step();
      snapshots.push(snapshot(stepped));
    }
    const last = snapshots.length - 1;
    for (const count of [last, last - 1, last - 2, 0, 1, 17, 16, 18, 40, 39, last]) {
      expect(snapshot(history.atEvent(count))).toEqual(snapshots[count]);
    }
  });

  it('replays the trace with its original ids, between any two events', () => {
    const all: TraceEntry[] = [];
    const scenario = tokenScenario({ script: [{ atMs: 20, do: 'pause', target: 'node-2', forMs: 15 }] });
    /** The number of trace entries after each event. */
    const counts: number[] = [];
    const run = freshRun(tokenWorld, scenario, -1, (entry) => all.push(entry));
    while (run.nextAtMicros()! <= UNTIL_MS * 1000) {
      counts.push(run.entryCount);
      run.step();
    }
    counts.push(run.entryCount);
    const history = createHistory(scenario, 13);
    history.advanceTo(UNTIL_MS * 1000);
    for (const [from, to] of [
      [BEFORE_BOOT, counts.length - 1],
      [BEFORE_BOOT, 0],
      [20, 21],
      [21, 60],
      [1, 40],
      [50, 20],
    ] as const) {
      const replayed: TraceEntry[] = [];
      expect(history.replay(from, to, (entry) => replayed.push(entry))).toBe(Math.max(from, to));
      expect(replayed).toEqual(all.slice(counts[from] ?? 0, counts[to]));
    }
  });

  it('advancing, seeking back and replaying respect the time budget, even mid-instant, and skip no event', () => {
    const scenario = tokenScenario();
    let clockMs = 0;
    const history = new History({
      world: tokenWorld.kernel,
      parameters: scenario.parameters,
      seed: scenario.seed,
      script: [],
      folds: allFolds(tokenWorld),
      now: () => (clockMs += 1),
      hash: true,
      keyframeEvents: 1_000,
    });
    const freshAfter = (events: number): unknown => {
      const run = freshRun(tokenWorld, scenario, 0);
      while (run.eventCount < events) run.step();
      return snapshot(run);
    };
    const stops: number[] = [];
    while (!history.advanceTo(300_000, 8)) {
      stops.push(history.frontier.eventCount);
      expect(snapshot(history.frontier)).toEqual(freshAfter(history.frontier.eventCount));
    }
    const looks: number[] = [];
    while (history.at(200_000, 8).nowMicros < 200_000) {
      looks.push(history.at(200_000, 1).eventCount);
      expect(looks.length).toBeLessThan(100);
    }
    let repeats = 0;
    while (!history.seekReplayer(900, 8)) repeats++;
    expect(repeats).toBeGreaterThan(3);
    for (const each of [stops, looks]) {
      expect(each.length).toBeGreaterThan(3);
      expect(each.every((count, index) => count - (each[index - 1] ?? 0) <= 80)).toBe(true);
    }
    expect(snapshot(history.at(200_000))).toEqual(freshSnapshot(scenario, 200_000));
    expect(snapshot(history.at(300_000))).toEqual(freshSnapshot(scenario, 300_000));
  });

  it('branching at a keyframe’s exact time also discards the events at that time', () => {
    const scenario = tokenScenario({ untilMs: UNTIL_MS });
    const crash: ScenarioEntry = { atMs: 0, do: 'crash', target: 'node-1' };
    for (const looksFirst of [false, true]) {
      const history = createHistory(scenario, 1);
      history.advanceTo(60_000);
      const instants = [...new Set(history.keyframePositions().map(({ lastEventMicros }) => lastEventMicros))].filter(
        (at) => at > 0,
      );
      for (const atMicros of instants.toReversed()) {
        // The cached view at that exact time is no valid branch point either.
        if (looksFirst) history.at(atMicros);
        const changed = { ...scenario, script: [{ ...crash, atMs: atMicros / 1000 }] };
        history.branch(atMicros, toKernelScript(changed, tokenWorld));
        expect(history.frontierMicros).toBeLessThan(atMicros);
        history.advanceTo(atMicros);
        expect(snapshot(history.frontier)).toEqual(freshSnapshot(changed, atMicros));
      }
    }
  });

  it.each([0.01, 0.04])('a seek takes less than half a frame if an event takes %f ms', (msPerEvent) => {
    let executed = 0;
    const now = () => executed * msPerEvent;
    const entryKinds = ['timerFired', 'messageDelivered', 'messageDropped', 'diskSynced'];
    const history = new History({
      world: tokenWorld.kernel,
      parameters: { ...tokenScenario().parameters, paceMs: 1 },
      seed: 7,
      script: [],
      folds: [{ id: 'counting', entryKinds, start: 0, step: () => ++executed }],
      now,
    });
    history.advanceTo(1_200_000);
    const seekDurationsMs = Array.from({ length: 50 }, (_, step) => {
      const startMs = now();
      history.at(1_190_000 - step * 10_000);
      return now() - startMs;
    });
    expect(Math.max(...seekDurationsMs)).toBeGreaterThan(0);
    expect(Math.max(...seekDurationsMs)).toBeLessThan(8);
  });
});

it('every seek and replay starts from the given initial state', () => {
  const options = { world: gossipWorld(), parameters: GOSSIP_PARAMETERS, seed: 5, script: [], start: { 'node-2': 40 } };
  const history = new History({ ...options, folds: [], now: () => 0, hash: true, keyframeEvents: 20 });
  history.advanceTo(100_000);
  const run = createSimulation({ ...options, hash: true });
  run.runUntil(60_000);
  expect(history.at(60_000).hash()).toBe(run.hash());
  const booted: unknown[] = [];
  history.replay(BEFORE_BOOT, 0, ({ kind, address, data }) => kind === 'booted' && booted.push([address, data.known]));
  expect(booted).toEqual([1, 2, 3, 4].map((n) => [`node-${n}`, n === 2 ? 40 : 0]));
});
