import type { AnyStateMachine } from 'xstate';
import type { Json, Parameters, Process, ProcessView } from '../kernel/types.ts';
import { compileMachine, type FlatState, getLeaves } from './flatMachine.ts';
import { flatStep } from './flatStep.ts';
import { toMachineEvent } from './machineEvent.ts';
import type { MachineContext } from './types.ts';

/** A few values by their labels, in the order of display. Undefined stands for none. Addresses are shown as names. */
export type KeyFacts = { readonly [label: string]: string | number | boolean | undefined };

export type MachineProcessOptions<D> = {
  readonly machine: AnyStateMachine;
  /** What a card's raw data and the CLI show; by default all data. */
  readonly inspect?: (data: D, state: string) => Json;
  /** Up to six values that the States view and a step's card show. */
  keyFacts?(data: D, parameters: Parameters): KeyFacts;
  /** See `Process.getIdCounters`. The machine gets the result as the `disk` of its `boot` event. */
  readonly getIdCounters?: (data: D) => unknown;
};

export type MachineProcess<D> = Process<FlatState<MachineContext<D>>, unknown> & {
  readonly machine: AnyStateMachine;
  keyFacts(data: D, parameters: Parameters): KeyFacts;
};

/**
 * Turns a machine into a process of the kernel. It is compiled to a flat table and runs purely: `after` becomes a kernel timer, and
 * actions return their effects. Throws if the machine uses an unsupported feature.
 */
export function machineProcess<D>({
  machine,
  inspect,
  keyFacts = () => ({}),
  getIdCounters,
}: MachineProcessOptions<D>): MachineProcess<D> {
  const flat = compileMachine<MachineContext<D>>(machine);
  return {
    machine,
    keyFacts,
    boot: (disk, env) => flatStep(flat, flat.initial, { type: 'boot', env, disk }),
    handle: (state, event, env) => flatStep(flat, state, toMachineEvent(event, env)),
    stateName: (state) => state.node.name,
    lastTransitions: (state) => state.lastTransitions,
    getData: (state) => state.context,
    getIdCounters: (state) => getIdCounters?.(state.context),
    inspect: ({ context, node }) => {
      if (inspect !== undefined) return inspect(context, node.name);
      const { outbox: _, ...data } = context;
      return data as Json;
    },
    receivesDiskSynced: machine.events.includes('diskSynced'),
  };
}

export const isMachineProcess = (implementation: object): implementation is MachineProcess<unknown> =>
  'machine' in implementation;

/** Undefined if the process is not run by a machine. */
export function getMachineProcess(process: ProcessView | undefined): MachineProcess<unknown> | undefined {
  const implementation = process?.implementation;
  return implementation && isMachineProcess(implementation) ? implementation : undefined;
}

/** A machine with only one state besides `off` offers no chart. */
export const hasStatechart = (machine: AnyStateMachine): boolean => getLeaves(machine.root).length > 2;
