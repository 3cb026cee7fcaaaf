import { clamp, round1, sumBy } from '#common/utils/math.ts';
import { keepsBody } from '../bodies.ts';
import { CARD, type GaugeSpan, type Painter } from '../painter.ts';
import { type Box, centredBox, getCentre, inflate, type Point } from '../parts/box.ts';
import type { JobAppearance, Tone } from '../scene.ts';
import type { Placement, Shape } from '../sceneDescription.ts';
import { drawTornPhoto } from './floor.ts';
import { drawGateBar } from './gateBar.ts';
import { drawMeter, type LaneMeter } from './laneMeter.ts';
import {
  type CardSize,
  drawQueue,
  drawTrack,
  explainCard,
  getCardSize,
  getMinQueueWidth,
  limitWidth,
  type QueuedJob,
} from './laneQueue.ts';
import { drawJobSlot } from './worker.ts';

/** `labels` are alternatives, from longest to shortest. */
export type LaneNote = { readonly labels: readonly string[]; readonly tone: Tone; readonly meter?: LaneMeter };

export type LaneWorkerProps = {
  readonly name: string;
  /** Used when the full name does not fit: "W3". */
  readonly shortName: string;
  /** Its short name is hard to guess, so it is used only to make room for the first note. */
  readonly prefersFullName?: boolean;
  /** A note that stands in the lane itself: "2 of 3 checks failed". */
  readonly status?: LaneNote | undefined;
  /** It is safe from scale-in, and carries a shield. */
  readonly isProtected?: boolean;
  /** Its last casualty lies in its square instead of its lane. */
  readonly holdsCasualty?: boolean;
  /** What follows the name as far as there is room, most important first: "4× slower". */
  readonly notes: readonly LaneNote[];
  /** The number of fault badges before the name. There is always room for one. */
  readonly badgeCount?: number;
  readonly tone: Tone;
  readonly job?: JobAppearance | undefined;
  readonly work?: GaugeSpan | undefined;
  /** The worker's own queue, head first. */
  readonly queue: readonly QueuedJob[];
  /** It takes its jobs from a shared queue, so it has no lane while `queue` is empty. */
  readonly sharesQueue?: boolean;
  /** The queue's length, if it exceeds `queue.length`. */
  readonly queueCount?: number | undefined;
  /** How long the head of its queue has waited, from longest to shortest: "waited 4 s". */
  readonly waitLabels?: readonly string[];
  /** The width of the widest job it may receive, as a multiple of a normal card. */
  readonly widest?: number;
  /** Cards shrink, within limits, until the shape is this many cards wide. */
  readonly slotCount?: number;
  /** The worker is starting up; its border shows the progress. */
  readonly isStarting?: boolean | undefined;
  /** The gate in front of its lane: `shut` admits no jobs, `ajar` admits one. */
  readonly gate?: 'shut' | 'ajar' | undefined;
  /** Its long-lived connections, drawn as dots at the lane's entrance. */
  readonly connections?: number;
  /** The jobs that failed or were lost at this worker. Labels go from longest to shortest: "2 failed". */
  readonly casualties?: { readonly labels: readonly string[]; readonly lastJob: JobAppearance } | undefined;
};

/** By size, in layout units like the lengths below. The other sizes have their name inside the lane. */
const TITLE_HEIGHTS: { readonly [size: string]: number } = {
  large: 20,
  named: 20,
  high: 20,
  low: 16,
  belt: 20,
  lowBelt: 16,
};
const BELT_SIZES = ['belt', 'lowBelt'];
const BOXED_SIZES = ['high', 'low'];
/** These sizes are for arrangements, whose links end at `getLaneEntrance`. The square is as high as title and belt. */
const ARRANGED_SIZES = [...BOXED_SIZES, ...BELT_SIZES];
const BADGE_WIDTH = 18;
const PADDING = 4;
const NOTE_GAP = 7;
const BORDER = { min: 2.5, max: 4, corner: 10 } as const;
const METER = { maxHeight: 7, share: 0.18, gap: 2 } as const;
const CONNECTION_DOT = 9;
const DEFAULT_SLOT_COUNT = 5;
const MAX_LARGE_SCALE = 1.5;
/** With as much room below it as its title takes above, a belt meets its worker in the middle. */
const MAX_BELT_HEIGHT = 38;
const MAX_SQUARE_SHARE = 0.4;
/** The room for a name and a state beside the job. A worker gets it if that leaves its lane, or else its link, this long. */
const LABELS = { width: 116, textWidth: 108, minLane: 250, minLink: 40 } as const;
/** A worker whose name stands above its job is this much wider than high. */
const STACKED_RATIO = 1.25;

/** A worker with its own queue: a lane that leads to a rounded square whose border shows progress. */
export const laneWorker: Shape<LaneWorkerProps> = {
  sizes: [
    { name: 'named', width: [300, 560], height: [70, 84] },
    { name: 'plain', width: [250, 420], height: [44, 52] },
    { name: 'plain', width: [165, 420], height: [28, 44] },
    { name: 'plain', width: [92, 230], height: [26, 44] },
  ],
  getBody: (box, size, unit) => (ARRANGED_SIZES.includes(size) ? box : getRow(box, size, unit)),
  draw(props, placement, painter) {
    const { title, track, body, nameAt, cards } = divide(placement, props, painter.unit);
    const isArranged = ARRANGED_SIZES.includes(placement.size);
    painter.hasRoomForTags = placement.size !== 'crowded';
    if (isArranged) painter.badgeAt = { x: body.x + painter.unit, y: body.y + painter.unit };
    const state = nameAt === 'beside' ? findState(props, painter) : undefined;
    // What the body says isn't repeated above the lane.
    const labels = {
      ...props,
      ...(nameAt !== 'title' && { name: '', shortName: '' }),
      notes: props.notes.filter((note) => note !== state),
      status: props.status === state ? undefined : props.status,
    };
    const hasLane = !props.sharesQueue || props.queue.length > 0;
    if (hasLane) drawTrack(track, title.height > 0 && getTrackNotes(props).length === 0, painter);
    if (!hasLane) drawWithoutLane(labels, title, track, cards, painter);
    else if (title.height > 0) {
      drawTitle(labels, title, placement.size, painter);
      drawOpenLane(labels, track, cards, painter);
    } else drawLabelledLane(props, track, cards, painter);
    if (props.gate !== undefined) drawGateBar(track, props.gate, GATE_LABELS[props.gate], painter);
    drawConnections(props.connections ?? 0, track, painter);
    drawBody(props, body, painter);
    const slot = nameAt === 'title' ? body : drawBodyLabels(props, body, nameAt, state, painter);
    drawHeldJob(
      props,
      slot,
      nameAt === 'title' ? cards : { ...cards, scale: 1 },
      nameAt === 'beside' && !props.isStarting,
      painter,
    );
    if (isArranged && nameAt !== 'beside' && isIdle(props, painter))
      painter.text(getCentre(slot), 'idle', { anchor: 'middle' });
    if (props.isProtected) drawShield({ x: track.x, y: getCentre(track).y }, painter);
  },
};

const isIdle = ({ job, isStarting, holdsCasualty, queue }: LaneWorkerProps, { fault }: Painter): boolean =>
  job === undefined && queue.length === 0 && !isStarting && !holdsCasualty && keepsBody(fault);

/** The lane of a worker that has left the run. It is no process, so it brings its own fault. */
export const departedLaneWorker: Shape<LaneWorkerProps> = {
  ...laneWorker,
  draw(props, placement, painter) {
    painter.fault = props.casualties === undefined ? 'stopped' : 'crashed';
    laneWorker.draw(props, placement, painter);
  },
};

/** A lane that links reach from above, so its name is inside. */
export const phoneLaneWorker: Shape<LaneWorkerProps> = {
  ...laneWorker,
  sizes: [{ name: 'plain', width: [150, 560], height: [36, 54] }],
};

/** A larger variant for the game, easy to tap in a hurry. */
export const largeLaneWorker: Shape<LaneWorkerProps> = {
  ...laneWorker,
  isLong: true,
  sizes: [
    { name: 'large', width: [300, 1100], height: [84, 160] },
    { name: 'large', width: [270, 400], height: [66, 90] },
    { name: 'plain', width: [180, 400], height: [40, 52] },
    { name: 'plain', width: [180, 400], height: [26, 40] },
  ],
};

/** The part of a box below its title. */
function getRow(box: Box, size: string, unit: number): Box {
  const titleHeight = (TITLE_HEIGHTS[size] ?? 0) * unit;
  const height = Math.min(box.height - titleHeight, size === 'belt' ? MAX_BELT_HEIGHT * unit : box.height);
  return { ...box, y: box.y + titleHeight, height };
}

/** Where jobs enter a lane. */
export const getLaneEntrance = ({ box, size }: Placement, unit: number): Point => ({
  x: box.x,
  y: getCentre(getRow(box, size, unit)).y,
});

function getLargeCardSize({ width, height }: Box, unit: number): CardSize {
  const scale = Math.min(MAX_LARGE_SCALE, (height / unit - 4 * PADDING) / CARD.height, width / unit / (7 * CARD.width));
  return { scale, minWidth: 0, maxWidth: Number.POSITIVE_INFINITY };
}

function divide(
  { box, body, size }: Placement,
  { widest = 1, slotCount = DEFAULT_SLOT_COUNT, sharesQueue }: LaneWorkerProps,
  unit: number,
) {
  const row = getRow(box, size, unit);
  const cards =
    size === 'large'
      ? getLargeCardSize(row, unit)
      : getCardSize(row, size === 'high' ? DEFAULT_SLOT_COUNT : slotCount, unit);
  const cardWidth = clamp(widest, cards.minWidth, cards.maxWidth) * CARD.width * cards.scale * unit;
  const slotWidth = cardWidth + 3.5 * PADDING * unit;
  const wideWidth = Math.max(slotWidth, (CARD.width + 3.5 * PADDING) * unit) + LABELS.width * unit;
  const hasLabels =
    BELT_SIZES.includes(size) && body.width - wideWidth >= (sharesQueue ? LABELS.minLink : LABELS.minLane) * unit;
  const side = Math.max((size === 'high' ? STACKED_RATIO : 1) * body.height, slotWidth);
  const width = hasLabels ? wideWidth : Math.min(MAX_SQUARE_SHARE * body.width, side);
  const track = { ...row, width: row.width - width - PADDING * unit };
  return {
    title: { ...box, width: ARRANGED_SIZES.includes(size) ? track.width : box.width, height: row.y - box.y },
    track,
    body: { ...body, x: body.x + body.width - width, width },
    nameAt: hasLabels ? 'beside' : size === 'high' ? 'above' : 'title',
    cards,
  } as const;
}

const trim = (box: Box, left: number, right = 0): Box => ({ ...box, x: box.x + left, width: box.width - left - right });

const getIndent = ({ badgeCount = 0 }: LaneWorkerProps): number => Math.max(1, badgeCount) * BADGE_WIDTH - PADDING;

/** Writes the notes that fit before `reservedPx` at the end of a line, and returns the rest of the line. */
function drawNotes(notes: readonly LaneNote[], line: Box, reservedPx: number, painter: Painter): Box {
  const measure = (text: string) => painter.measureTightly(text) + NOTE_GAP * painter.unit;
  let rest = line;
  for (const [i, { labels, tone, meter }] of notes.entries()) {
    const room = rest.width - reservedPx - (reservedPx > 0 ? NOTE_GAP * painter.unit : 0);
    // A short form is used if that makes room for the next note.
    const nextWidth = sumBy(notes.slice(i + 1, i + 2), (next) => measure(next.labels.at(-1)!));
    const text = painter.findFitting(labels, room - nextWidth) ?? painter.findFitting(labels, room);
    if (text === undefined) continue;
    if (meter === undefined) painter.text({ x: rest.x, y: getCentre(rest).y }, text, { tone, isStrong: true });
    else drawMeteredNote(text, tone, meter, rest, painter);
    rest = trim(rest, measure(text) + (meter === undefined ? 0 : PADDING * painter.unit));
  }
  return rest;
}

function drawMeteredNote(text: string, tone: Tone, meter: LaneMeter, line: Box, painter: Painter): void {
  const height = Math.min(METER.maxHeight * painter.unit, METER.share * line.height);
  const gap = METER.gap * painter.unit;
  const y = getCentre(line).y - (height + gap) / 2;
  painter.text({ x: line.x, y }, text, { tone, isStrong: true });
  const bar = { x: line.x, y: y + painter.fontSize() / 2 + gap, width: painter.measureTightly(text), height };
  drawMeter(meter, bar, tone, painter);
}

/** In em. A shorter title has the short name. */
const FULL_NAME_TITLE_WIDTH = 15;

/** The name in a title, and the width that it takes. */
function chooseName(props: LaneWorkerProps, title: Box, line: Box, painter: Painter) {
  const { name, shortName, notes, prefersFullName } = props;
  if (title.width >= FULL_NAME_TITLE_WIDTH * painter.fontSize()) return { name, width: painter.measureText(name, 0) };
  const width = painter.measureTightly(name);
  const noteWidth = painter.measureTightly(notes[0]?.labels.at(-1) ?? '');
  if (prefersFullName && width + NOTE_GAP * painter.unit + noteWidth <= line.width) return { name, width };
  return { name: shortName, width: painter.measureText(shortName, 0) };
}

function drawTitle(props: LaneWorkerProps, title: Box, size: string, painter: Painter): void {
  const isLarge = size === 'large';
  const { unit } = painter;
  const line = ARRANGED_SIZES.includes(size)
    ? trim(title, PADDING * unit, (props.badgeCount ? BADGE_WIDTH : PADDING) * unit)
    : trim(title, getIndent(props) * unit, PADDING * unit);
  const { y } = getCentre(line);
  const px = isLarge ? 16 * unit : 0;
  const { name, width } = isLarge
    ? { name: props.name, width: painter.measureText(props.name, px, true) }
    : chooseName(props, title, line, painter);
  if (name !== '') painter.handle({ ...title, width: line.x - title.x + width });
  painter.text({ x: line.x, y }, name, { px, isStrong: true });
  const rest = drawNotes(props.notes, trim(line, name === '' ? 0 : 1.1 * width + NOTE_GAP * unit), 0, painter);
  const wait = painter.findFitting(props.waitLabels ?? [], rest.width);
  if (wait !== undefined)
    painter.text({ x: line.x + line.width, y }, wait, { tone: 'suspect', isStrong: true, anchor: 'end' });
}

const getTrackNotes = ({ status, casualties }: LaneWorkerProps): readonly LaneNote[] => [
  ...(status === undefined ? [] : [status]),
  ...(casualties === undefined ? [] : [{ labels: casualties.labels, tone: 'failed' } as const]),
];

/** A lane below a title holds its status and its jobs. */
function drawOpenLane(props: LaneWorkerProps, track: Box, cards: CardSize, painter: Painter): void {
  const { queue, queueCount = queue.length, status } = props;
  const notes = getTrackNotes(props);
  const indent = status === undefined ? 2 * PADDING : BADGE_WIDTH - PADDING;
  const inside = trim(track, indent * painter.unit, PADDING * painter.unit);
  const afterNotes = drawNotes(notes, inside, getMinQueueWidth(queue, cards, painter.unit), painter);
  drawQueue(queue, queueCount, drawLastCasualty(props, afterNotes, cards, painter), cards, painter);
}

/** The link runs on to the square, and the name stands beside that. */
function drawWithoutLane(props: LaneWorkerProps, title: Box, track: Box, cards: CardSize, painter: Painter): void {
  const { unit } = painter;
  const hasTitle = title.height > 0;
  const indent = getIndent(props) * unit;
  const line = trim(hasTitle ? title : track, indent, PADDING * unit);
  const notes = hasTitle ? props.notes : props.notes.toSpliced(1, 0, ...getTrackNotes(props));
  const { name, width } = chooseName({ ...props, prefersFullName: hasTitle }, title, line, painter);
  painter.text({ x: line.x + line.width, y: getCentre(line).y }, name, { tone: 'soft', anchor: 'end' });
  const beforeName = drawNotes(notes, trim(line, 0, width + NOTE_GAP * unit), 0, painter);
  const afterNotes = hasTitle ? drawNotes(getTrackNotes(props), trim(track, indent), 0, painter) : beforeName;
  const rest = drawLastCasualty(props, afterNotes, cards, painter);
  const [left, right] = [rest.x === line.x ? track.x : rest.x, rest.x + rest.width + PADDING * unit];
  const style = { stroke: 'var(--link)', strokeWidth: 2.5 * unit };
  if (right > left) painter.path(`M${round1(left)} ${round1(getCentre(track).y)}H${round1(right)}`, style);
}

/** A lane without a title starts with the name, and with the notes for which the queue leaves room. */
function drawLabelledLane(props: LaneWorkerProps, track: Box, cards: CardSize, painter: Painter): void {
  const { shortName, notes, queue, queueCount = queue.length } = props;
  const { unit } = painter;
  const inside = trim(track, getIndent(props) * unit, PADDING * unit);
  const afterName = trim(inside, painter.measureTightly(shortName) + NOTE_GAP * unit);
  const queueWidth = getMinQueueWidth(queue, cards, unit);
  // A frozen worker's lane fills up. If that leaves no room for the word, a tag would cover the name, so the badge has to do.
  const noteWidth = painter.measureTightly(notes[0]?.labels.at(-1) ?? '') + NOTE_GAP * unit;
  if (painter.fault === 'paused' && queue.length > 0 && afterName.width < queueWidth + noteWidth)
    painter.hasRoomForTags = false;
  if (queue.length > 0 && afterName.width < queueWidth) return drawNameAndCount(props, track, painter);
  painter.handle({ ...track, width: afterName.x - track.x });
  painter.text({ x: inside.x, y: getCentre(inside).y }, shortName, { tone: 'soft' });
  const rest = drawNotes(notes.toSpliced(1, 0, ...getTrackNotes(props)), afterName, queueWidth, painter);
  drawQueue(queue, queueCount, drawLastCasualty(props, rest, cards, painter), cards, painter);
}

/** Draws a torn card unless the queue needs its place, and returns the rest of the line. */
function drawLastCasualty(
  { casualties, holdsCasualty, queue }: LaneWorkerProps,
  line: Box,
  { scale, minWidth }: CardSize,
  painter: Painter,
): Box {
  const cardUnit = scale * painter.unit;
  const slotWidth = (CARD.width + 2 * PADDING) * cardUnit;
  // A torn card can't be stretched to fit its number.
  if (casualties === undefined || holdsCasualty || minWidth > 0) return line;
  if ((1 + sumBy(queue, ({ width = 1 }) => width)) * slotWidth > line.width) return line;
  drawCasualty(casualties.lastJob, { x: line.x + slotWidth / 2, y: getCentre(line).y }, scale, painter);
  return trim(line, slotWidth);
}

function drawCasualty(job: JobAppearance, at: Point, scale: number, painter: Painter, isHeld = false): void {
  const cardUnit = scale * painter.unit;
  painter.cardBounds.push({
    jobId: job.id,
    box: centredBox(at, CARD.width * cardUnit, CARD.height * cardUnit),
    isHeld,
  });
  drawTornPhoto(job, at, painter, scale);
}

const getBorderPx = ({ height }: Box, unit: number): number => clamp(height / 10, BORDER.min * unit, BORDER.max * unit);

function drawBody({ job, work, tone, isStarting }: LaneWorkerProps, box: Box, painter: Painter): void {
  const { unit } = painter;
  const widthPx = getBorderPx(box, unit);
  const border = inflate(box, -widthPx / 2);
  const corner = Math.min(BORDER.corner * unit, box.height / 4);
  const { progress: colour } = painter.body(border, job ? 'busy' : 'idle', {
    corner: corner / unit,
    strokeWidth: widthPx,
    tone: isStarting ? tone : undefined,
    style: isStarting ? { strokeDasharray: '6 5' } : undefined,
  });
  // The gauge would be painted over a tag. Its place is reserved between jobs too, so that the tag doesn't jump.
  painter.reservedBoxes.push(box);
  painter.handle(box);
  if (work !== undefined) painter.gauge(border, corner, work, { widthPx, colour, shows: 'elapsed' });
}

/** The most important note, if it fits on the body. A worker without a lane has no other room for its status. */
function findState({ notes: [first], status, sharesQueue }: LaneWorkerProps, painter: Painter): LaneNote | undefined {
  const note = first !== undefined && first.tone !== 'active' ? first : sharesQueue ? status : undefined;
  return note && painter.findFitting(note.labels, LABELS.textWidth * painter.unit) !== undefined ? note : undefined;
}

/** Writes a worker's name on its body, with its state if there is room, and returns the place for its job. */
function drawBodyLabels(
  props: LaneWorkerProps,
  body: Box,
  nameAt: 'beside' | 'above',
  state: LaneNote | undefined,
  painter: Painter,
): Box {
  const { unit } = painter;
  const { x, y } = getCentre(body);
  const names = [props.name, props.shortName];
  const line = 1.25 * painter.fontSize();
  if (nameAt === 'above') {
    const top = line + PADDING * unit;
    const name = painter.findFitting(names, body.width - 2 * PADDING * unit) ?? props.shortName;
    painter.text({ x, y: body.y + top - 0.45 * line }, name, { isStrong: true, anchor: 'middle' });
    return { ...body, y: body.y + top - PADDING * unit, height: body.height - top + PADDING * unit };
  }
  const slot = trim(body, 2 * unit, LABELS.width * unit);
  const left = slot.x + slot.width;
  const widthPx = LABELS.textWidth * unit;
  const activity = keepsBody(painter.fault) ? [props.job ? 'working' : 'idle'] : [];
  const words = painter.findFitting(state?.labels ?? activity, widthPx) ?? '';
  painter.text({ x: left, y: words ? y - 0.55 * line : y }, names, { px: 16 * unit, isStrong: true, widthPx });
  painter.text({ x: left, y: y + 0.55 * line }, words, { tone: state?.tone, isStrong: state !== undefined });
  return slot;
}

function drawHeldJob(
  { job, casualties, holdsCasualty }: LaneWorkerProps,
  slot: Box,
  cards: CardSize,
  hasSlot: boolean,
  painter: Painter,
): void {
  const { unit } = painter;
  const borderPx = getBorderPx(slot, unit);
  // A wide card that does not fit is narrowed rather than scaled down, so that its number still fits.
  const maxScale = (slot.width - 3 * borderPx) / (CARD.width * unit);
  const scale = Math.min(cards.scale, maxScale, (slot.height - 2 * borderPx) / (CARD.height * unit));
  const centre = getCentre(slot);
  if (holdsCasualty && casualties !== undefined) drawCasualty(casualties.lastJob, centre, scale, painter, true);
  else if (job === undefined && hasSlot && keepsBody(painter.fault)) drawJobSlot(job, centre, scale, painter);
  else if (job === undefined) {
    const side = Math.min(slot.width, slot.height) - 4 * borderPx;
    painter.signSlot = centredBox(centre, side, side);
  }
  if (job === undefined) return;
  painter.card(limitWidth(job, { ...cards, maxWidth: Math.min(cards.maxWidth, maxScale / scale) }), centre, {
    scale,
    isHeld: true,
  });
  explainCard(job, painter);
}

/** The contents of a lane that is too short for cards: in one line if they fit, or else in two. */
function drawNameAndCount(
  { shortName: name, queue, queueCount: count = queue.length }: LaneWorkerProps,
  lane: Box,
  painter: Painter,
): void {
  const { x, y } = getCentre(lane);
  const text = `+${count}`;
  const [nameWidth, countWidth] = [painter.measureTightly(name), painter.measureTightly(text)];
  const gap = (lane.width - nameWidth - countWidth) / 3;
  const rise = 0.48 * painter.fontSize();
  const isStacked = gap < 2 * painter.unit && lane.height >= 4 * rise;
  const nameAt = isStacked ? { x, y: y - rise } : { x: x - (countWidth + Math.max(0, gap)) / 2, y };
  const countAt = isStacked ? { x, y: y + rise } : { x: x + (nameWidth + Math.max(0, gap)) / 2, y };
  painter.text(nameAt, name, { tone: 'soft', anchor: 'middle' });
  painter.dataArea(centredBox(countAt, countWidth, painter.fontSize()), queue.at(-1)?.id);
  painter.handle(centredBox(nameAt, nameWidth, painter.fontSize()));
  painter.text(countAt, text, { tone: 'soft', anchor: 'middle', isStrong: true });
}

/** One dot above the other. Many overlap. */
function drawConnections(count: number, track: Box, painter: Painter): void {
  const side = CONNECTION_DOT * painter.unit;
  const step = Math.min(side + painter.unit, track.height / count);
  const top = getCentre(track).y - ((count - 1) * step) / 2;
  const style = { fill: 'var(--state-active)', stroke: 'var(--surface)', strokeWidth: painter.unit };
  for (let i = 0; i < count; i++)
    painter.box(centredBox({ x: track.x, y: top + i * step }, side, side), style, CONNECTION_DOT / 2);
}

const SHIELD = { d: 'M0 -7L6 -5V0Q6 5 0 7.5Q-6 5 -6 0V-5Z', colour: 'var(--state-active)', scale: 1.5 } as const;

function drawShield({ x, y }: Point, painter: Painter): void {
  const { d, colour, scale } = SHIELD;
  const transform = `translate(${round1(x)} ${round1(y)}) scale(${round1(scale * painter.unit)})`;
  painter.group('shield', { transform }, () => painter.path(d, { fill: colour }));
  painter.explain({ label: 'protected from scale-in', symbol: { kind: 'path', d, colour }, rank: 3 });
}

const GATE_LABELS = { shut: 'gets no new jobs', ajar: 'gets one trial job' } as const;
