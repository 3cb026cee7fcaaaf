import type { Address } from './types.ts';

/** Above this length, a hash lookup is faster than a linear search. */
const MAX_LINEAR_SEARCH = 12;

/** Versions of a map share their list of addresses until one is added or removed. */
const indexCache = new WeakMap<readonly Address[], ReadonlyMap<Address, number>>();

/** The index of the last hit. Callers usually look addresses up in order. */
let lastIndex = 0;

function indexOfAddress(address: Address, addresses: readonly Address[]): number {
  if (addresses.length > MAX_LINEAR_SEARCH) return lookUpIndex(address, addresses);
  for (let index = 0; index < addresses.length; index++) if (addresses[index] === address) return index;
  return -1;
}

function lookUpIndex(address: Address, addresses: readonly Address[]): number {
  if (lastIndex + 1 < addresses.length && addresses[lastIndex + 1] === address) return ++lastIndex;
  let indexes = indexCache.get(addresses);
  if (indexes === undefined) {
    indexes = new Map(addresses.map((key, index) => [key, index]));
    indexCache.set(addresses, indexes);
  }
  const index = indexes.get(address) ?? -1;
  if (index >= 0) lastIndex = index;
  return index;
}

/**
 * An immutable map keyed by address, in insertion order. It is backed by arrays, which copy several times faster than a
 * `Map`. For thousands of keys, or keys that change often, use `persistentMap.ts`.
 */
export class SmallMap<T> {
  constructor(
    readonly addresses: readonly Address[],
    private readonly values: readonly T[],
  ) {}

  get(address: Address): T | undefined {
    const index = indexOfAddress(address, this.addresses);
    return index < 0 ? undefined : this.values[index];
  }

  has(address: Address): boolean {
    return indexOfAddress(address, this.addresses) >= 0;
  }

  set(address: Address, value: T): SmallMap<T> {
    const values = this.values.slice();
    const index = indexOfAddress(address, this.addresses);
    if (index >= 0) {
      values[index] = value;
      return new SmallMap(this.addresses, values);
    }
    values.push(value);
    return new SmallMap([...this.addresses, address], values);
  }

  delete(address: Address): SmallMap<T> {
    const index = indexOfAddress(address, this.addresses);
    if (index < 0) return this;
    return new SmallMap(this.addresses.toSpliced(index, 1), this.values.toSpliced(index, 1));
  }

  map(change: (value: T) => T): SmallMap<T> {
    return new SmallMap(this.addresses, this.values.map(change));
  }

  some(test: (value: T) => boolean): boolean {
    return this.values.some(test);
  }

  *[Symbol.iterator](): Generator<readonly [Address, T]> {
    for (let index = 0; index < this.addresses.length; index++) yield [this.addresses[index]!, this.values[index]!];
  }
}

const EMPTY = new SmallMap<never>([], []);

export function emptySmallMap<T>(): SmallMap<T> {
  return EMPTY as unknown as SmallMap<T>;
}
