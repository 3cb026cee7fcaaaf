import type { Address } from './types.ts';

/** In a list that is longer than this, looking up an address is faster than searching for it. */
const SEARCHED_MOST = 12;

/** Versions of a map share their list of addresses until one is added or removed. */
const placesIn = new WeakMap<readonly Address[], ReadonlyMap<Address, number>>();

/** Where the last address was found. Callers that ask for all addresses usually ask in order. */
let lastPlace = 0;

function placeOf(address: Address, addresses: readonly Address[]): number {
  if (addresses.length > SEARCHED_MOST) return placeAmongMany(address, addresses);
  for (let place = 0; place < addresses.length; place++) if (addresses[place] === address) return place;
  return -1;
}

function placeAmongMany(address: Address, addresses: readonly Address[]): number {
  if (lastPlace + 1 < addresses.length && addresses[lastPlace + 1] === address) return ++lastPlace;
  let places = placesIn.get(addresses);
  if (places === undefined) {
    places = new Map(addresses.map((one, place) => [one, place]));
    placesIn.set(addresses, places);
  }
  const place = places.get(address) ?? -1;
  if (place >= 0) lastPlace = place;
  return place;
}

/**
 * An immutable map for addresses, in the order in which they were added. Copying a list is several times as fast as
 * copying a `Map`. Where keys come and go all the time, or there are thousands, take `persistentMap.ts`.
 */
export class SmallMap<T> {
  constructor(
    readonly addresses: readonly Address[],
    private readonly values: readonly T[],
  ) {}

  get(address: Address): T | undefined {
    const place = placeOf(address, this.addresses);
    return place < 0 ? undefined : this.values[place];
  }

  has(address: Address): boolean {
    return placeOf(address, this.addresses) >= 0;
  }

  set(address: Address, value: T): SmallMap<T> {
    const values = this.values.slice();
    const place = placeOf(address, this.addresses);
    if (place >= 0) {
      values[place] = value;
      return new SmallMap(this.addresses, values);
    }
    values.push(value);
    return new SmallMap([...this.addresses, address], values);
  }

  delete(address: Address): SmallMap<T> {
    const place = placeOf(address, this.addresses);
    if (place < 0) return this;
    return new SmallMap(this.addresses.toSpliced(place, 1), this.values.toSpliced(place, 1));
  }

  map(change: (value: T) => T): SmallMap<T> {
    return new SmallMap(this.addresses, this.values.map(change));
  }

  /** Whether any value passes the test. */
  some(test: (value: T) => boolean): boolean {
    return this.values.some(test);
  }

  *[Symbol.iterator](): Generator<readonly [Address, T]> {
    for (let place = 0; place < this.addresses.length; place++) yield [this.addresses[place]!, this.values[place]!];
  }
}

const EMPTY = new SmallMap<never>([], []);

export function emptySmallMap<T>(): SmallMap<T> {
  return EMPTY as unknown as SmallMap<T>;
}
