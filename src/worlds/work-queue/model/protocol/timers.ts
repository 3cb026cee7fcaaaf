import type { Env } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';

/** The id in a timer's name: 12 for `expire:12`. */
export function getTimerId(name: string): number {
  return Number(name.split(':')[1]);
}

/**
 * How long a process waits for a reply before it resends or gives up: five seconds, or longer if links or disks are slow.
 * `serviceMs` is the time that the other process needs.
 */
export function replyTimeoutMs(
  link: 'linkMs' | 'storeLinkMs',
  { parameters }: Pick<Env<Params>, 'parameters'>,
  serviceMs = 0,
  minMs = 5_000,
): number {
  const oneWayMs = parameters[link] + parameters.linkJitterMs;
  return Math.max(minMs, 2 * (2 * oneWayMs + parameters.diskSyncMs + serviceMs));
}

/** How long a worker waits for the photo store. A slowdown doesn't extend it. */
export const getCallTimeoutMs = (parameters: Params): number =>
  replyTimeoutMs('storeLinkMs', { parameters }, parameters.dependencyMs);
