import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';

/** These stand in for processes, so that their facts have lanes of their own. */
export const LANES = {
  checks: 'checks',
  lostJobs: 'lost-jobs',
  longestWait: 'longest-wait',
  pending: 'pending',
} as const;

const NAMES: { readonly [address: Address]: string } = {
  dispatcher: 'load balancer',
  [LANES.pending]: 'Pending',
  [LANES.lostJobs]: 'lost jobs',
  [LANES.longestWait]: 'longest wait',
};

export const getName = (address: Address): string => NAMES[address] ?? formatAddress(address);
