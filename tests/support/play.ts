import type { Parameters, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { loadCase } from './fixes.ts';

function create(world: string, parameters: Parameters, untilMs: number, script: readonly ScenarioEntry[]) {
  const read = checkScenario({ format: 1, title: 'Test', world, seed: 7, untilMs, parameters, script }, catalogue);
  if (!read.ok) throw new Error(read.problem.sentence);
  return read.value;
}

/** Runs a case of `loadCase`, or a world with these settings. */
export function play(name: string, parameters?: Parameters, untilMs = 30_000, script: readonly ScenarioEntry[] = []) {
  const scenario = parameters ? create(name, parameters, untilMs, script) : loadCase(name.replace('@first', ''));
  const entries: TraceEntry[] = [];
  const result = runScenario(scenario, getWorld(scenario.world)!, { onEntry: (entry) => entries.push(entry) });
  return {
    scenario,
    promises: result.promises,
    measures: result.measures as Readonly<Record<string, number | undefined>>,
    all: (kind: string, address?: string) =>
      entries.filter((entry) => entry.kind === kind && (address ?? entry.address) === entry.address),
  };
}
