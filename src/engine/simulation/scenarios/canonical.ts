import type { Json } from '../kernel/types.ts';
import { getCommands } from './commands.ts';
import { SCENARIO_KEYS } from './keys.ts';
import type { Scenario, ScenarioEntry, World } from './types.ts';

/** The scenario with its keys in canonical order. Absent fields stay absent. */
export function canonicalScenario(scenario: Scenario, world: World): Scenario {
  const ordered: { [key: string]: unknown } = {};
  for (const key of SCENARIO_KEYS) if (scenario[key] !== undefined) ordered[key] = scenario[key];
  ordered.parameters = orderKeys(
    scenario.parameters,
    world.parameters.map((parameter) => parameter.name),
  );
  ordered.script = scenario.script.map((entry) => canonicalEntry(entry, world));
  return ordered as Scenario;
}

function canonicalEntry(entry: ScenarioEntry, world: World): ScenarioEntry {
  const verb = getCommands(world).find((command) => command.do === entry.do);
  const fields = verb?.fields.map((field) => field.name) ?? [];
  return orderKeys(entry, ['atMs', 'do', ...fields]);
}

function orderKeys<T extends { readonly [key: string]: Json | undefined }>(values: T, order: readonly string[]): T {
  const ordered: { [key: string]: Json | undefined } = {};
  for (const key of [...order, ...Object.keys(values)]) if (values[key] !== undefined) ordered[key] = values[key];
  return ordered as T;
}
