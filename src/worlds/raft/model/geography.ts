import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from './parameters.ts';

type Continent = 'europe' | 'america' | 'asia';

/** By server number. With more than five servers the list repeats. */
const SERVER_CONTINENTS: readonly Continent[] = ['europe', 'europe', 'america', 'america', 'asia'];
const CLIENT_AND_WORKER_CONTINENTS: readonly Continent[] = ['europe', 'america', 'asia'];

/**
 * One-way latency in milliseconds: about half the round-trip time that the large cloud providers measure between these
 * regions.
 */
export const INTERCONTINENTAL_LATENCY_MS: { readonly [pair: string]: number } = {
  'america europe': 40,
  'america asia': 80,
  'asia europe': 110,
};

/** A process's continent in the `threeContinents` geography. */
export function getContinent(address: Address): Continent {
  const { kind, number = 1 } = parseAddress(address);
  const continents = kind === 'server' ? SERVER_CONTINENTS : CLIENT_AND_WORKER_CONTINENTS;
  return continents[(number - 1) % continents.length]!;
}

/** The minimum one-way latency between two processes. */
export function getBaseLatencyMs(from: Address, to: Address, parameters: Params): number {
  const source = getContinent(from);
  const destination = getContinent(to);
  if (parameters.geography !== 'threeContinents' || source === destination) return parameters.linkMs;
  return INTERCONTINENTAL_LATENCY_MS[source < destination ? `${source} ${destination}` : `${destination} ${source}`]!;
}

/** The base latency of the slowest link. */
export const getMaxLatencyMs = ({ geography, linkMs }: Params): number =>
  Math.max(linkMs, ...(geography === 'threeContinents' ? Object.values(INTERCONTINENTAL_LATENCY_MS) : []));
