import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from './record.ts';

/** Enough for both sides of a comparison. More would use too much memory on a phone. */
const CACHE_SIZE = 2;
/** A longer trace is freed before another is recorded. A captioned run's is shorter. */
const MAX_KEPT_ENTRIES = 1_200_000;

type CacheEntry = { readonly text: string; readonly world: World; readonly run: RecordedRun };

/** Most recently used first. */
let cache: readonly CacheEntry[] = [];

/** `recordRun` with an LRU cache, since users often ask several questions about one run. */
export function recordRunCached(scenario: Scenario, world: World, maxEvents?: number): RecordedRun {
  const text = JSON.stringify(scenario);
  const isSame = (entry: CacheEntry) => entry.text === text && entry.world === world;
  if (!cache.some(isSame)) cache = cache.filter(({ run }) => run.entries.length <= MAX_KEPT_ENTRIES);
  const latest = cache.find(isSame) ?? {
    text,
    world,
    run: recordRun(scenario, world, undefined, undefined, maxEvents),
  };
  cache = [latest, ...cache.filter((entry) => entry !== latest)].slice(0, CACHE_SIZE);
  return latest.run;
}
