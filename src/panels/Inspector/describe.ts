import type { ProcessView, WorldView } from '../../kernel/types.ts';
import { describeStates } from '../../machines/machineProcess.ts';
import { getCastMachine } from '../../scenarios/cast.ts';
import type { World } from '../../scenarios/types.ts';

/** The machine's descriptions of a process's state and of the states around it, the outermost first. */
export function describeState(
  world: World,
  { parameters }: WorldView,
  { kind, state }: ProcessView,
): readonly string[] {
  const process = getCastMachine(world.cast, kind, parameters);
  if (process === undefined) return [];
  const descriptions = describeStates(process.machine);
  const path = state.split('.');
  return path.flatMap((_, depth) => descriptions.get(path.slice(0, depth + 1).join('.')) ?? []);
}
