import { accept } from '#engine/simulation/scenarios/validation.ts';
import { type CliCommand, selectWorlds } from './context.ts';
import { formatTable, write } from './output.ts';

/** Prints the library, with one line for each scenario. */
export const scenariosCommand: CliCommand = async (context) => {
  const { args, catalogue, stdout } = context;
  const worlds = selectWorlds(context);
  if (!worlds.ok) return worlds;
  const scenarios = worlds.value
    .flatMap(({ id }) => catalogue.presets.filter(({ world }) => world === id))
    .map(({ preset = '', world, title }) => ({ id: preset, world, title }));
  const rows = [['Scenario', 'World', 'Title'], ...scenarios.map(({ id, world, title }) => [id, world, title])];
  await write(stdout, args.flags.has('--json') ? `${JSON.stringify(scenarios, null, 2)}\n` : formatTable(rows));
  return accept(0);
};
