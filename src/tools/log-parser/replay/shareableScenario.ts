import type { Json } from '#engine/simulation/kernel/types.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { EncodedRecord } from './encodeRecord.ts';

export const ANONYMOUS_TITLE = 'Your queue';

/** The fields of `start` whose text is in our own symbols. A new column of the record doesn't compile until it is listed. */
const IS_OWN_TEXT: { readonly [field: string]: boolean } = {
  arrivals: true,
  attempts: true,
  waits: true,
  works: true,
  ends: true,
  workers: true,
  retries: true,
  evidence: true,
  failingClass: true,
  unkept: true,
  names: false,
  kind: true,
} satisfies Record<keyof EncodedRecord | 'kind', boolean>;

function dropQuotes(value: Json): Json {
  if (Array.isArray(value)) return value.filter((item) => typeof item !== 'string').map(dropQuotes);
  if (!isJsonObject(value)) return value;
  const kept = Object.entries(value).filter(([name, field]) => typeof field !== 'string' || IS_OWN_TEXT[name] === true);
  return Object.fromEntries(kept.map(([name, field]) => [name, dropQuotes(field)]));
}

/**
 * Decides what of a log's replay goes into anything that is made for sending: its numbers, and with `keepNames` also
 * the file's name, ids, classes and error texts. The page applies it before the replay opens, so that links, files,
 * pictures and stories have nothing else to draw on. The terminal applies it to each link or scenario that it prints.
 */
export function toShareableScenario(scenario: Scenario, keepNames: boolean): Scenario {
  if (keepNames) return scenario;
  return { ...scenario, title: ANONYMOUS_TITLE, start: dropQuotes(scenario.start ?? {}) };
}
