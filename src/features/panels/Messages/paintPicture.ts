import { getSoftColour, getStrokeColour, getTextColour } from '../../../scene/painter.ts';
import type { Point } from '../../../scene/parts/box.ts';
import { estimateTextWidth } from '../../../scene/parts/text.ts';
import { BAND_LABEL_PADDING, type LaneBand } from '../../../scene/spaceTime/bands.ts';
import type { CausalChain, ChainLabel, ChainMessage } from '../../../scene/spaceTime/causalChain.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from '../../../scene/spaceTime/lanes.ts';
import type { LaneStatus } from '../../../scene/spaceTime/laneWorld.ts';
import {
  type Density,
  getMessageColour,
  type MessageLines,
  type MessageSymbol,
} from '../../../scene/spaceTime/messageLines.ts';
import { getTimeTicks, type TimeWindow } from '../../../scene/spaceTime/timeWindow.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { marksOf } from '../Stage/faces.ts';
import { paint, type Resolve } from '../Stage/paint.ts';

/** A time on the axis takes so much of its length, in units. */
const TICK = { x: 150, y: 64 } as const;
/** How faint all else is while an answer lies on it. */
const STEPPED_BACK = 0.3;
const FAINT = 0.5;
const BOLD = 0.9;
/** Where there are more lines than that, each is drawn more thinly. */
const MANY = 500;
const LEAST = 0.4;
/** The shape of a message is smaller than on the stage. */
const SHAPE = 0.72;

export type Seen = {
  readonly lanes: LaneLayout;
  readonly window: TimeWindow;
  /** Stretches in which nobody led. */
  readonly leaderless: readonly TimeWindow[];
  readonly bands: readonly LaneBand[];
  readonly crossing: MessageLines;
};

/** Draws in places along the time and across it, whichever way it runs. */
export class Brush {
  readonly unit: number;
  private readonly isWide: boolean;

  constructor(
    readonly pen: CanvasRenderingContext2D,
    readonly lanes: LaneLayout,
    readonly resolve: Resolve,
  ) {
    this.unit = lanes.unit;
    this.isWide = lanes.axis === 'x';
  }

  moveTo(along: number, across: number): void {
    if (this.isWide) this.pen.moveTo(along, across);
    else this.pen.moveTo(across, along);
  }

  lineTo(along: number, across: number): void {
    if (this.isWide) this.pen.lineTo(along, across);
    else this.pen.lineTo(across, along);
  }

  line(along1: number, across1: number, along2: number, across2: number): void {
    this.pen.beginPath();
    this.moveTo(along1, across1);
    this.lineTo(along2, across2);
    this.pen.stroke();
  }

  /** A bar on a lane. */
  bar(from: number, to: number, across: number, thick: number, corner: number): void {
    const [along, height] = [Math.max(0, to - from), thick];
    this.pen.beginPath();
    if (this.isWide) this.pen.roundRect(from, across - thick / 2, along, height, Math.min(corner, along / 2));
    else this.pen.roundRect(across - thick / 2, from, height, along, Math.min(corner, along / 2));
  }

  /** All lanes for a while. */
  area(from: number, to: number): void {
    const { top, bottom } = this.lanes;
    if (this.isWide) this.pen.fillRect(from, top, to - from, bottom - top);
    else this.pen.fillRect(top, from, bottom - top, to - from);
  }

  dot(along: number, across: number, radius: number): void {
    const { x, y } = toDiagramPoint(this.lanes, along, across);
    this.pen.beginPath();
    this.pen.arc(x, y, radius, 0, 2 * Math.PI);
  }

  stroke(colour: string, width: number, dash: readonly number[] = []): void {
    this.pen.strokeStyle = this.resolve(colour);
    this.pen.lineWidth = width;
    this.pen.setLineDash([...dash]);
  }

  fill(colour: string): void {
    this.pen.fillStyle = this.resolve(colour);
  }

  font(px: number, weight = 450, isNumber = false): void {
    this.pen.font = `${weight} ${px}px ${this.resolve(isNumber ? 'var(--font-numbers)' : 'var(--font-words)')}`;
  }

  /** Words at a point, with a rim in the colour of what lies below them. */
  words(text: string, x: number, y: number, ink: string, ground?: string): void {
    this.pen.textBaseline = 'middle';
    if (ground !== undefined) {
      this.stroke(ground, 4 * this.unit);
      this.pen.lineJoin = 'round';
      this.pen.strokeText(text, x, y + 1);
    }
    this.fill(ink);
    this.pen.fillText(text, x, y + 1);
  }

  /** Only what lies between the beginning and the end of the time is drawn. */
  inside(draw: () => void): void {
    const { start, end, top, bottom } = this.lanes;
    this.pen.save();
    this.pen.beginPath();
    if (this.isWide) this.pen.rect(start, top - 40, end - start, bottom - top + 80);
    else this.pen.rect(top - 40, start, bottom - top + 80, end - start);
    this.pen.clip();
    draw();
    this.pen.restore();
  }
}

/** Lanes, what everybody was, and all messages. `signs`: what an answer that lies on them will write. */
export function paintPicture(brush: Brush, seen: Seen, signs: readonly ChainLabel[] | undefined): void {
  const isBack = signs !== undefined;
  const { pen } = brush;
  paintTimes(brush, seen.window);
  paintLanes(brush, seen);
  brush.inside(() => {
    paintLeaderless(brush, seen);
    for (const band of seen.bands) paintBand(brush, band);
    const { strokes, losses, symbols: shapes, density } = seen.crossing;
    const shown = isBack ? STEPPED_BACK : 1;
    const thin = Math.max(LEAST, Math.min(1, MANY / seen.crossing.count));
    if (density !== undefined) paintDensity(brush, density, shown);
    for (const { colour, isDashed, isFaint, lines } of strokes) {
      pen.globalAlpha = shown * (isFaint ? FAINT : BOLD) * thin;
      // Among many lines dashes can't be seen, and take the browser ten times as long.
      const dash = isDashed && thin === 1 ? [4 * brush.unit, 3 * brush.unit] : [];
      brush.stroke(colour, (isFaint ? 1 : 1.6) * brush.unit, dash);
      pen.beginPath();
      for (let k = 0; k < lines.length; k += 4) {
        brush.moveTo(lines[k]!, lines[k + 1]!);
        brush.lineTo(lines[k + 2]!, lines[k + 3]!);
      }
      pen.stroke();
    }
    pen.globalAlpha = isBack ? 0.6 : 1;
    paintLosses(brush, losses);
    pen.globalAlpha = 1;
    if (!isBack) for (const shape of shapes) paintShape(brush, shape);
    brush.font(seen.lanes.fontPx - 2, 650);
    pen.textAlign = 'left';
    for (const band of seen.bands) paintBandWords(brush, band, signs ?? []);
    if (!isBack) inviteToAsk(brush, seen);
  });
  paintNames(brush, seen);
}

/** Round instants of a window, at their places. */
export function timesOn(
  lanes: LaneLayout,
  window: TimeWindow,
): readonly { readonly along: number; readonly words: string }[] {
  const { start, end, axis, unit } = lanes;
  const { at } = createTimeScale(lanes, window);
  return getTimeTicks(window, (end - start) / (TICK[axis] * unit))
    .map(({ atMicros, words }) => ({ along: at(atMicros), words }))
    .filter(({ along }) => along >= start && along <= end);
}

function paintTimes(brush: Brush, window: TimeWindow): void {
  const { top, bottom } = brush.lanes;
  brush.stroke('var(--line)', 1, [2 * brush.unit, 4 * brush.unit]);
  for (const { along } of timesOn(brush.lanes, window)) brush.line(along, top, along, bottom);
}

function paintLanes(brush: Brush, { lanes }: Seen): void {
  const { start, end, step } = lanes;
  brush.stroke('var(--line)', Math.max(1, Math.min(2, step / 12)) * brush.unit);
  brush.pen.beginPath();
  for (const { at } of lanes.lanes) {
    brush.moveTo(start, at);
    brush.lineTo(end, at);
  }
  brush.pen.stroke();
}

/** How deep the ground is where nobody led. */
const GROUND = 0.45;

function paintLeaderless(brush: Brush, { lanes, window, leaderless }: Seen): void {
  const { at } = createTimeScale(lanes, window);
  brush.fill('var(--state-failed-soft)');
  brush.pen.globalAlpha = GROUND;
  for (const { fromMicros, toMicros } of leaderless) brush.area(at(fromMicros), at(toMicros));
  brush.pen.globalAlpha = 1;
}

const INVITATIONS = ['nobody leads · why?', 'why?'];

/** Where nobody led, the question stands between the lanes in the middle, if it has room. */
function inviteToAsk(brush: Brush, { lanes, window, leaderless }: Seen): void {
  const { unit } = brush;
  const { at } = createTimeScale(lanes, window);
  const middle = Math.floor(lanes.lanes.length / 2);
  const across = (lanes.lanes[middle - 1]!.at + lanes.lanes[middle]!.at) / 2;
  for (const { fromMicros, toMicros } of leaderless) {
    const [from, to] = [Math.max(lanes.start, at(fromMicros)), Math.min(lanes.end, at(toMicros))];
    const room = to - from - 2 * BAND_LABEL_PADDING * unit;
    const widthOf = (words: string) => estimateTextWidth(words, PILL_WORDS * unit, true) + 2 * PILL_PADDING * unit;
    const words = INVITATIONS.find((one) => (lanes.axis === 'x' ? widthOf(one) : PILL * unit) <= room);
    if (words !== undefined)
      paintPill(brush, toDiagramPoint(lanes, (from + to) / 2, across), widthOf(words), words, 'failed');
  }
}

const faceOf = ({ hue, tone = 'waiting' }: LaneStatus): string =>
  hue === undefined ? `var(--state-${tone}-soft)` : getSoftColour(hue);
const edgeOf = ({ hue, tone = 'waiting' }: LaneStatus): string =>
  hue === undefined ? `var(--state-${tone})` : getStrokeColour(hue);

function paintBand(brush: Brush, { standing, from, to, across }: LaneBand): void {
  const { pen, lanes, unit } = brush;
  const { bandPx } = lanes;
  brush.fill(faceOf(standing));
  brush.bar(from, to, across, bandPx, 5 * unit);
  pen.fill();
  if (standing.isDown && bandPx > 6) {
    pen.save();
    pen.clip();
    brush.stroke('var(--surface)', 5 * unit);
    pen.beginPath();
    const slant = 12 * unit;
    for (let along = Math.floor(from / slant) * slant - bandPx; along < to + bandPx; along += slant) {
      brush.moveTo(along, across + bandPx / 2 + 2);
      brush.lineTo(along + bandPx, across - bandPx / 2 - 2);
    }
    pen.stroke();
    pen.restore();
    brush.bar(from, to, across, bandPx, 5 * unit);
  }
  if (to - from < 3) return;
  pen.globalAlpha = 0.7;
  brush.stroke(edgeOf(standing), Math.min(1.2 * unit, bandPx / 6));
  pen.stroke();
  pen.globalAlpha = 1;
}

function paintBandWords(
  brush: Brush,
  { standing, words, from, to, across }: LaneBand,
  signs: readonly ChainLabel[],
): void {
  if (words === undefined) return;
  const { pen, lanes, unit } = brush;
  const ink = standing.hue === undefined ? getTextColour(standing.tone ?? 'waiting') : edgeOf(standing);
  const padding = BAND_LABEL_PADDING * unit;
  let start = from + padding;
  const width = pen.measureText(words).width;
  // Beside a number, or not at all.
  for (const sign of signs)
    if (sign.across === across && sign.along + sign.size / 2 > start && sign.along - sign.size / 2 < start + width)
      start = sign.along + sign.size / 2 + padding / 2;
  if (start + width > to) return;
  const { x, y } = toDiagramPoint(lanes, start, across);
  pen.save();
  pen.translate(x, y);
  if (lanes.axis === 'y') pen.rotate(Math.PI / 2);
  brush.words(words, 0, 0, ink, standing.isDown ? 'var(--surface)' : faceOf(standing));
  pen.restore();
}

function paintNames(brush: Brush, { lanes, bands }: Seen): void {
  const { pen, unit } = brush;
  const isWide = lanes.axis === 'x';
  brush.font(lanes.fontPx, 650);
  pen.textAlign = isWide ? 'right' : 'center';
  for (const { address, at, name } of lanes.lanes) {
    if (name === undefined) continue;
    const last = bands.findLast((band) => band.address === address && band.to > lanes.end - 1);
    const ink = last?.standing.tone === 'failed' ? 'var(--state-failed-text)' : 'var(--ink)';
    if (isWide) brush.words(name, lanes.start - 12 * unit, at, ink);
    else brush.words(name, at, lanes.start - 12 * unit, ink);
  }
}

function paintLosses(brush: Brush, losses: readonly number[]): void {
  const r = 4 * brush.unit;
  brush.stroke('var(--state-failed)', 2 * brush.unit);
  brush.pen.lineCap = 'round';
  brush.pen.beginPath();
  for (let k = 0; k < losses.length; k += 2) {
    const [along, across] = [losses[k]!, losses[k + 1]!];
    brush.moveTo(along - r, across - r);
    brush.lineTo(along + r, across + r);
    brush.moveTo(along + r, across - r);
    brush.lineTo(along - r, across + r);
  }
  brush.pen.stroke();
  brush.pen.lineCap = 'butt';
}

function paintShape({ pen, unit, resolve }: Brush, { face, x, y }: MessageSymbol): void {
  pen.save();
  pen.translate(x, y);
  pen.scale(SHAPE, SHAPE);
  pen.textBaseline = 'alphabetic';
  paint(pen, marksOf(face, unit, false), resolve);
  pen.restore();
}

/** How deep the deepest traffic is. */
const DEEPEST = 0.55;

/**
 * Traffic that is too dense for lines: the more messages cross, the deeper. A pixel for each count, stretched between its
 * lanes: thousands of rectangles would take the browser ten times as long.
 */
function paintDensity(brush: Brush, { steps, gaps, counts, maxCount: most }: Density, shown: number): void {
  const { pen, lanes } = brush;
  const small = document.createElement('canvas');
  [small.width, small.height] = [steps, gaps];
  const context = small.getContext('2d')!;
  const image = context.createImageData(steps, gaps);
  for (let place = 0; place < counts.length; place++)
    image.data[4 * place + 3] = 255 * DEEPEST * Math.sqrt(Math.max(0, counts[place]!) / most);
  context.putImageData(image, 0, 0);
  context.globalCompositeOperation = 'source-in';
  context.fillStyle = brush.resolve('var(--state-waiting)');
  context.fillRect(0, 0, steps, gaps);
  pen.save();
  pen.globalAlpha = shown;
  pen.imageSmoothingEnabled = false;
  // Where time runs down, the picture is mirrored at its diagonal.
  if (lanes.axis === 'y') pen.transform(0, 1, 1, 0, 0, 0);
  for (let gap = 0; gap < gaps && gap + 1 < lanes.lanes.length; gap++) {
    const [{ at: top }, { at: bottom }] = [lanes.lanes[gap]!, lanes.lanes[gap + 1]!];
    pen.drawImage(small, 0, gap, steps, 1, lanes.start, top, lanes.end - lanes.start, bottom - top);
  }
  pen.restore();
}

/** An answer to "why?", bold and numbered. */
export function paintChain(brush: Brush, chain: CausalChain, window: TimeWindow): void {
  const { pen, lanes, unit } = brush;
  const { at } = createTimeScale(lanes, window);
  const acrossOf = (address: string) => lanes.positions.get(address) ?? lanes.top;
  brush.inside(() => {
    pen.lineCap = 'round';
    for (const { address, fromMicros, toMicros, isSilence } of chain.stays) {
      const across = acrossOf(address);
      brush.stroke(isSilence ? 'var(--state-suspect)' : 'var(--ink)', (isSilence ? 7 : 4) * unit);
      brush.line(at(fromMicros), across, at(toMicros), across);
    }
    for (const link of chain.links) paintLink(brush, link, at);
    pen.lineCap = 'butt';
    for (const { address, atMicros } of chain.notes) {
      if (address === undefined) continue;
      brush.dot(at(atMicros), acrossOf(address), 5.5 * unit);
      brush.fill('var(--ink)');
      pen.fill();
      brush.stroke('var(--surface)', 2 * unit);
      pen.stroke();
    }
  });
}

function paintLink(
  brush: Brush,
  { from, to, sentMicros, endMicros, isLost, told, row }: ChainMessage,
  at: (micros: Micros) => number,
) {
  const { lanes, unit, pen } = brush;
  const [one, other] = [lanes.positions.get(from), lanes.positions.get(to)];
  if (one === undefined || other === undefined) return;
  const colour = isLost ? 'var(--state-failed)' : getMessageColour(told.faces[row], 'var(--ink-soft)');
  const [start, end] = [at(sentMicros), at(endMicros)];
  brush.stroke('var(--surface)', 7 * unit);
  brush.line(start, one, end, other);
  brush.stroke(colour, 3.5 * unit);
  brush.line(start, one, end, other);
  brush.dot(end, other, 5 * unit);
  brush.fill(colour);
  pen.fill();
}

/** The numbers of the sentences, and how long a silence was; over all else. */
export function paintSigns(brush: Brush, signs: readonly ChainLabel[]): void {
  const { pen, unit, lanes } = brush;
  for (const sign of signs) {
    const { x, y } = toDiagramPoint(lanes, sign.along, sign.across);
    pen.textAlign = 'center';
    if (sign.kind === 'number') {
      brush.dot(sign.along, sign.across, sign.size / 2);
      brush.fill('var(--ink)');
      pen.fill();
      brush.stroke('var(--surface)', 2.5 * unit);
      pen.stroke();
      brush.font(14 * unit, 700);
      brush.words(sign.words, x, y, 'var(--surface)');
    } else paintPill(brush, { x, y }, sign.size, sign.words, 'suspect');
  }
}

/** How high a pill is, how large its words, and what is beside them, in units. */
const PILL = 26;
const PILL_WORDS = 14;
const PILL_PADDING = 12;

/** Words that stand over the picture. */
function paintPill(brush: Brush, { x, y }: Point, width: number, words: string, tone: 'failed' | 'suspect'): void {
  const { pen, unit } = brush;
  pen.beginPath();
  pen.roundRect(x - width / 2, y - (PILL / 2) * unit, width, PILL * unit, (PILL / 2) * unit);
  brush.fill('var(--surface)');
  pen.fill();
  brush.stroke(`var(--state-${tone})`, 1.5 * unit);
  pen.stroke();
  brush.font(PILL_WORDS * unit, 650);
  pen.textAlign = 'center';
  brush.words(words, x, y, `var(--state-${tone}-text)`);
}
