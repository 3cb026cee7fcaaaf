import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Env } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { StrategyId } from './types.ts';

export const LOCK_SERVICE = 'lock-service';
export const STORAGE = 'storage';

export function hasLockService(strategy: StrategyId): boolean {
  return strategy === 'lease' || strategy === 'session' || strategy === 'lockDelay';
}

/** All coordinators, by number. */
export function getCoordinators(parameters: Params): readonly Address[] {
  return Array.from({ length: parameters.coordinators }, (_, k) => createAddress('coordinator', k + 1));
}

/** All coordinators except this one, by number. */
export function getPeers({ address, parameters }: Env<Params>): readonly Address[] {
  return getCoordinators(parameters).filter((other) => other !== address);
}

/** The number in an address: 2 for `coordinator-2`. */
export function getNumber(address: Address): number {
  return parseAddress(address).number ?? 0;
}
