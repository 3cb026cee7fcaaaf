import { estimateNumberWidth } from '#engine/scene/parts/text.ts';
import { findChainMessage } from '#engine/scene/spaceTime/causalChain.ts';
import { createTimeScale, toDiagramPoint } from '#engine/scene/spaceTime/lanes.ts';
import type { DiagramTarget, LaneStop } from '#engine/scene/spaceTime/navigation.ts';
import type { TimeWindow } from '#engine/scene/spaceTime/timeWindow.ts';
import type { TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';
import type { InFlight, Micros } from '#engine/simulation/kernel/types.ts';
import { formatTime } from '../../../ui/index.ts';
import { getAxisTicks, type LanePainter } from './paintDiagram.ts';

export type PlayheadState = {
  readonly window: TimeWindow;
  readonly viewMicros: Micros;
  readonly frontierMicros: Micros;
  readonly segments: readonly TraceSegment[];
  readonly hovered: DiagramTarget | undefined;
  /** The open message, or those of the step in view. */
  readonly markedIds: readonly number[];
  readonly inFlight: readonly InFlight[];
  readonly cursor: LaneStop | undefined;
};

/** The opacity of the overlay that fades everything after the playhead. */
const FUTURE_OVERLAY_OPACITY = 0.62;

/** Paints the playhead, the marked and hovered messages, and the keyboard cursor. */
export function paintPlayhead(painter: LanePainter, state: PlayheadState): void {
  const { ctx, lanes, unit } = painter;
  const { at } = createTimeScale(lanes, state.window);
  const playhead = at(state.viewMicros);
  const frontier = at(state.frontierMicros);
  if (frontier > playhead && playhead < lanes.end) {
    const from = Math.max(lanes.start, playhead);
    const to = Math.min(lanes.end, frontier) + 8 * unit;
    ctx.globalAlpha = FUTURE_OVERLAY_OPACITY;
    painter.fill('var(--surface)');
    painter.area(from, to);
    ctx.globalAlpha = 1;
  }
  painter.clipped(() => {
    const hoveredIds = state.hovered?.kind === 'entry' && state.hovered.isMessage ? [state.hovered.id] : [];
    for (const id of [...state.markedIds, ...hoveredIds]) {
      const flight = state.inFlight.find((other) => other.id === id);
      const link = findChainMessage(state.segments, id) ?? (flight && { ...flight, endMicros: flight.dueMicros });
      const [fromLane, toLane] = [link && lanes.positions.get(link.from), link && lanes.positions.get(link.to)];
      if (link === undefined || fromLane === undefined || toLane === undefined) continue;
      painter.stroke('var(--surface)', 8 * unit);
      painter.line(at(link.sentMicros), fromLane, at(link.endMicros), toLane);
      painter.stroke('var(--accent)', 4 * unit);
      painter.line(at(link.sentMicros), fromLane, at(link.endMicros), toLane);
    }
    const across = state.cursor && lanes.positions.get(state.cursor.address);
    if (state.cursor !== undefined && across !== undefined) {
      painter.dot(at(state.cursor.atMicros), across, 9 * unit);
      painter.stroke('var(--surface)', 6 * unit);
      ctx.stroke();
      painter.stroke('var(--accent)', 3 * unit);
      ctx.stroke();
    }
  });
  const isVisible = playhead >= lanes.start - 1 && playhead <= lanes.end + 1;
  if (isVisible) {
    painter.stroke('var(--surface)', 5 * unit);
    painter.line(playhead, lanes.top - 8 * unit, playhead, lanes.bottom);
    painter.stroke('var(--text)', 2.5 * unit);
    painter.line(playhead, lanes.top - 8 * unit, playhead, lanes.bottom);
  }
  paintTickLabels(painter, state.window, isVisible ? paintClock(painter, playhead, state.viewMicros) : undefined);
}

/** Paints the playhead's time label. Returns its extent along the time axis. */
function paintClock(painter: LanePainter, playhead: number, viewMicros: Micros): Span {
  const { ctx, lanes, unit } = painter;
  const isHorizontal = lanes.axis === 'x';
  const seconds = (Math.floor(viewMicros / 1_000) / 1_000).toFixed(3);
  const label = viewMicros < 60_000_000 ? `${seconds} s` : formatTime(viewMicros);
  const px = 13 * unit;
  const [width, height] = [estimateNumberWidth(label, px) + 14 * unit, 23 * unit];
  const along = isHorizontal ? Math.min(playhead, lanes.end - width / 2 + 6 * unit) : playhead;
  const { x, y } = toDiagramPoint(
    lanes,
    along,
    isHorizontal ? lanes.top - 15 * unit : lanes.top + width / 2 - 40 * unit,
  );
  ctx.beginPath();
  ctx.roundRect(x - width / 2, y - height / 2, width, height, 5 * unit);
  painter.fill('var(--text)');
  ctx.fill();
  painter.font(px, 600, true);
  ctx.textAlign = 'center';
  painter.text(label, x, y, 'var(--surface)');
  const half = (isHorizontal ? width : height) / 2;
  return { from: along - half, to: along + half };
}

type Span = { readonly from: number; readonly to: number };

/** Paints the tick labels, except those that would overlap the playhead's label. */
function paintTickLabels(painter: LanePainter, window: TimeWindow, clock: Span | undefined): void {
  const { ctx, lanes, unit } = painter;
  const isHorizontal = lanes.axis === 'x';
  const px = Math.max(isHorizontal ? 14 : 12, 13 * unit);
  painter.font(px, 450, true);
  ctx.textAlign = isHorizontal ? 'center' : 'right';
  for (const { along, label } of getAxisTicks(lanes, window)) {
    const half = (isHorizontal ? estimateNumberWidth(label, px) : px) / 2 + 3 * unit;
    if (clock !== undefined && along + half > clock.from && along - half < clock.to) continue;
    if (!isHorizontal) painter.text(label, lanes.top - 8 * unit, along, 'var(--text-muted)');
    else if (lanes.end - along >= 22 * unit) painter.text(label, along, lanes.top - 14 * unit, 'var(--text-muted)');
  }
}
