import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { AnyEntry, View, WebApp } from './types.ts';

/** The latest stretch of failing requests, and the changes in load that may have started it. An outage outlives its trigger. */
export type Episode = {
  readonly failures?: { readonly firstMicros: Micros; readonly lastMicros: Micros };
  readonly lastImport?: { readonly count: number; readonly atMicros: Micros };
  /** In new requests per second. */
  readonly rate: number;
  /** The latest drop in traffic, and the highest rate before it. */
  readonly lastPeak?: { readonly rate: number; readonly endMicros: Micros };
};

/** An episode ends after this long without a failed attempt. */
const QUIET_MICROS = 10 * MICROS_PER_SECOND;

/** Whether something happened just now, or else shortly before or during an episode that still goes on. */
export function isInEpisode({ failures }: Episode, atMicros: Micros, nowMicros: Micros): boolean {
  if (nowMicros - atMicros < QUIET_MICROS) return true;
  if (failures === undefined) return false;
  return nowMicros - failures.lastMicros < QUIET_MICROS && failures.firstMicros - atMicros < QUIET_MICROS;
}

function recordRate(episode: Episode, rate: number, atMicros: Micros): Episode {
  if (rate === episode.rate) return episode;
  if (rate > episode.rate) return { ...episode, rate };
  // A slider comes down in several steps.
  const { lastPeak } = episode;
  const earlierRate = lastPeak && atMicros - lastPeak.endMicros < QUIET_MICROS ? lastPeak.rate : 0;
  return { ...episode, rate, lastPeak: { rate: Math.max(episode.rate, earlierRate), endMicros: atMicros } };
}

function step(episode: Episode, entry: AnyEntry, view: View): Episode {
  const { atMicros } = entry;
  if (entry.kind === 'itemCreated') return recordRate(episode, view.parameters.arrivalRatePerSecond, atMicros);
  if (entry.kind === 'jobsImported') return { ...episode, lastImport: { count: entry.data.count, atMicros } };
  if (!FAILURE_KINDS.includes(entry.kind)) return episode;
  const { failures } = episode;
  const goesOn = failures !== undefined && atMicros - failures.lastMicros < QUIET_MICROS;
  return { ...episode, failures: { firstMicros: goesOn ? failures.firstMicros : atMicros, lastMicros: atMicros } };
}

const FAILURE_KINDS: readonly AnyEntry['kind'][] = [
  'attemptFailed',
  'requestRejected',
  'requestFailed',
  'requestAbandoned',
];

export const episodeMetric: Metric<Episode, WebApp> = {
  id: 'webAppEpisode',
  entryKinds: ['itemCreated', 'jobsImported', ...FAILURE_KINDS],
  start: { rate: 0 },
  step,
  getValues: () => [],
};
