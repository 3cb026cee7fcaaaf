import { clamp } from '#common/utils/math.ts';
import { createMessageMarks } from '#engine/scene/messageMarks.ts';
import { getSoftColour, getStrokeColour, getTextColour } from '#engine/scene/painter.ts';
import type { Point } from '#engine/scene/parts/box.ts';
import { getItemHue } from '#engine/scene/parts/hue.ts';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import type { Tone } from '#engine/scene/scene.ts';
import { BAND_LABEL_PADDING, type LaneBand } from '#engine/scene/spaceTime/bands.ts';
import type { CausalChain, ChainLabel, ChainMessage } from '#engine/scene/spaceTime/causalChain.ts';
import type { JobPath } from '#engine/scene/spaceTime/jobPath.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from '#engine/scene/spaceTime/lanes.ts';
import type { LaneStatus } from '#engine/scene/spaceTime/laneWorld.ts';
import {
  type Density,
  getMessageColour,
  type MessageLines,
  type MessageSymbol,
} from '#engine/scene/spaceTime/messageLines.ts';
import { getTimeTicks, type TimeWindow } from '#engine/scene/spaceTime/timeWindow.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { paintMarks, type StyleResolver } from '../../stage/paintMarks.ts';

/** The spacing between ticks for each orientation, in units. */
const TICK_SPACING = { x: 150, y: 64 } as const;
/** The opacity of the other messages while a causal chain or a job's path is shown. */
const DIMMED_OPACITY = 0.3;
const FAINT_OPACITY = 0.5;
const BOLD_OPACITY = 0.9;
/** With more lines than this, they become more transparent. */
const DENSE_LINE_COUNT = 500;
const MIN_DENSE_OPACITY = 0.4;
/** Message symbols are smaller than on the stage, but their text of 14 px stays at 12 px. */
const SYMBOL_SCALE = 0.86;

export type DiagramContent = {
  readonly lanes: LaneLayout;
  readonly window: TimeWindow;
  /** Periods without a leader. */
  readonly leaderless: readonly TimeWindow[];
  readonly bands: readonly LaneBand[];
  readonly faultTones: ReadonlyMap<Address, Tone | undefined>;
  readonly messageLines: MessageLines;
  readonly jobPath: JobPath | undefined;
};

/** Draws in coordinates along and across the time axis, which may be horizontal or vertical. */
export class LanePainter {
  /** The UI scale: 1 for ordinary text, more for a projector. */
  readonly unit: number;
  private readonly isHorizontal: boolean;

  constructor(
    readonly ctx: CanvasRenderingContext2D,
    readonly lanes: LaneLayout,
    readonly resolve: StyleResolver,
  ) {
    this.unit = lanes.unit;
    this.isHorizontal = lanes.axis === 'x';
  }

  moveTo(along: number, across: number): void {
    if (this.isHorizontal) this.ctx.moveTo(along, across);
    else this.ctx.moveTo(across, along);
  }

  lineTo(along: number, across: number): void {
    if (this.isHorizontal) this.ctx.lineTo(along, across);
    else this.ctx.lineTo(across, along);
  }

  line(along1: number, across1: number, along2: number, across2: number): void {
    this.ctx.beginPath();
    this.moveTo(along1, across1);
    this.lineTo(along2, across2);
    this.ctx.stroke();
  }

  /** Builds the path of a bar on a lane. */
  bar(from: number, to: number, across: number, thickness: number, corner: number): void {
    const [along, height] = [Math.max(0, to - from), thickness];
    this.ctx.beginPath();
    if (this.isHorizontal) this.ctx.roundRect(from, across - thickness / 2, along, height, Math.min(corner, along / 2));
    else this.ctx.roundRect(across - thickness / 2, from, height, along, Math.min(corner, along / 2));
  }

  /** Fills a time range across all lanes. */
  area(from: number, to: number): void {
    const { top, bottom } = this.lanes;
    if (this.isHorizontal) this.ctx.fillRect(from, top, to - from, bottom - top);
    else this.ctx.fillRect(top, from, bottom - top, to - from);
  }

  dot(along: number, across: number, radius: number): void {
    const { x, y } = toDiagramPoint(this.lanes, along, across);
    this.ctx.beginPath();
    this.ctx.arc(x, y, radius, 0, 2 * Math.PI);
  }

  stroke(colour: string, width: number, dash: readonly number[] = []): void {
    this.ctx.strokeStyle = this.resolve(colour);
    this.ctx.lineWidth = width;
    this.ctx.setLineDash([...dash]);
  }

  fill(colour: string): void {
    this.ctx.fillStyle = this.resolve(colour);
  }

  font(px: number, weight = 450, isNumber = false): void {
    this.ctx.font = `${weight} ${px}px ${this.resolve(isNumber ? 'var(--font-mono)' : 'var(--font-sans)')}`;
  }

  /** Draws text at a point, with a halo in the background colour if one is given. */
  text(text: string, x: number, y: number, textColour: string, background?: string): void {
    this.ctx.textBaseline = 'middle';
    if (background !== undefined) {
      this.stroke(background, 4 * this.unit);
      this.ctx.lineJoin = 'round';
      this.ctx.strokeText(text, x, y + 1);
    }
    this.fill(textColour);
    this.ctx.fillText(text, x, y + 1);
  }

  /** Runs `draw` clipped to the time axis. */
  clipped(draw: () => void): void {
    const { start, end, top, bottom } = this.lanes;
    this.ctx.save();
    this.ctx.beginPath();
    if (this.isHorizontal) this.ctx.rect(start, top - 40, end - start, bottom - top + 80);
    else this.ctx.rect(top - 40, start, bottom - top + 80, end - start);
    this.ctx.clip();
    draw();
    this.ctx.restore();
  }
}

/** Paints the lanes, their state bands and all messages. `labels` are those of the causal chain, if one is shown. */
export function paintDiagram(
  painter: LanePainter,
  content: DiagramContent,
  labels: readonly ChainLabel[] | undefined,
): void {
  const { jobPath } = content;
  const isDimmed = labels !== undefined || jobPath !== undefined;
  const isBehind = ({ status: { jobId, faultTone } }: LaneBand) =>
    jobPath !== undefined && jobId !== undefined && jobId !== jobPath.jobId && faultTone === undefined;
  const { ctx } = painter;
  paintGridLines(painter, content.window);
  paintLanes(painter, content);
  painter.clipped(() => {
    paintLeaderless(painter, content);
    if (jobPath !== undefined) paintJobStays(painter, jobPath);
    for (const band of content.bands) paintBand(painter, band, isBehind(band) ? DIMMED_OPACITY : 1);
    const { strokes, losses, symbols: shapes, density } = content.messageLines;
    const opacity = isDimmed ? DIMMED_OPACITY : 1;
    const densityOpacity = clamp(DENSE_LINE_COUNT / content.messageLines.count, MIN_DENSE_OPACITY, 1);
    if (density !== undefined) paintDensity(painter, density, opacity);
    for (const { colour, isDashed, isFaint, lines } of strokes) {
      ctx.globalAlpha = opacity * (isFaint ? FAINT_OPACITY : BOLD_OPACITY) * densityOpacity;
      // Dashes are invisible among many lines, and ten times slower to draw.
      const dash = isDashed && densityOpacity === 1 ? [4 * painter.unit, 3 * painter.unit] : [];
      painter.stroke(colour, (isFaint ? 1 : 1.6) * painter.unit, dash);
      ctx.beginPath();
      for (let k = 0; k < lines.length; k += 4) {
        painter.moveTo(lines[k]!, lines[k + 1]!);
        painter.lineTo(lines[k + 2]!, lines[k + 3]!);
      }
      ctx.stroke();
    }
    ctx.globalAlpha = 1;
    if (jobPath !== undefined) paintJobPath(painter, jobPath);
    ctx.globalAlpha = labels === undefined ? 1 : 0.6;
    paintLosses(painter, losses);
    ctx.globalAlpha = 1;
    if (!isDimmed) for (const shape of shapes) paintShape(painter, shape);
    ctx.textAlign = 'left';
    for (const band of content.bands) paintBandLabel(painter, band, labels ?? [], isBehind(band));
    if (!isDimmed) paintWhyPrompts(painter, content);
  });
  paintNames(painter, content);
}

function paintJobStays(painter: LanePainter, { jobId, stays }: JobPath): void {
  painter.stroke(getStrokeColour(getItemHue(jobId)), 3 * painter.unit);
  for (const line of stays) painter.line(...line);
}

/** A dot marks each arrival, to tell the recipient from the lanes that a line crosses. */
function paintJobPath(painter: LanePainter, { jobId, messages, symbols }: JobPath): void {
  const { ctx, unit } = painter;
  const colour = getStrokeColour(getItemHue(jobId));
  painter.fill(colour);
  for (const { line, carriesJob, isReply, hasArrived } of messages) {
    const width = (carriesJob ? 3 : 1.5) * unit;
    painter.stroke(colour, width, isReply ? [4 * unit, 3 * unit] : []);
    painter.line(...line);
    if (!hasArrived) continue;
    painter.dot(line[2], line[3], width + unit);
    ctx.fill();
  }
  ctx.setLineDash([]);
  for (const symbol of symbols) paintShape(painter, symbol);
}

/** The ticks of a time window, with their positions and labels. */
export function getAxisTicks(
  lanes: LaneLayout,
  window: TimeWindow,
): readonly { readonly along: number; readonly label: string }[] {
  const { start, end, axis, unit } = lanes;
  const { at } = createTimeScale(lanes, window);
  return getTimeTicks(window, (end - start) / (TICK_SPACING[axis] * unit))
    .map(({ atMicros, label: words }) => ({ along: at(atMicros), label: words }))
    .filter(({ along }) => along >= start && along <= end);
}

function paintGridLines(painter: LanePainter, window: TimeWindow): void {
  const { top, bottom } = painter.lanes;
  painter.stroke('var(--line)', 1, [2 * painter.unit, 4 * painter.unit]);
  for (const { along } of getAxisTicks(painter.lanes, window)) painter.line(along, top, along, bottom);
}

function paintLanes(painter: LanePainter, { lanes }: DiagramContent): void {
  const { start, end, step } = lanes;
  painter.stroke('var(--line)', clamp(step / 12, 1, 2) * painter.unit);
  painter.ctx.beginPath();
  for (const { at } of lanes.lanes) {
    painter.moveTo(start, at);
    painter.lineTo(end, at);
  }
  painter.ctx.stroke();
}

const LEADERLESS_OPACITY = 0.25;

function paintLeaderless(painter: LanePainter, { lanes, window, leaderless }: DiagramContent): void {
  const { at } = createTimeScale(lanes, window);
  painter.fill('var(--state-waiting-fill)');
  painter.ctx.globalAlpha = LEADERLESS_OPACITY;
  for (const { fromMicros, toMicros } of leaderless) painter.area(at(fromMicros), at(toMicros));
  painter.ctx.globalAlpha = 1;
}

const WHY_PROMPTS = ['nobody leads · why?', 'why?'];

/** Paints a "why?" prompt between the middle lanes of each leaderless period that has space for it. */
function paintWhyPrompts(painter: LanePainter, { lanes, window, leaderless }: DiagramContent): void {
  const { unit } = painter;
  const { at } = createTimeScale(lanes, window);
  const middle = Math.floor(lanes.lanes.length / 2);
  const across = (lanes.lanes[middle - 1]!.at + lanes.lanes[middle]!.at) / 2;
  for (const { fromMicros, toMicros } of leaderless) {
    const [from, to] = [Math.max(lanes.start, at(fromMicros)), Math.min(lanes.end, at(toMicros))];
    const available = to - from - 2 * BAND_LABEL_PADDING * unit;
    const getPillWidth = (words: string) =>
      estimateTextWidth(words, PILL_FONT_SIZE * unit, true) + 2 * PILL_PADDING * unit;
    const words = WHY_PROMPTS.find(
      (prompt) => (lanes.axis === 'x' ? getPillWidth(prompt) : PILL_HEIGHT * unit) <= available,
    );
    if (words !== undefined)
      paintPill(painter, toDiagramPoint(lanes, (from + to) / 2, across), getPillWidth(words), words, 'neutral');
  }
}

const getBandFill = ({ hue, tone = 'waiting' }: LaneStatus): string =>
  hue === undefined ? `var(--state-${tone}-soft)` : getSoftColour(hue);
const getBandStroke = ({ hue, tone = 'waiting' }: LaneStatus): string =>
  hue === undefined ? `var(--state-${tone})` : getStrokeColour(hue);

function paintBand(painter: LanePainter, { status, from, to, across }: LaneBand, opacity: number): void {
  const { ctx, lanes, unit } = painter;
  const { bandPx } = lanes;
  ctx.globalAlpha = opacity;
  painter.fill(getBandFill(status));
  painter.bar(from, to, across, bandPx, 5 * unit);
  ctx.fill();
  if (status.isDown && bandPx > 6) {
    ctx.save();
    ctx.clip();
    painter.stroke('var(--surface)', 5 * unit);
    ctx.beginPath();
    const slant = 12 * unit;
    for (let along = Math.floor(from / slant) * slant - bandPx; along < to + bandPx; along += slant) {
      painter.moveTo(along, across + bandPx / 2 + 2);
      painter.lineTo(along + bandPx, across - bandPx / 2 - 2);
    }
    ctx.stroke();
    ctx.restore();
    painter.bar(from, to, across, bandPx, 5 * unit);
  }
  ctx.globalAlpha = 0.7 * opacity;
  painter.stroke(getBandStroke(status), Math.min(1.2 * unit, bandPx / 6));
  if (to - from >= 3) ctx.stroke();
  ctx.globalAlpha = 1;
}

function paintBandLabel(
  painter: LanePainter,
  { status, label: words, from, to, across }: LaneBand,
  labels: readonly ChainLabel[],
  isBehind: boolean,
): void {
  if (words === undefined) return;
  const { ctx, lanes, unit } = painter;
  const textColour = status.hue === undefined ? getTextColour(status.tone ?? 'waiting') : getBandStroke(status);
  const padding = BAND_LABEL_PADDING * unit;
  let start = from + padding;
  painter.font(lanes.labelFontPx, isBehind ? 400 : 650);
  const width = ctx.measureText(words).width;
  // Shift the label past any chain label that it overlaps, and omit it if it no longer fits.
  for (const label of labels)
    if (label.across === across && label.along + label.size / 2 > start && label.along - label.size / 2 < start + width)
      start = label.along + label.size / 2 + padding / 2;
  if (start + width > to) return;
  const { x, y } = toDiagramPoint(lanes, start, across);
  ctx.save();
  ctx.translate(x, y);
  if (lanes.axis === 'y') ctx.rotate(Math.PI / 2);
  if (isBehind) painter.text(words, 0, 0, 'var(--text-muted)', 'var(--surface)');
  else painter.text(words, 0, 0, textColour, status.isDown ? 'var(--surface)' : getBandFill(status));
  ctx.restore();
}

function paintNames(painter: LanePainter, { lanes, faultTones }: DiagramContent): void {
  const { ctx, unit } = painter;
  const isWide = lanes.axis === 'x';
  painter.font(lanes.fontPx, 650);
  ctx.textAlign = isWide ? 'right' : 'center';
  for (const { address, at, name } of lanes.lanes) {
    if (name === undefined) continue;
    const tone = faultTones.get(address);
    const textColour = tone === undefined ? 'var(--text)' : getTextColour(tone);
    if (isWide) painter.text(name, lanes.start - 12 * unit, at, textColour);
    else painter.text(name, at, lanes.start - 12 * unit, textColour);
  }
}

function paintLosses(painter: LanePainter, losses: readonly number[]): void {
  const r = 4 * painter.unit;
  painter.stroke('var(--state-failed)', 2 * painter.unit);
  painter.ctx.lineCap = 'round';
  painter.ctx.beginPath();
  for (let k = 0; k < losses.length; k += 2) {
    const [along, across] = [losses[k]!, losses[k + 1]!];
    painter.moveTo(along - r, across - r);
    painter.lineTo(along + r, across + r);
    painter.moveTo(along + r, across - r);
    painter.lineTo(along - r, across + r);
  }
  painter.ctx.stroke();
  painter.ctx.lineCap = 'butt';
}

function paintShape({ ctx, unit, resolve }: LanePainter, { appearance, x, y }: MessageSymbol): void {
  ctx.save();
  ctx.translate(x, y);
  ctx.scale(SYMBOL_SCALE, SYMBOL_SCALE);
  ctx.textBaseline = 'alphabetic';
  paintMarks(ctx, createMessageMarks(appearance, unit, false), resolve);
  ctx.restore();
}

const MAX_DENSITY_OPACITY = 0.55;

/**
 * Paints traffic that is too dense for lines as a heat map. Each count is one pixel, stretched between its lanes,
 * because thousands of rectangles would be ten times slower.
 */
function paintDensity(painter: LanePainter, { steps, gaps, counts, maxCount: peak }: Density, opacity: number): void {
  const { ctx, lanes } = painter;
  const heatMap = document.createElement('canvas');
  [heatMap.width, heatMap.height] = [steps, gaps];
  const context = heatMap.getContext('2d')!;
  const image = context.createImageData(steps, gaps);
  for (let place = 0; place < counts.length; place++)
    image.data[4 * place + 3] = 255 * MAX_DENSITY_OPACITY * Math.sqrt(Math.max(0, counts[place]!) / peak);
  context.putImageData(image, 0, 0);
  context.globalCompositeOperation = 'source-in';
  context.fillStyle = painter.resolve('var(--state-waiting)');
  context.fillRect(0, 0, steps, gaps);
  ctx.save();
  ctx.globalAlpha = opacity;
  ctx.imageSmoothingEnabled = false;
  // With a vertical time axis, transpose the image.
  if (lanes.axis === 'y') ctx.transform(0, 1, 1, 0, 0, 0);
  for (let gap = 0; gap < gaps && gap + 1 < lanes.lanes.length; gap++) {
    const [{ at: top }, { at: bottom }] = [lanes.lanes[gap]!, lanes.lanes[gap + 1]!];
    ctx.drawImage(heatMap, 0, gap, steps, 1, lanes.start, top, lanes.end - lanes.start, bottom - top);
  }
  ctx.restore();
}

/** Paints the causal chain of a "Why?" answer in bold. */
export function paintChain(painter: LanePainter, chain: CausalChain, window: TimeWindow): void {
  const { ctx, lanes, unit } = painter;
  const { at } = createTimeScale(lanes, window);
  const getLanePosition = (address: string) => lanes.positions.get(address) ?? lanes.top;
  painter.clipped(() => {
    ctx.lineCap = 'round';
    for (const { address, fromMicros, toMicros, isSilence } of chain.intervals) {
      const across = getLanePosition(address);
      painter.stroke(isSilence ? 'var(--state-suspect)' : 'var(--text)', (isSilence ? 7 : 4) * unit);
      painter.line(at(fromMicros), across, at(toMicros), across);
    }
    for (const link of chain.links) paintLink(painter, link, at);
    ctx.lineCap = 'butt';
    for (const { address, atMicros } of chain.notes) {
      if (address === undefined) continue;
      painter.dot(at(atMicros), getLanePosition(address), 5.5 * unit);
      painter.fill('var(--text)');
      ctx.fill();
      painter.stroke('var(--surface)', 2 * unit);
      ctx.stroke();
    }
  });
}

function paintLink(
  painter: LanePainter,
  { from, to, sentMicros, endMicros, isLost, segment, row }: ChainMessage,
  at: (micros: Micros) => number,
) {
  const { lanes, unit, ctx } = painter;
  const [fromLane, toLane] = [lanes.positions.get(from), lanes.positions.get(to)];
  if (fromLane === undefined || toLane === undefined) return;
  const colour = isLost
    ? 'var(--state-failed)'
    : getMessageColour(segment.messageAppearances[row], 'var(--text-muted)');
  const [start, end] = [at(sentMicros), at(endMicros)];
  painter.stroke('var(--surface)', 7 * unit);
  painter.line(start, fromLane, end, toLane);
  painter.stroke(colour, 3.5 * unit);
  painter.line(start, fromLane, end, toLane);
  painter.dot(end, toLane, 5 * unit);
  painter.fill(colour);
  ctx.fill();
}

/** Paints the chain's step numbers and silence durations, on top of everything else. */
export function paintChainLabels(painter: LanePainter, labels: readonly ChainLabel[]): void {
  const { ctx, unit, lanes } = painter;
  for (const label of labels) {
    const { x, y } = toDiagramPoint(lanes, label.along, label.across);
    ctx.textAlign = 'center';
    if (label.kind === 'number') {
      painter.dot(label.along, label.across, label.size / 2);
      painter.fill('var(--text)');
      ctx.fill();
      painter.stroke('var(--surface)', 2.5 * unit);
      ctx.stroke();
      painter.font(14 * unit, 700);
      painter.text(label.text, x, y, 'var(--surface)');
    } else paintPill(painter, { x, y }, label.size, label.text, 'suspect');
  }
}

/** A pill's height, font size and padding, in units. */
const PILL_HEIGHT = 26;
const PILL_FONT_SIZE = 14;
const PILL_PADDING = 12;

/** Paints a pill-shaped label. */
function paintPill(
  painter: LanePainter,
  { x, y }: Point,
  width: number,
  words: string,
  tone: 'neutral' | 'suspect',
): void {
  const { ctx, unit } = painter;
  ctx.beginPath();
  ctx.roundRect(x - width / 2, y - (PILL_HEIGHT / 2) * unit, width, PILL_HEIGHT * unit, (PILL_HEIGHT / 2) * unit);
  painter.fill('var(--surface)');
  ctx.fill();
  painter.stroke(`var(--state-${tone})`, 1.5 * unit);
  ctx.stroke();
  painter.font(PILL_FONT_SIZE * unit, 650);
  ctx.textAlign = 'center';
  painter.text(words, x, y, `var(--state-${tone}-text)`);
}
