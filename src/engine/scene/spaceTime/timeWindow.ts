import { ticks as getTicks } from 'd3-array';
import { clamp } from '#common/utils/math.ts';
import type { Micros } from '../../simulation/kernel/types.ts';

/** The visible time range. */
export type TimeWindow = { readonly fromMicros: Micros; readonly toMicros: Micros };

const MIN_WINDOW_MICROS = 2_000;
/** Context shown on each side of a revealed range, as a fraction of its length. */
const MARGIN = 0.3;

export const getWindowWidth = ({ fromMicros, toMicros }: TimeWindow): Micros => toMicros - fromMicros;

/** A window with the given start and width, clamped to the run. */
export function createTimeWindow(fromMicros: Micros, width: Micros, untilMicros: Micros): TimeWindow {
  const clampedWidth = clamp(width, Math.min(MIN_WINDOW_MICROS, untilMicros), untilMicros);
  const from = clamp(fromMicros, 0, untilMicros - clampedWidth);
  return { fromMicros: from, toMicros: from + clampedWidth };
}

/** Multiplies the width by `factor`, keeping `atMicros` in the same position. */
export function zoomWindow(window: TimeWindow, factor: number, atMicros: Micros, untilMicros: Micros): TimeWindow {
  const width = clamp(getWindowWidth(window) * factor, Math.min(MIN_WINDOW_MICROS, untilMicros), untilMicros);
  const fraction = (atMicros - window.fromMicros) / Math.max(1, getWindowWidth(window));
  return createTimeWindow(atMicros - fraction * width, width, untilMicros);
}

/** A range that fills less of the window than this is too small to see. */
const MIN_VISIBLE_FRACTION = 0.2;

/**
 * A window that shows a range clearly: the current one if it already does. `minWidth` is the minimum width of a new
 * window.
 */
export function revealRange(
  window: TimeWindow,
  fromMicros: Micros,
  toMicros: Micros,
  minWidth: Micros,
  untilMicros: Micros,
): TimeWindow {
  const isIn = fromMicros >= window.fromMicros && toMicros <= window.toMicros;
  const isClose = getWindowWidth(window) <= Math.max(2 * minWidth, (toMicros - fromMicros) / MIN_VISIBLE_FRACTION);
  return isIn && isClose ? window : windowAround(fromMicros, toMicros, untilMicros, minWidth);
}

/** A window around a range, with a margin, at least `minWidth` wide. */
export function windowAround(
  fromMicros: Micros,
  toMicros: Micros,
  untilMicros: Micros,
  minWidth: Micros = 0,
): TimeWindow {
  const duration = toMicros - fromMicros;
  const width = Math.max(minWidth, duration + 2 * Math.max(MARGIN * duration, MIN_WINDOW_MICROS));
  return createTimeWindow((fromMicros + toMicros - width) / 2, width, untilMicros);
}

/** The playhead's position while the window follows it, as a fraction of the width. */
const PLAYHEAD_FRACTION = 0.82;

/**
 * Scrolls the window if the playhead is outside it. With `follows`, scrolling keeps the playhead at a fixed position.
 */
export function scrollToPlayhead(
  window: TimeWindow,
  viewMicros: Micros,
  untilMicros: Micros,
  { follows }: { readonly follows: boolean },
): TimeWindow {
  const width = getWindowWidth(window);
  const limit = window.fromMicros + PLAYHEAD_FRACTION * width;
  if (viewMicros >= window.fromMicros && viewMicros <= (follows ? limit : window.toMicros)) return window;
  return createTimeWindow(viewMicros - PLAYHEAD_FRACTION * width, width, untilMicros);
}

const HOUR_MICROS = 3_600_000_000;

/** A labelled tick on the time axis. */
export type TimeTick = { readonly atMicros: Micros; readonly label: string };

/** Ticks at round times within a window, about `maxCount` of them. */
export function getTimeTicks({ fromMicros, toMicros }: TimeWindow, maxCount: number): readonly TimeTick[] {
  // Beyond two minutes, count in minutes rather than hundreds of seconds. Beyond three hours, count in hours.
  const spanMicros = toMicros - fromMicros;
  const unit = spanMicros > 3 * HOUR_MICROS ? HOUR_MICROS : spanMicros > 120_000_000 ? 60_000_000 : 1_000_000;
  const ticks = getTicks(fromMicros / unit, toMicros / unit, Math.max(1, maxCount));
  // A single tick needs only its own digits.
  const step = (ticks.length > 1 ? ticks[1]! - ticks[0]! : ticks[0] || 1) * (unit / 1_000_000);
  let digits = 0;
  for (let rest = step; digits < 6 && (rest < 0.99 || Math.abs(rest - Math.round(rest)) > 0.001); rest *= 10) digits++;
  return ticks.map((at) => ({ atMicros: Math.round(at * unit), label: formatTick(at * unit, digits, toMicros) }));
}

/** "0.75" or "5 s"; "1:05" once the window reaches one minute, and "2:01:05" once it passes an hour. */
function formatTick(micros: Micros, digits: number, lastMicros: Micros): string {
  const seconds = micros / 1_000_000;
  if (lastMicros < 60_000_000) return `${seconds.toFixed(digits)}${digits === 0 ? ' s' : ''}`;
  const minutes = Math.floor(seconds / 60 + 1e-9);
  const rest = Math.max(0, seconds - 60 * minutes).toFixed(digits);
  const head =
    lastMicros > HOUR_MICROS ? `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}` : minutes;
  return `${head}:${rest.padStart(digits === 0 ? 2 : digits + 3, '0')}`;
}
