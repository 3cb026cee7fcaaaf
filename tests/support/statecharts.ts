import type { StateTransition } from '../../src/kernel/types.ts';
import { startRun } from '../../src/lab/run.ts';
import { createStatechart } from '../../src/machines/statechart.ts';
import { TransitionLog, TransitionRecorder } from '../../src/panels/States/transitionLog.ts';
import { getCastMachine } from '../../src/scenarios/cast.ts';
import type { Scenario, World } from '../../src/scenarios/types.ts';

/** Runs a scenario, and returns for each kind of process the chart that the States view draws at its end. */
export function recordCharts(scenario: Scenario, world: World) {
  const recorder = new TransitionRecorder();
  /** The trace's own account of state changes, as `address from>to`. */
  const stateChanges: string[] = [];
  const simulation = startRun(
    scenario,
    { ...world, watchers: [], measures: [] },
    {
      onEntry(entry, view) {
        recorder.hear(entry, view);
        if (entry.kind === 'stateEntered')
          stateChanges.push(`${entry.address} ${entry.data.from || 'off'}>${entry.data.state}`);
      },
    },
  );
  simulation.runUntil(scenario.untilMs * 1_000);
  const steps = [...recorder.byAddress.values()].flat().sort((a, b) => a.entry.id - b.entry.id);
  const charts = world.cast.flatMap(({ kind }) => {
    const { parameters } = simulation.view;
    const process =
      getCastMachine(world.cast, kind, parameters) ?? getCastMachine(world.cast, kind, scenario.parameters);
    if (process === undefined) return [];
    const log = new TransitionLog([recorder], kind, simulation.entryCount);
    const ofKind = steps.filter(({ entry }) => entry.address.replace(/-\d+$/, '') === kind);
    const taken = new Set<StateTransition>(ofKind.flatMap(({ transitions }) => transitions));
    return [
      { kind, process, taken: [...taken], chart: createStatechart(process.machine, parameters, log.getTakenIds()) },
    ];
  });
  return { charts, steps, stateChanges };
}
