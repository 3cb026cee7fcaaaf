import { expect, it } from 'vitest';
import { getMachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { listStates } from '#engine/simulation/machines/statechart.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';

it.each(catalogue.worlds.map((world) => [world.id, world] as const))(
  'a run has the process kinds that the world lists, each with a description: %s',
  (id, world) => {
    const kinds = new Set<string>();
    for (const preset of catalogue.presets.filter((one) => one.world === id)) {
      const { view } = startRun(preset, world);
      for (const address of view.addresses()) {
        const { kind, state } = view.process(address)!;
        kinds.add(kind);
        const { machine } = getMachineProcess(view.process(address))!;
        expect(listStates(machine).find((one) => one.id === state)?.description, `${address}: ${state}`).toBeDefined();
      }
    }
    expect([...kinds].toSorted()).toEqual(world.processes.map(({ kind }) => kind).toSorted());
  },
);
