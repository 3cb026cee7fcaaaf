import type { Env, Micros, Parameters, Process } from '../../simulation/kernel/types.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import { startRun } from '../run.ts';

/** The times at which processes read each parameter, by name. */
export type ParameterReads = ReadonlyMap<string, readonly Micros[]>;

/** Runs a scenario and records its processes' parameter reads. Reads by the kernel are not recorded. */
export function recordParameterReads(scenario: Scenario, world: World, untilMicros: Micros): ParameterReads {
  const reads = new Map<string, Micros[]>();
  let nowMicros = () => 0;
  const trackReads = createReadTracker((name) => {
    const moments = reads.get(name) ?? [];
    reads.set(name, moments);
    if (moments.at(-1) !== nowMicros()) moments.push(nowMicros());
  });
  const { kernel } = world;
  const simulation = startRun(scenario, {
    ...world,
    checkers: [],
    metrics: [],
    kernel: {
      ...kernel,
      cast: (parameters) =>
        kernel.cast(parameters).map((member) => ({ ...member, process: withReadTracking(member.process, trackReads) })),
    },
  });
  nowMicros = () => simulation.nowMicros;
  simulation.runUntil(untilMicros);
  return reads;
}

/** Wraps an `Env` so that its parameters report each read. */
function createReadTracker(onRead: (name: string) => void): (env: Env) => Env {
  // Processes may memoise on the identity of the parameters, so reuse each proxy.
  const proxies = new WeakMap<Parameters, Parameters>();
  return (env) => {
    let parameters = proxies.get(env.parameters);
    if (parameters === undefined) {
      parameters = new Proxy(env.parameters, {
        get(target, name) {
          if (typeof name === 'string') onRead(name);
          return Reflect.get(target, name);
        },
      });
      proxies.set(env.parameters, parameters);
    }
    return { ...env, parameters };
  };
}

const withReadTracking = (process: Process, trackReads: (env: Env) => Env): Process => ({
  boot: (disk, env) => process.boot(disk, trackReads(env)),
  handle: (state, event, env) => process.handle(state, event, trackReads(env)),
  stateName: (state) => process.stateName(state),
  getData: (state) => process.getData(state),
  inspect: (state) => process.inspect(state),
  ...(process.receivesDiskSynced !== undefined && { receivesDiskSynced: process.receivesDiskSynced }),
});
