import { formatDuration, formatMs } from '#common/format/duration.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Band } from '#engine/simulation/metrics/metric.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Frame } from '#runs/playback/types.ts';

/** The timeline bands of all the world's metrics, up to this frame. */
export function getBands(world: World, frame: Frame): readonly Band[] {
  return world.metrics.flatMap((metric) => metric.bands?.(frame.fold(metric.id)) ?? []);
}

/** "Nobody leads for 305 ms: server 1 crashed." */
export function describeBand(world: World, { fromMicros, toMicros, words, because }: Band, nowMicros: Micros): string {
  // An open band names the time that it is measured to, because the playhead may be before that.
  const asOf = toMicros === undefined ? `, as of ${formatDuration(nowMicros)}` : '';
  const time = ` for ${formatMs(((toMicros ?? nowMicros) - fromMicros) / 1_000)}${asOf}`;
  const reason = because === undefined ? '' : `: ${withDisplayNames(world, because)}`;
  return `${withDisplayNamesCapitalised(world, words)}${toMicros === fromMicros ? '' : time}${reason}.`;
}
