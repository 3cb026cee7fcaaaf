import { invariant } from '../simulation/kernel/invariant.ts';
import type { Command, Parameters, ParamOverrides, WorldTypes } from '../simulation/kernel/types.ts';
import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';
import type { Start } from './tour.ts';

type Changes<W extends WorldTypes> = {
  readonly parameters?: ParamOverrides<W>;
  readonly seed?: number;
  readonly script?: readonly ScenarioEntry<W>[];
  /** When the reader joins the run, so that it has settled. */
  readonly opensAtMs: number;
};

/** No tour gets that far. */
const UNTIL_MS = 3_600_000;

/** A run with a preset's parameters and picture, but without its script, question and stops. */
export function startFrom<W extends WorldTypes>(
  { worlds, presets }: Catalogue,
  id: string,
  changes: Changes<W>,
): Start {
  const preset = presets.find((scenario) => scenario.preset === id);
  invariant(preset !== undefined, `there is no preset ${id}`);
  const { format, world, title, speed } = preset;
  const { seed = preset.seed, script = [], opensAtMs } = changes;
  const parameters = { ...preset.parameters, ...(changes.parameters as Parameters) };
  return {
    world: worlds[0]!,
    scenario: { format, world, preset: id, title, speed, seed, parameters, script, opensAtMs, untilMs: UNTIL_MS },
  };
}

/** The commands that change these settings during a run. */
export const setAll = <W extends WorldTypes>(parameters: ParamOverrides<W>): Command[] =>
  Object.entries(parameters as Parameters).map(([parameter, value]) => ({ do: 'set', parameter, value }));

/** The entries of a script that issue these commands at one time. */
export const at = <W extends WorldTypes>(atMs: number, commands: readonly Command[]): ScenarioEntry<W>[] =>
  commands.map((command) => ({ ...command, atMs }) as ScenarioEntry<W>);
