import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';

/** When a bucket will be full again, at one token for each interval. Whole numbers keep a run free of rounding errors. */
export type TokenBucket = { readonly fullMicros: Micros; readonly intervalMicros: Micros };

export type RateLimit = { readonly perSecond: number; readonly size: number };

/** Cloud Tasks API, "RateLimits". A replayed log has its own times. */
export const getDispatchLimit = ({
  dispatchRatePerSecond,
  dispatchBurst,
  asRecorded,
}: Params): RateLimit | undefined =>
  dispatchRatePerSecond > 0 && !asRecorded ? { perSecond: dispatchRatePerSecond, size: dispatchBurst } : undefined;

/** The photo store's bucket holds the calls of one second. */
export const getStoreLimit = ({ dependencyRatePerSecond: perSecond }: Params): RateLimit | undefined =>
  perSecond > 0 ? { perSecond, size: Math.max(1, Math.floor(perSecond)) } : undefined;

const getIntervalMicros = ({ perSecond }: RateLimit): Micros => Math.round(MICROS_PER_SECOND / perSecond);

/** A bucket starts full. If the limit changes, it keeps its number of missing tokens. */
function getRefillMicros(bucket: TokenBucket | undefined, limit: RateLimit, nowMicros: Micros): Micros {
  if (bucket === undefined || bucket.fullMicros <= nowMicros) return 0;
  const missing = (bucket.fullMicros - nowMicros) / bucket.intervalMicros;
  return Math.round(Math.min(missing, limit.size) * getIntervalMicros(limit));
}

/** Zero if there is a token now. */
export const getTokenWaitMicros = (bucket: TokenBucket | undefined, limit: RateLimit, nowMicros: Micros): Micros =>
  Math.max(0, getRefillMicros(bucket, limit, nowMicros) - (limit.size - 1) * getIntervalMicros(limit));

export const countTokens = (bucket: TokenBucket | undefined, limit: RateLimit, nowMicros: Micros): number =>
  limit.size - Math.ceil(getRefillMicros(bucket, limit, nowMicros) / getIntervalMicros(limit));

/** The period in which the next token is refilled. Undefined if the bucket is full. */
export function getNextToken(
  bucket: TokenBucket | undefined,
  limit: RateLimit,
  nowMicros: Micros,
): { readonly startMicros: Micros; readonly endMicros: Micros } | undefined {
  const [refillMicros, intervalMicros] = [getRefillMicros(bucket, limit, nowMicros), getIntervalMicros(limit)];
  if (refillMicros === 0) return undefined;
  const endMicros = nowMicros + (refillMicros % intervalMicros || intervalMicros);
  return { startMicros: endMicros - intervalMicros, endMicros };
}

/** From now on, the bucket refills at this limit's rate. */
export function applyLimit(bucket: TokenBucket | undefined, limit: RateLimit, nowMicros: Micros): TokenBucket {
  return {
    fullMicros: nowMicros + getRefillMicros(bucket, limit, nowMicros),
    intervalMicros: getIntervalMicros(limit),
  };
}

export function takeToken(bucket: TokenBucket | undefined, limit: RateLimit, nowMicros: Micros): TokenBucket {
  const { fullMicros, intervalMicros } = applyLimit(bucket, limit, nowMicros);
  return { fullMicros: fullMicros + intervalMicros, intervalMicros };
}
