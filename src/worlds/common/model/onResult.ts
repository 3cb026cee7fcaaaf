import type { RuleHook } from '#engine/simulation/machines/ruleHook.ts';
import { isJsonObject, type JsonObject } from '#engine/simulation/scenarios/json.ts';

/*
 * The hook `onResult(result, album)`, through which a learner's rule handles a worker's result. A question holds the
 * function's arguments, by name and in order.
 */

export type Result = {
  /** The number of the job, the same for every delivery: `'7'` */
  readonly job: string;
  /** New each time the job is delivered. */
  readonly delivery: string;
  /** `'worker-2'` */
  readonly worker: string;
  /** What the customer called the photo: `'beach.jpg'` */
  readonly photo: string;
};

/** `saved` has the keys that `save(key)` was called with, the oldest first. */
export type Album = { readonly saved: readonly string[] };

export type OnResultAnswer =
  /** Saves the result in the album and records the key. */
  | { readonly do: 'save'; readonly key: string }
  /** Ignores the result as a duplicate. */
  | { readonly do: 'ignore' };

export const ON_RESULT: RuleHook<OnResultAnswer> = {
  name: 'onResult',
  validate(decision) {
    const { do: what, key }: JsonObject = isJsonObject(decision) ? decision : {};
    return what === 'ignore' || (what === 'save' && typeof key === 'string')
      ? undefined
      : 'save(key) with a text as key, or ignore()';
  },
};

/** The delivery that an attempt belongs to. */
export const getDeliveryId = (attempt: string): string => attempt.slice(0, attempt.lastIndexOf('.'));
