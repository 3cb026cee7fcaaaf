import { parseAddress } from '../../kernel/addresses.ts';
import type { Address } from '../../kernel/types.ts';
import type { Params } from './parameters.ts';

type Continent = 'europe' | 'america' | 'asia';

/** Servers 1 and 2, servers 3 and 4, server 5. With more servers it starts again in Europe. */
const OF_SERVERS: readonly Continent[] = ['europe', 'europe', 'america', 'america', 'asia'];
const OF_OTHERS: readonly Continent[] = ['europe', 'america', 'asia'];

/** One way, in milliseconds: about half of what the large clouds measure between these regions and back. */
const APART_MS: { readonly [pair: string]: number } = {
  'america europe': 40,
  'america asia': 80,
  'asia europe': 110,
};

/** The continent of a process when the cluster spans three. */
export function continentOf(address: Address): Continent {
  const { kind, number = 1 } = parseAddress(address);
  const places = kind === 'server' ? OF_SERVERS : OF_OTHERS;
  return places[(number - 1) % places.length]!;
}

/** The shortest time that a message takes from one process to the other, in milliseconds. */
export function distanceMs(from: Address, to: Address, parameters: Params): number {
  const here = continentOf(from);
  const there = continentOf(to);
  if (parameters.geography !== 'threeContinents' || here === there) return parameters.linkMs;
  return APART_MS[here < there ? `${here} ${there}` : `${there} ${here}`]!;
}
