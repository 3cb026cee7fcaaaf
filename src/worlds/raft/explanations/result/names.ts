import { formatAddress } from '../../../../simulation/kernel/addresses.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { abbreviateAddress } from '../../../shared/picture/laneHelpers.ts';

export const getName = (address: Address): string => abbreviateAddress('server', address) ?? formatAddress(address);

export const isClient = (address: Address): boolean => address.startsWith('client');
