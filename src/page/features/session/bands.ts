import { formatDuration, formatMs } from '../../format/duration.ts';
import type { Frame } from '../../playback/types.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Band } from '../../simulation/metrics/metric.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '../../simulation/scenarios/names.ts';
import type { World } from '../../simulation/scenarios/types.ts';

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
