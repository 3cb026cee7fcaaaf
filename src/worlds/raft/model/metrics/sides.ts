import { findMainSide } from '#engine/simulation/kernel/partitionSides.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';

/** A side of the last partition: `big` is the one with the most servers. */
export type PartitionSide = 'big' | 'small';

/**
 * Each client's side of the last partition, and its unavailability before that partition. Kept after the partition
 * heals, so that the sides can be compared.
 */
export type ClientSides = ReadonlyMap<Address, { readonly side: PartitionSide; readonly beforeMicros: Micros }>;

export function getClientSides(
  sides: readonly (readonly Address[])[],
  unavailableMicros: (client: Address) => Micros,
): ClientSides {
  // These metrics are released, and in them the first of equal sides is `big`.
  const main = findMainSide(sides.toReversed());
  const found = new Map<Address, { readonly side: PartitionSide; readonly beforeMicros: Micros }>();
  for (const side of sides) {
    for (const address of side) {
      if (!address.startsWith('client')) continue;
      found.set(address, { side: side === main ? 'big' : 'small', beforeMicros: unavailableMicros(address) });
    }
  }
  return found;
}
