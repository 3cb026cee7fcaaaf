import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';

export const CLIENTS = 'clients';
export const DISPATCHER = 'dispatcher';
export const RESULTS = 'results';

/** 2 for `worker-2`. */
export const getWorkerNumber = (worker: Address): number => parseAddress(worker).number!;
