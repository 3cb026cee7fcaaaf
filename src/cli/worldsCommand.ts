import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getNotModelled } from '#worlds/registry/notModelled.ts';
import type { CliCommand } from './context.ts';
import { write } from './output.ts';

/** Prints the catalogue as JSON: everything that a scenario can refer to. */
export const worldsCommand: CliCommand = async ({ args, catalogue, stdout }) => {
  if (args.operands.length > 0) return refuse('worlds', 'the command worlds takes no arguments: expected worlds alone');
  const described = {
    format: 1,
    engine: ENGINE_VERSION,
    worlds: catalogue.worlds.map(describeWorld),
    presets: catalogue.presets.map(describePreset),
  };
  await write(stdout, `${JSON.stringify(described, null, 2)}\n`);
  return accept(0);
};

function describeWorld(world: World) {
  return {
    id: world.id,
    title: world.title,
    teaches: world.teaches,
    parameters: world.parameters,
    commands: getCommands(world).map(({ do: verb, label, sentence, fields, on }) => ({
      do: verb,
      label,
      sentence,
      fields,
      on,
    })),
    roles: world.roles,
    cast: world.processes.map(({ kind, label, countParameter }) => ({ kind, label, countParameter })),
    promises: world.checkers.map(({ id, title, sentence }) => ({ id, title, sentence })),
    measures: world.metrics.flatMap((measure) =>
      measure.getValues(measure.start, 0).map(({ id, label, unit, window }) => ({ id, label, unit, window })),
    ),
    notModelled: getNotModelled(world.id),
  };
}

function describePreset(preset: Scenario) {
  const { preset: id, world, title, question, pair, untilMs, speed } = preset;
  return { id, world, title, question, pair, untilMs, speed };
}
