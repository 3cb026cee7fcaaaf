import { msToMicros } from '../kernel/time.ts';
import type { Json, Parameters, ScriptEntry } from '../kernel/types.ts';
import { withholdExplanations } from './authorsText.ts';
import { canonicalScenario } from './canonical.ts';
import { mapSides } from './compare.ts';
import { isList, type JsonObject, sortedJson } from './json.ts';
import { SCENARIO_KEYS } from './keys.ts';
import type { Scenario, ScenarioEntry, World } from './types.ts';

/**
 * Converts the script to the kernel's format (whole microseconds), and merges in the random faults that the parameters
 * request. The scenario's own entries win ties.
 */
export function toKernelScript(scenario: Scenario, world: World): readonly ScriptEntry[] {
  const own = scenario.script.map(toKernelEntry);
  const randomFaults = world.randomFaults?.(scenario.parameters, scenario.seed) ?? [];
  if (randomFaults.length === 0) return own;
  // The sort is stable.
  return [...own, ...randomFaults.map(toKernelEntry)].sort((a, b) => a.atMicros - b.atMicros);
}

function toKernelEntry({ atMs, ...command }: Scenario['script'][number]): ScriptEntry {
  return { atMicros: msToMicros(atMs), command };
}

/** Deep equality of two scenarios. */
export function isSameScenario(a: Scenario, b: Scenario): boolean {
  return a === b || (a.script.length === b.script.length && sortedJson(a) === sortedJson(b));
}

/** Lists of different lengths differ, which saves serialising a long script. */
function isSameField(a: Json | undefined, b: Json | undefined): boolean {
  if (isList(a) && isList(b) && a.length !== b.length) return false;
  return sortedJson(a) === sortedJson(b);
}

/** Keys that are left out of the diff, because the link carries them in `s` and `r`. */
const UNDIFFED_KEYS: readonly string[] = ['format', 'world', 'preset', 'seed'];

/**
 * A scenario's diff from its preset: parameters individually, other fields as a whole, and null for a removed optional
 * field. `checkScenario` applies exactly this diff.
 */
export function diffFromPreset(scenario: Scenario, preset: Scenario): JsonObject {
  const difference: { [key: string]: Json } = {};
  for (const key of SCENARIO_KEYS) {
    if (UNDIFFED_KEYS.includes(key) || isSameField(scenario[key], preset[key])) continue;
    difference[key] = key === 'parameters' ? differingParameters(scenario, preset) : (scenario[key] ?? null);
  }
  return difference;
}

/** The parameters whose values differ from the preset's. */
export function differingParameters(scenario: Scenario, preset: Scenario): Parameters {
  const differing: { [name: string]: Json } = {};
  for (const [name, value] of Object.entries(scenario.parameters)) {
    if (sortedJson(value) !== sortedJson(preset.parameters[name])) differing[name] = value;
  }
  return differing;
}

/** A whole scenario as input for `checkScenario`, which would otherwise restore the preset's fields that it lacks. */
export function withRemovedFields(scenario: Scenario, preset: Scenario | undefined): object {
  const removed = SCENARIO_KEYS.filter((key) => scenario[key] === undefined && preset?.[key] !== undefined);
  return { ...scenario, ...Object.fromEntries(removed.map((key) => [key, null])) };
}

/**
 * A scenario as file contents: indented, in canonical order, and complete, so that it does not depend on defaults that
 * may change.
 */
export function exportScenario(scenario: Scenario, world: World, preset?: Scenario): string {
  const fields = withRemovedFields(canonicalScenario(scenario, world), preset);
  return `${JSON.stringify(fields, null, 2)}\n`;
}

/** Changes the end of a run, dropping everything scheduled after it. */
export function endingAt(scenario: Scenario, untilMs: number): Scenario {
  const truncate = (script: readonly ScenarioEntry[]) => script.filter((entry) => entry.atMs <= untilMs);
  const { stops, story, opensAtMs, expects, ...rest } = mapSides(scenario, (side) =>
    side.script === undefined ? side : { ...side, script: truncate(side.script) },
  );
  return {
    ...rest,
    untilMs,
    script: truncate(scenario.script),
    ...(stops && { stops: stops.filter(({ when }) => !('atMs' in when) || when.atMs <= untilMs) }),
    ...(story && {
      story: story.endMs <= untilMs ? story : { ...withholdExplanations(story), endMs: untilMs, stale: true },
    }),
    ...(opensAtMs !== undefined && opensAtMs <= untilMs && { opensAtMs }),
    ...(expects && {
      expects: expects.filter((expected) => {
        const lastMs = 'figure' in expected ? expected.atMs : (expected.byMs ?? 0);
        return lastMs <= untilMs;
      }),
    }),
  };
}

/** The time of the script's first entry with this verb. Throws if there is none. */
export function getFirstCommandMs(script: readonly ScenarioEntry[], verb: string): number {
  const entry = script.find((candidate) => candidate.do === verb);
  if (entry === undefined) throw new Error(`the script does not ${verb}`);
  return entry.atMs;
}
