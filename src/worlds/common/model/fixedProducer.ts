import type { Env, Parameters } from '#engine/simulation/kernel/types.ts';
import type { MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { producer } from './producer.machine.ts';
import type { ProducerData, ProducerParams } from './producer.ts';

/** The producer for a world with the parameters `P`. `fixed` has the values of those that the world doesn't offer. */
export function createFixedProducer<P>(fixed: Omit<ProducerParams, keyof P>): MachineProcess<ProducerData> {
  const cache = new WeakMap<Parameters, Parameters>();
  function withFixedParams(env: Env): Env {
    const { parameters } = env;
    let merged = cache.get(parameters);
    if (merged === undefined) {
      merged = { ...(fixed as Partial<ProducerParams>), ...parameters };
      cache.set(parameters, merged);
    }
    return { ...env, parameters: merged };
  }
  return {
    ...producer,
    boot: (disk, env) => producer.boot(disk, withFixedParams(env)),
    handle: (state, event, env) => producer.handle(state, event, withFixedParams(env)),
  };
}
