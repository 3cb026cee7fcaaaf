import type { ProcessView } from '../../../simulation/kernel/types.ts';
import { describeStates, getMachineProcess } from '../../../simulation/machines/machineProcess.ts';

/** The machine's descriptions of a process's current state and its ancestors, outermost first. */
export function describeState(process: ProcessView): readonly string[] {
  const machine = getMachineProcess(process)?.machine;
  if (machine === undefined) return [];
  const descriptions = describeStates(machine);
  const path = process.state.split('.');
  return path.flatMap((_, depth) => descriptions.get(path.slice(0, depth + 1).join('.')) ?? []);
}
