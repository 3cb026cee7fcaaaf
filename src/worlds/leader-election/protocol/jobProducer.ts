import type { Env, Parameters } from '../../../simulation/kernel/types.ts';
import type { MachineProcess } from '../../../simulation/machines/machineProcess.ts';
import { producer } from '../../shared/producer.machine.ts';
import type { ProducerData, ProducerParams } from '../../shared/producer.ts';
import type { Params } from '../parameters.ts';

/** The producer's parameters that this world doesn't have: ordinary jobs and a long timeout. */
const FIXED_PARAMS: Omit<ProducerParams, keyof Params> = {
  burstSize: 5,
  submitTimeoutMs: 5_000,
  submitAttempts: 20,
  itemSize: 'constant',
  poisonProbability: 0,
  poisonItems: [],
};

const mergedParams = new WeakMap<Parameters, Parameters>();

function withFixedParams(env: Env): Env {
  const { parameters } = env;
  let merged = mergedParams.get(parameters);
  if (merged === undefined) {
    merged = { ...FIXED_PARAMS, ...parameters };
    mergedParams.set(parameters, merged);
  }
  return { ...env, parameters: merged };
}

/** The shared producer, with the fixed parameters added. */
export const jobProducer: MachineProcess<ProducerData> = {
  ...producer,
  boot: (disk, env) => producer.boot(disk, withFixedParams(env)),
  handle: (state, event, env) => producer.handle(state, event, withFixedParams(env)),
};
