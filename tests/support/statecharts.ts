import type { AnyStateMachine } from 'xstate';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess, type MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { createStatechart } from '#engine/simulation/machines/statechart.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { TransitionLog, TransitionRecorder } from '#page/features/views/States/transitionLog.ts';
import { startRun } from '#runs/analysis/run.ts';

/** Runs a scenario, and returns for each kind of process the chart that the States view draws at its end. */
export function recordCharts(scenario: Scenario, world: World) {
  const recorder = new TransitionRecorder();
  const machines = new Map<string, AnyStateMachine>();
  /** The state changes according to the trace, as `address from>to`. */
  const stateChanges: string[] = [];
  const simulation = startRun(
    scenario,
    { ...world, checkers: [], metrics: [] },
    {
      onEntry(entry, view) {
        recorder.addEntry(entry, view);
        const process = entry.kind === 'started' ? view.process(entry.address) : undefined;
        if (process !== undefined) machines.set(process.kind, getMachineProcess(process)!.machine);
        if (entry.kind === 'stateEntered')
          stateChanges.push(`${entry.address} ${entry.data.from || 'off'}>${entry.data.state}`);
      },
    },
  );
  simulation.runUntil(scenario.untilMs * 1_000);
  const steps = [...recorder.byAddress.values()].flat().sort((a, b) => a.entry.id - b.entry.id);
  const charts = [...machines].map(([kind, machine]) => {
    const log = new TransitionLog([recorder], kind, simulation.entryCount);
    const ofKind = steps.filter(({ entry }) => parseAddress(entry.address).kind === kind);
    const taken = [...new Set(ofKind.flatMap(({ transitions }) => transitions))];
    return { kind, machine, taken, chart: createStatechart(machine, simulation.view.parameters, log.getTakenIds()) };
  });
  return { charts, steps, stateChanges };
}

/** The machines of a world's processes under these parameters, by kind. */
export function getMachines(world: World, parameters: Parameters): ReadonlyMap<string, AnyStateMachine> {
  const members = world.kernel.processes(parameters);
  return new Map(
    members.map(({ address, process }) => [parseAddress(address).kind, (process as MachineProcess<unknown>).machine]),
  );
}
