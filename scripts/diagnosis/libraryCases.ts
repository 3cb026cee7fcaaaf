import { draw } from '#engine/simulation/kernel/random.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Json, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSideScenario, mergeScripts } from '#engine/simulation/scenarios/compare.ts';
import { cutOffCommand } from '#engine/simulation/scenarios/cutOff.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { recheckScenario } from '#engine/simulation/scenarios/schema.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type {
  ParameterDescription,
  Scenario,
  ScenarioEntry,
  SideName,
  World,
} from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';

/* Plays library scenarios as a user would: one or two actions from the tool bar, a process's menu or a slider. */

/** Few scenarios stand for another kind of system, so every eighth run is one of them. */
const MODE_PRESETS = [
  'pending-pod',
  'lease-stolen',
  'defaults-event-hubs',
  'cloud-tasks-rate',
  'noisy-tenant',
  'service-fabric-failover',
];
/** These take too long for a sample. */
const SKIPPED_PRESETS = /square-2017|chaos-raft|^your-queue$/;

export type Case = { readonly played: Scenario; readonly side: SideName; readonly added: readonly ScenarioEntry[] };
export type Random = () => number;

export const pick = <T>(items: readonly T[], random: Random): T | undefined =>
  items[Math.floor(random() * items.length)];
export const getWorld = (scenario: Scenario): World =>
  withTerms(catalogue.worlds.find(({ id }) => id === scenario.world)!, scenario);

/** A position of a slider, at most four times or a quarter of the current value. */
function pickValue(parameter: ParameterDescription, current: Json, random: Random, most = Infinity): Json | undefined {
  if (parameter.kind === 'boolean') return !current;
  if (parameter.kind === 'choice') return pick(parameter.choices, random)?.value;
  if (parameter.kind !== 'number') return undefined;
  const max = Math.min(most, parameter.sliderMax ?? parameter.max);
  const isFree = parameter.unit === 'probability' || current === 0;
  const wanted = isFree ? 0.6 * max * random() : Number(current) * 4 ** (2 * random() - 1);
  const stepped = Number((Math.round(wanted / parameter.step) * parameter.step).toFixed(3));
  return Math.max(parameter.min, Math.min(max, stepped));
}

/** Half of all actions come from the tool bar, 30% from a process's menu, and 20% from "What if?". */
function pickCommand(scenario: Scenario, world: World, view: WorldView, random: Random): Command | undefined {
  const toSet = (parameter: ParameterDescription | undefined, most?: number) => {
    const value = parameter && pickValue(parameter, view.parameters[parameter.name]!, random, most);
    const isNew = parameter !== undefined && value !== undefined && value !== view.parameters[parameter.name];
    return isNew ? { do: 'set', parameter: parameter.name, value } : undefined;
  };
  const source = random();
  if (source < 0.5) {
    const action = pick(getStageActions(world, scenario), random);
    if (action?.kind === 'press') return action.command(view);
    if (action?.kind === 'cutOff')
      return cutOffCommand(action, view, 1 + Math.floor(random() * action.range(view).most));
    return (
      action &&
      toSet(
        world.parameters.find(({ name }) => name === action.parameter),
        action.max,
      )
    );
  }
  if (source < 0.8) return pick(getNodeActions(world, view, pick(view.addresses(), random)!), random)?.command;
  const featured = world.parameters.filter(
    ({ name, changes, default: usual }, index) =>
      changes !== 'restart' &&
      (index < 2 || scenario.parameters[name] !== usual) &&
      (world.isParameterUsed?.(name, view.parameters) ?? true),
  );
  return toSet(pick(featured, random));
}

export function createCase(seed: number, index: number): Case {
  let counter = 0;
  const random = () => draw(seed, `case ${index}`, counter++);
  const presets = catalogue.presets.filter(({ preset = '' }) =>
    index % 8 === 0 ? MODE_PRESETS.includes(preset) : !SKIPPED_PRESETS.test(preset),
  );
  for (;;) {
    let played = pick(presets, random)!;
    const side = played.compare !== undefined && random() < 0.5 ? 'second' : 'first';
    const times = Array.from({ length: random() < 0.25 ? 2 : 1 }, () => 0.05 + 0.65 * random()).sort();
    const added: ScenarioEntry[] = [];
    for (const share of times) {
      const [scenario, world] = [getSideScenario(played, side), getWorld(played)];
      const atMs = Math.round(share * scenario.untilMs);
      const simulation = startRun(scenario, world);
      simulation.runUntil(msToMicros(atMs));
      const command = pickCommand(scenario, world, simulation.view, random);
      if (command === undefined) continue;
      added.push({ ...command, atMs });
      played = { ...played, script: mergeScripts(played.script, added.slice(-1)) };
    }
    if (added.length > 0 && recheckScenario(played, catalogue).ok) return { played, side, added };
  }
}

/** A link, with `@second` for the second side. */
export function readCase(text: string): Case {
  const link = readLink(text.replace(/@second$/, ''), catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const played = link.value.scenario;
  const scripted = catalogue.presets.find(({ preset }) => preset === played.preset)!.script.map(sortedJson);
  const added = played.script.filter((entry) => !scripted.includes(sortedJson(entry)));
  return { played, side: text.endsWith('@second') ? 'second' : 'first', added };
}
