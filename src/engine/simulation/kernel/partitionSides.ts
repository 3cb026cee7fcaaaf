import type { Address } from './types.ts';

type Side = readonly Address[];

export const isClientAddress = (address: Address): boolean => /^(client|producer)/.test(address);
const isServerAddress = (address: Address): boolean => address.startsWith('server');

/**
 * The side of a partition from which the others are cut off: the one with the most servers of a cluster, or else
 * with the most processes other than clients. The last wins a tie, because actions list their target first.
 */
export function findMainSide(sides: readonly Side[]): Side | undefined {
  // The servers behind a load balancer need no majority.
  const isCluster = sides.flat().some(isServerAddress) && !sides.flat().includes('balancer');
  const isCounted = (address: Address) => (isCluster ? isServerAddress(address) : !isClientAddress(address));
  return sides
    .filter((side) => side.length > 0)
    .sort((a, b) => a.filter(isCounted).length - b.filter(isCounted).length)
    .at(-1);
}

export function getCutOffSides(sides: readonly Side[]): readonly Side[] {
  const main = findMainSide(sides);
  return sides.filter((side) => side !== main && side.length > 0);
}

export const getCutOffAddresses = (sides: readonly Side[]): readonly Address[] => getCutOffSides(sides).flat();
