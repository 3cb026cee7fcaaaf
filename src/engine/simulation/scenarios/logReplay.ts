import type { Parameters } from '../kernel/types.ts';
import type { Scenario, World } from './types.ts';

/** The parameters that end the replay of an imported log, so that the settings decide. */
export const getReplayOff = ({ parameters }: Scenario, world: World): Parameters =>
  Object.fromEntries(
    world.parameters.flatMap(({ name, ofRecord }) => (ofRecord && parameters[name] ? [[name, false]] : [])),
  );
