import { clamp, round1 } from '#common/utils/math.ts';
import { keepsBody } from '#engine/scene/bodies.ts';
import { ABBREVIATION_RANK } from '#engine/scene/legend.ts';
import { OPAQUE } from '#engine/scene/masks.ts';
import { MIN_HANDLE_PX, type Painter } from '#engine/scene/painter.ts';
import { type Box, centredBox, getCentre, inflate, union } from '#engine/scene/parts/box.ts';
import type { Tone } from '#engine/scene/scene.ts';
import type { Shape } from '#engine/scene/sceneDescription.ts';
import { drawGateBar } from '#engine/scene/shapes/gateBar.ts';
import { trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import { MAX_QUEUED } from '../../model/parameters.ts';
import { type Crowd, countCrowd, drawCrowdIn, lineUp } from './amounts.ts';
import { CORNER, getInside, LINE_HEIGHT } from './card.ts';
import { defineShape, fitLine, type LineStyle, writeLine, writeName } from './text.ts';
import { drawThreads, type Threads } from './threads.ts';

/* The processes that have threads. */

export type PoolProps = {
  readonly names: readonly string[];
  readonly abbreviation?: string;
  readonly threads: Threads;
  /** What its threads do, from longest to shortest. */
  readonly captions: readonly string[];
  readonly tone: Tone | undefined;
};

/** In em. */
const MIN_HEIGHT = { stacked: 2.7, captioned: 5.2 } as const;
const FAULT_SIGN = { width: 2.6, height: 2.4 } as const;
/** The most that the name takes of a pool that is one line high. */
const NAME_SHARE = 0.55;
/** A pool that is this many times wider than high has one line. */
const STRIP_RATIO = 4;
const ABBREVIATION = { label: 'A: app server', rank: ABBREVIATION_RANK };

function drawPool(props: PoolProps, body: Box, painter: Painter): void {
  const { threads, captions, tone } = props;
  const em = painter.fontSize();
  const corner = Math.min(CORNER, body.height / 3 / painter.unit);
  painter.body(body, threads.total === 0 ? 'idle' : 'busy', { corner });
  const isStrip = body.width > STRIP_RATIO * body.height && body.width > 10 * em;
  let rest = isStrip ? getInside(body, painter) : trimBox(getInside(body, painter), -0.3 * em, -0.3 * em);
  const line = { ...rest, height: LINE_HEIGHT * em };
  const style = { tone, isStrong: tone !== undefined };
  let captionWidth = 0;
  if (isStrip || body.height < MIN_HEIGHT.stacked * em) {
    const nameBox = { ...rest, width: NAME_SHARE * rest.width + em / 2 };
    rest = trimBox(rest, writePoolName(props, nameBox, { em: isStrip ? body.height / em / 2 : 1 }, painter) + em / 2);
  } else if (body.height < MIN_HEIGHT.captioned * em) {
    const nameWidth = writePoolName(props, line, {}, painter);
    captionWidth = writeLine(captions, trimBox(line, nameWidth + em / 2), { ...style, anchor: 'end' }, painter);
    rest = trimTop(rest, line.height + em / 6);
  } else {
    writePoolName(props, line, { em: 1.1, anchor: 'middle' }, painter);
    const bottom = trimTop(rest, rest.height - line.height);
    captionWidth = writeLine(captions, bottom, { ...style, anchor: 'middle' }, painter);
    rest = centredBox(getCentre(rest), rest.width, rest.height - 2 * line.height - em / 3);
  }
  const hasFaultSign = !keepsBody(painter.fault);
  // A fault's name matters more than the threads and its sign.
  const needsCaption = captionWidth === 0 && (hasFaultSign || threads.total === 0);
  const height = Math.min(rest.height, FAULT_SIGN.height * em);
  const width = painter.fault === 'slow' ? FAULT_SIGN.width * em : Math.min(height, 0.3 * rest.width);
  if (hasFaultSign && (!needsCaption || fitLine(captions, rest.width - width, 1, painter))) {
    const slot = painter.fault === 'crashed' && !needsCaption ? rest : trimBox(rest, Math.max(0, rest.width - width));
    painter.signSlot = centredBox(getCentre(slot), slot.width, height);
    rest = trimBox(rest, 0, slot.width);
  }
  if (needsCaption) writeLine(captions, rest, { ...style, anchor: 'middle' }, painter);
  else if (rest.width >= em) drawThreads(threads, rest, painter);
}

function writePoolName({ names, abbreviation }: PoolProps, box: Box, style: LineStyle, painter: Painter): number {
  if (abbreviation === undefined || fitLine(names, box.width, 1, painter)) return writeName(names, box, style, painter);
  if (!painter.hasNames(names[0])) painter.explain(ABBREVIATION);
  return writeName([...names, abbreviation], box, style, painter);
}

export const workersShape = defineShape<PoolProps>((props, { body }, painter) => {
  drawPool(props, body, painter);
  // On a phone, the strip is lower than a finger, and has data on both sides.
  painter.handle(centredBox(getCentre(body), body.width, Math.max(body.height, MIN_HANDLE_PX)));
});

export type ServerProps = PoolProps & { readonly queue: Crowd; readonly isOutOfRotation: boolean };

/** From this length on, a queue is trouble. */
const LONG_QUEUE = 6;
const MAX_LANE_SHARE = 0.4;
/** In em. */
const MAX_LANE_HEIGHT = 3.6;
const MAX_COUNT_EM = 1.25;
const MIN_LABELLED_LANE_HEIGHT = 3.2;

/** An app server. The rest of its box, before its body, is the lane of its queue. */
const drawServer: Shape<ServerProps>['draw'] = (props, { box, body }, painter) => {
  const em = painter.fontSize();
  const lane = { ...box, width: body.x - box.x - 4 * painter.unit };
  drawPool(props, body, painter);
  if (countCrowd(props.queue) > 0) drawQueue(props.queue, lane, painter);
  if (!props.isOutOfRotation) return;
  const entrance = centredBox({ x: lane.x, y: getCentre(lane).y }, 0, Math.min(0.6 * lane.height, 2.4 * em));
  drawGateBar(entrance, 'shut', 'out of rotation', painter);
};

export const serverShape: Shape<ServerProps> = {
  ...defineShape(drawServer),
  getNoteBox: (box) => ({ ...box, width: MAX_LANE_SHARE * box.width }),
};

/** The queue lies on the link, and fills its lane at the limit. */
function drawQueue(queue: Crowd, lane: Box, painter: Painter): void {
  const { unit } = painter;
  const em = painter.fontSize();
  const count = countCrowd(queue);
  const isLong = count >= LONG_QUEUE;
  const style = { tone: isLong ? 'failed' : 'soft', isStrong: isLong, anchor: 'end' } as const;
  const plate = {
    ...OPAQUE,
    fill: isLong ? 'var(--state-failed-soft)' : 'var(--container)',
    stroke: isLong ? 'var(--state-failed)' : 'var(--container-edge)',
    strokeWidth: round1(unit),
  };
  if (lane.height < MIN_LABELLED_LANE_HEIGHT * em) {
    // There's room for only one line, so the count stands in a bar.
    const minWidth = painter.measureText(String(count), 0, true) + 6 * unit;
    const width = minWidth + (Math.max(0, lane.width - minWidth) * count) / MAX_QUEUED;
    const height = Math.min(lane.height, 1.4 * em);
    const bar = centredBox({ x: lane.x + lane.width - width / 2, y: getCentre(lane).y }, width, height);
    painter.box(bar, plate, 4);
    writeLine([String(count)], trimBox(bar, 0, 3 * unit), style, painter);
    painter.dataArea(bar);
    return;
  }
  const labelHeight = clamp(0.2 * lane.height, LINE_HEIGHT * em, MAX_COUNT_EM * LINE_HEIGHT * em);
  const height = Math.min(MAX_LANE_HEIGHT * em, lane.height - 2 * labelHeight);
  const track = centredBox(getCentre(lane), lane.width - 4 * unit, height);
  const cells = lineUp(track, count, MAX_QUEUED, painter);
  const { x, width } = union(cells[0]!, cells.at(-1)!);
  const filled = inflate({ x, width, y: cells[0]!.y, height: 2 * (getCentre(track).y - cells[0]!.y) }, 2 * unit);
  painter.box(filled, plate, 5);
  drawCrowdIn(cells, queue, painter);
  painter.dataArea(filled);
  const label = { ...lane, y: Math.max(lane.y, cells[0]!.y - 2 * unit - labelHeight), height: labelHeight };
  writeLine([`${count} waiting`, String(count)], label, { ...style, em: labelHeight / LINE_HEIGHT / em }, painter);
}
