import { expect, test } from 'vitest';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { KernelWorld, Process } from '#engine/simulation/kernel/types.ts';
import type { MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { library as leaderElectionLibrary } from '#worlds/leader-election/library/index.ts';
import type { Params } from '#worlds/leader-election/model/parameters.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { compareWithXState } from '../../../../support/compareWithXState.ts';

/** The process kinds whose machines this world defines. */
const OWN = ['coordinator', 'lock-service', 'storage', 'broker', 'worker'];

const RUN_MS = 16_000;

/** The same world, with its machines run by both the table interpreter and XState. Throws at the first difference. */
const doubled: KernelWorld = {
  ...leaderElection.kernel,
  processes: (parameters) =>
    leaderElection.kernel.processes(parameters as Params).map((member) => {
      if (!OWN.includes(parseAddress(member.address).kind)) return member;
      const { machine } = member.process as Process & MachineProcess<unknown>;
      return { ...member, process: compareWithXState(member.process, machine, () => undefined) };
    }),
};

test.each(leaderElectionLibrary.map((scenario) => [scenario.preset!, scenario] as const))(
  '%s: the table interpreter matches XState',
  (_, scenario) => {
    const parameters = { ...getDefaultParameters(leaderElection), ...scenario.parameters };
    const script = toKernelScript({ ...scenario, parameters }, leaderElection);
    const run = (world: KernelWorld) => {
      const simulation = createSimulation({ world, parameters, seed: scenario.seed, script, hash: true });
      simulation.runUntil(msToMicros(RUN_MS));
      return simulation.hash();
    };
    expect(run(doubled)).toBe(run(leaderElection.kernel));
  },
);
