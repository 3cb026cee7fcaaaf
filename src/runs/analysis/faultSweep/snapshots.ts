import type { Simulation, SimulationSnapshot } from '#engine/simulation/kernel/simulation.ts';
import type { Micros, ScriptEntry } from '#engine/simulation/kernel/types.ts';

const SNAPSHOT_COUNT = 32;

/** Restores the last snapshot before `atMicros`, to continue with another script. */
export type Rewind = (atMicros: Micros, script: readonly ScriptEntry[]) => void;

/** Takes evenly spaced snapshots of a run before `untilMicros`. */
export function recordSnapshots(simulation: Simulation, untilMicros: Micros): Rewind {
  const snapshots: SimulationSnapshot[] = [];
  for (let index = 0; index < SNAPSHOT_COUNT; index++) {
    simulation.runUntil(Math.floor((untilMicros * index) / SNAPSHOT_COUNT));
    snapshots.push(simulation.snapshot());
  }
  return (atMicros, script) => {
    const nearest = snapshots.findLast(({ nowMicros }) => nowMicros < atMicros) ?? snapshots[0]!;
    simulation.restore(nearest, script);
  };
}
