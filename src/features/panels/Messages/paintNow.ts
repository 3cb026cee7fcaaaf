import { estimateNumberWidth } from '../../../scene/parts/text.ts';
import { findChainMessage } from '../../../scene/spaceTime/causalChain.ts';
import { createTimeScale, toDiagramPoint } from '../../../scene/spaceTime/lanes.ts';
import type { DiagramTarget, LaneStop } from '../../../scene/spaceTime/navigation.ts';
import type { TimeWindow } from '../../../scene/spaceTime/timeWindow.ts';
import type { TraceSegment } from '../../../scene/spaceTime/traceSegment.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { formatTime } from '../../../ui/index.ts';
import { type Brush, timesOn } from './paintPicture.ts';

export type Now = {
  readonly window: TimeWindow;
  readonly viewMicros: Micros;
  readonly frontierMicros: Micros;
  readonly told: readonly TraceSegment[];
  readonly pointed: DiagramTarget | undefined;
  readonly stop: LaneStop | undefined;
};

/** What lies after the moment in view is there, but pale. */
const VEIL = 0.62;

/** The moment in view; what is pointed at, and the stop of whoever walks along a lane. */
export function paintNow(brush: Brush, now: Now): void {
  const { pen, lanes, unit } = brush;
  const { at } = createTimeScale(lanes, now.window);
  const here = at(now.viewMicros);
  const ends = at(now.frontierMicros);
  if (ends > here && here < lanes.end) {
    const from = Math.max(lanes.start, here);
    const to = Math.min(lanes.end, ends) + 8 * unit;
    pen.globalAlpha = VEIL;
    brush.fill('var(--surface)');
    brush.area(from, to);
    pen.globalAlpha = 1;
  }
  brush.inside(() => {
    const link =
      now.pointed?.kind === 'entry' && now.pointed.isMessage ? findChainMessage(now.told, now.pointed.id) : undefined;
    const [one, other] = [link && lanes.positions.get(link.from), link && lanes.positions.get(link.to)];
    if (link !== undefined && one !== undefined && other !== undefined) {
      brush.stroke('var(--surface)', 6 * unit);
      brush.line(at(link.sentMicros), one, at(link.endMicros), other);
      brush.stroke('var(--accent)', 3 * unit);
      brush.line(at(link.sentMicros), one, at(link.endMicros), other);
    }
    const across = now.stop && lanes.positions.get(now.stop.address);
    if (now.stop !== undefined && across !== undefined) {
      brush.dot(at(now.stop.atMicros), across, 9 * unit);
      brush.stroke('var(--surface)', 6 * unit);
      pen.stroke();
      brush.stroke('var(--accent)', 3 * unit);
      pen.stroke();
    }
  });
  const isIn = here >= lanes.start - 1 && here <= lanes.end + 1;
  if (isIn) {
    brush.stroke('var(--surface)', 5 * unit);
    brush.line(here, lanes.top - 8 * unit, here, lanes.bottom);
    brush.stroke('var(--ink)', 2.5 * unit);
    brush.line(here, lanes.top - 8 * unit, here, lanes.bottom);
  }
  paintTimes(brush, now.window, isIn ? paintClock(brush, here, now.viewMicros) : undefined);
}

/** The time of the moment in view, on the axis. Answers where it lies along it. */
function paintClock(brush: Brush, here: number, viewMicros: Micros): Span {
  const { pen, lanes, unit } = brush;
  const isWide = lanes.axis === 'x';
  const seconds = (Math.floor(viewMicros / 1_000) / 1_000).toFixed(3);
  const words = viewMicros < 60_000_000 ? `${seconds} s` : formatTime(viewMicros);
  const px = 13 * unit;
  const [width, height] = [estimateNumberWidth(words, px) + 14 * unit, 23 * unit];
  const along = isWide ? Math.min(here, lanes.end - width / 2 + 6 * unit) : here;
  const { x, y } = toDiagramPoint(lanes, along, isWide ? lanes.top - 15 * unit : lanes.top + width / 2 - 40 * unit);
  pen.beginPath();
  pen.roundRect(x - width / 2, y - height / 2, width, height, 5 * unit);
  brush.fill('var(--ink)');
  pen.fill();
  brush.font(px, 600, true);
  pen.textAlign = 'center';
  brush.words(words, x, y, 'var(--surface)');
  const half = (isWide ? width : height) / 2;
  return { from: along - half, to: along + half };
}

type Span = { readonly from: number; readonly to: number };

/** The instants on the axis, but for those that the clock would hide in part. */
function paintTimes(brush: Brush, window: TimeWindow, clock: Span | undefined): void {
  const { pen, lanes, unit } = brush;
  const isWide = lanes.axis === 'x';
  const px = Math.max(isWide ? 14 : 12, 13 * unit);
  brush.font(px, 450, true);
  pen.textAlign = isWide ? 'center' : 'right';
  for (const { along, words } of timesOn(lanes, window)) {
    const half = (isWide ? estimateNumberWidth(words, px) : px) / 2 + 3 * unit;
    if (clock !== undefined && along + half > clock.from && along - half < clock.to) continue;
    if (!isWide) brush.words(words, lanes.top - 8 * unit, along, 'var(--ink-soft)');
    else if (lanes.end - along >= 22 * unit) brush.words(words, along, lanes.top - 14 * unit, 'var(--ink-soft)');
  }
}
