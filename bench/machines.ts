import {
  createSimulation,
  type Env,
  type KernelWorld,
  msToMicros,
  type Parameters,
  type Process,
  type ProcessEvent,
  type ScriptEntry,
  secondsToMicros,
} from '#engine/simulation/kernel/index.ts';
import type { MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { xstateProcess } from '../tests/support/xstateProcess.ts';

/** A workload whose state machine transitions are measured. */
export type MeasuredRun = {
  readonly label: string;
  readonly world: KernelWorld;
  readonly parameters: Parameters;
  readonly script: readonly ScriptEntry[];
  readonly seconds: number;
};

/** Seconds that a run's transitions take with each implementation, and their number. */
export type TransitionTimings = { readonly table: number; readonly xstate: number; readonly events: number };

type RecordedTransition = {
  readonly process: Process;
  readonly state: unknown;
  readonly event: ProcessEvent;
  readonly env: Env;
};

/** Wraps a world so that every transition is recorded with its event, state and environment. */
function recordingWorld(
  world: KernelWorld,
  transitions: RecordedTransition[],
  replace: (process: Process) => Process,
): KernelWorld {
  const wrapped = new Map<Process, Process>();
  const wrap = (process: Process): Process => {
    const cached = wrapped.get(process);
    if (cached !== undefined) return cached;
    const replaced = replace(process);
    const recorder: Process = {
      ...replaced,
      handle: (state, event, env) => {
        transitions.push({ process: replaced, state, event, env });
        return replaced.handle(state, event, env);
      },
    };
    wrapped.set(process, recorder);
    return recorder;
  };
  return {
    ...world,
    processes: (parameters) =>
      world.processes(parameters).map((member) => ({ ...member, process: wrap(member.process) })),
  };
}

const toXStateProcess = (process: Process) => xstateProcess((process as MachineProcess<unknown>).machine) as Process;

/**
 * Times a run's transitions with the flat table and with XState, alternating in one process. Best of several rounds.
 */
export function measureMachines({ world, parameters, script, seconds }: MeasuredRun): TransitionTimings {
  const record = (replace: (process: Process) => Process): readonly RecordedTransition[] => {
    const transitions: RecordedTransition[] = [];
    const recording = recordingWorld(world, transitions, replace);
    createSimulation({ world: recording, parameters, seed: 7, script }).runUntil(secondsToMicros(seconds));
    return transitions;
  };
  const timeReplay = (transitions: readonly RecordedTransition[]) => {
    const start = performance.now();
    for (const { process, state, event, env } of transitions) process.handle(state as never, event, env);
    return (performance.now() - start) / 1_000;
  };
  const tableTransitions = record((process) => process);
  const xstateTransitions = record(toXStateProcess);
  let table = Number.POSITIVE_INFINITY;
  let xstate = Number.POSITIVE_INFINITY;
  for (let round = 0; round < 5; round++) {
    table = Math.min(table, timeReplay(tableTransitions));
    xstate = Math.min(xstate, timeReplay(xstateTransitions));
  }
  return { table, xstate, events: tableTransitions.length };
}

/** Crashes the leader every two seconds, and restarts all crashed servers a second later. */
function createLeaderKills(seconds: number): readonly ScriptEntry[] {
  const script: ScriptEntry[] = [];
  for (let second = 2; second < seconds; second += 2) {
    script.push({ atMicros: secondsToMicros(second), command: { do: 'crash', target: 'leader' } });
    for (let n = 1; n <= 5; n++) {
      script.push({
        atMicros: secondsToMicros(second) + msToMicros(1_000),
        command: { do: 'restart', target: `server-${n}` },
      });
    }
  }
  return script;
}

const RAFT_SECONDS = 120;

/** Five servers, a write every 200 ms, and repeated leader crashes. */
export const RAFT: MeasuredRun = {
  label: 'five Raft servers, leader killed',
  world: replicatedQueue.kernel,
  parameters: { ...getDefaultParameters(replicatedQueue), operationIntervalMs: 200 },
  script: createLeaderKills(RAFT_SECONDS),
  seconds: RAFT_SECONDS,
};

/** Prints the table's throughput next to XState's. */
export function printMachines(label: string, { table, xstate, events }: TransitionTimings): void {
  const perSecond = (seconds: number) => Math.round(events / seconds).toLocaleString('en');
  const times = (xstate / table).toFixed(2);
  console.log(
    `  ${label.padEnd(33)} ${perSecond(table)} transitions/s · by XState ${perSecond(xstate)} · ${times} times as fast`,
  );
}
