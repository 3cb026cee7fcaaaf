import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import { isAbandoned, type Query } from './messages.ts';

/* With deadlines, a part starts a request only if this share of the user's timeout is left: 1 s and 0.5 s by default. */
export const SERVER_MARGIN = 1 / 4;
export const DATABASE_MARGIN = 1 / 8;

export const isTooLate = (query: Query, margin: number, { parameters, elapsedMicros }: Env<Params>): boolean =>
  parameters.dropsExpired && isAbandoned(query, elapsedMicros + msToMicros(margin * parameters.clientTimeoutMs));
