import { describe, expect, it } from 'vitest';
import type { TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getBands, startRun } from '#runs/analysis/run.ts';
import { getOpeningMicros, readFigure, takeSample } from '#runs/playback/scoreboard.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPlayground, getPlaygroundPreset, openPlayground, SETUP_IDS } from '../support/playground/driver.ts';
import { countMeters, hasLeader } from '../support/playground/meterOracle.ts';
import { actAtRandom, createRandom } from '../support/playground/randomAction.ts';

const PLAY_COUNT = 3;
const ACTION_COUNT = 30;
const PAUSE_COUNT = 20;

/** Compares each meter with the oracle's count, at evenly spaced moments. Returns the last figures by outcome id. */
function checkMeters(scenario: Scenario, endMicros: number): Record<string, number> {
  const world = getWorld(scenario.world)!;
  const { outcomes } = getPlayground(scenario.preset!);
  const trace: TraceEntry[] = [];
  const leaderChangesMicros: number[] = [];
  function onEntry(entry: TraceEntry, view: WorldView): void {
    trace.push(entry);
    const hadLeader = leaderChangesMicros.length % 2 === 1;
    if (hasLeader(world.id, view) !== hadLeader) leaderChangesMicros.push(entry.atMicros);
  }
  const run = startRun(scenario, { ...world, checkers: [] }, { onEntry });
  const count = () =>
    countMeters(world.id, { trace, view: run.view, bands: getBands(run, world), leaderChangesMicros });
  const openingMicros = getOpeningMicros(scenario, endMicros);
  run.runUntil(openingMicros);
  const from = takeSample(world, outcomes, run);
  const atOpening = count();
  const figures: Record<string, number> = {};
  for (let pause = 1; pause <= PAUSE_COUNT; pause++) {
    run.runUntil(Math.round(openingMicros + ((endMicros - openingMicros) * pause) / PAUSE_COUNT));
    const to = takeSample(world, outcomes, run);
    const counts = count();
    for (const outcome of outcomes) {
      const { id, label, limit, countsFromStart } = outcome;
      if (!(id in counts)) continue;
      const expected = counts[id]! - (limit === undefined && !countsFromStart ? atOpening[id]! : 0);
      figures[id] = readFigure(outcome, { from, to });
      const message = `${label} at ${run.nowMicros} µs of ${JSON.stringify(scenario.script)}`;
      expect(figures[id], message).toBeCloseTo(expected, 2);
    }
  }
  expect(outcomes.filter(({ id }) => !(id in figures))).toEqual([]);
  return figures;
}

it.each(SETUP_IDS)('each meter of %s equals an independent count in random plays', (preset) => {
  for (let play = 0; play < PLAY_COUNT; play++) {
    const player = openPlayground(preset);
    const random = createRandom(`meters of ${preset}, play ${play}`);
    for (let count = 0; count < ACTION_COUNT; count++) {
      actAtRandom(player, random);
      player.wait(3 * random());
    }
    checkMeters(player.state.scenario, player.state.viewMicros);
  }
});

const set = (atMs: number, parameter: string, value: number | boolean) => ({ atMs, do: 'set', parameter, value });
const crash = (atMs: number, target: string) => ({ atMs, do: 'crash', target });

function play(preset: string, changes: Partial<Scenario>, untilMs: number) {
  const base = getPlaygroundPreset(preset);
  const parameters = { ...base.parameters, ...changes.parameters };
  return checkMeters({ ...base, ...changes, parameters }, untilMs * 1_000);
}

it('counts expired visibility timeouts, although no job was delivered twice', () => {
  const script = [set(8_000, 'processingMs', 5_000), set(20_000, 'idempotent', true)];
  expect(play('sandbox-retries', { seed: 3, script }, 32_000)).toMatchObject({ leasesExpired: 15, duplicates: 0 });
});

describe('in Overload', () => {
  const STORM = [set(7_000, 'maxAttempts', 3), set(7_000, 'arrivalRatePerSecond', 8)];
  const CALM = [set(20_000, 'maxAttempts', 1), set(20_000, 'arrivalRatePerSecond', 0)];

  it('counts the duplicates that arrive after retries were switched off', () => {
    expect(play('sandbox-overload', { script: [...STORM, ...CALM] }, 70_000).duplicates).toBeGreaterThan(0);
  });

  it('counts a job as lost once, and only with its last attempt', () => {
    const script = [...STORM, ...CALM, crash(21_000, 'worker-1'), crash(22_000, 'worker-2')];
    expect(play('sandbox-overload', { script }, 90_000).lost).toBeGreaterThan(0);
  });

  it('no longer counts a job as lost once its client retries it', () => {
    const script = [
      crash(8_000, 'worker-1'),
      set(9_500, 'maxAttempts', 3),
      { ...crash(9_500, 'worker-1'), do: 'restart' },
    ];
    expect(play('sandbox-overload', { script }, 9_400).lost).toBeGreaterThan(0);
    expect(play('sandbox-overload', { script }, 20_000).lost).toBe(0);
  });
});

it.each<{ preset: string; parameters: Scenario['parameters']; id: string; kind: string }>([
  { preset: 'sandbox-overload', parameters: { processingMs: 4_000 }, id: 'gaveUp', kind: 'clientGaveUp' },
  { preset: 'sandbox-uneven', parameters: { brokenWorkers: [2] }, id: 'failures', kind: 'workFailed' },
  {
    preset: 'sandbox-retries',
    parameters: { failureProbability: 1, processingMs: 100 },
    id: 'deadLetters',
    kind: 'letterArrived',
  },
])('$preset counts the $id from before the opening, as its picture does', ({ preset, parameters, id, kind }) => {
  const base = getPlaygroundPreset(preset);
  const scenario = { ...base, parameters: { ...base.parameters, ...parameters } };
  let count = 0;
  const onEntry = (entry: TraceEntry) => (count += Number(entry.kind === kind));
  startRun(scenario, getWorld(base.world)!, { onEntry }).runUntil(base.opensAtMs! * 1_000);
  expect(count).toBeGreaterThan(0);
  expect(checkMeters(scenario, base.opensAtMs! * 1_000)[id]).toBe(count);
});
