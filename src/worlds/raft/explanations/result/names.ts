import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { abbreviateAddress } from '../../../common/picture/laneHelpers.ts';

export const getName = (address: Address): string => abbreviateAddress('server', address) ?? formatAddress(address);

export const isClient = (address: Address): boolean => address.startsWith('client');
