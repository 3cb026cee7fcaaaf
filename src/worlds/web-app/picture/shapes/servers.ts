import { round1 } from '#common/utils/math.ts';
import { keepsBody } from '#engine/scene/bodies.ts';
import { OPAQUE } from '#engine/scene/masks.ts';
import type { Painter } from '#engine/scene/painter.ts';
import { type Box, centredBox, getCentre, inflate, union } from '#engine/scene/parts/box.ts';
import type { Tone } from '#engine/scene/scene.ts';
import { drawGateBar } from '#engine/scene/shapes/gateBar.ts';
import { trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import { MAX_QUEUED } from '../../model/parameters.ts';
import { type Crowd, countCrowd, drawCrowdIn, lineUp } from './amounts.ts';
import { CORNER, getInside, LINE_HEIGHT } from './card.ts';
import { defineShape, writeLine, writeName } from './text.ts';
import { drawThreads, type Threads } from './threads.ts';

/* The processes that have threads. */

export type PoolProps = {
  readonly names: readonly string[];
  readonly threads: Threads;
  /** What its threads do, from longest to shortest. */
  readonly captions: readonly string[];
  readonly tone: Tone | undefined;
};

/** In em. */
const MIN_HEIGHT = { stacked: 2.7, captioned: 5.2 } as const;
const FAULT_SIGN = { width: 2.6, height: 2.4 } as const;
/** The most that the name takes of a pool that is one line high. */
const NAME_SHARE = 0.5;

function drawPool({ names, threads, captions, tone }: PoolProps, body: Box, painter: Painter): void {
  const em = painter.fontSize();
  const line = { ...getInside(body, painter), height: LINE_HEIGHT * em };
  const corner = Math.min(CORNER, body.height / 3 / painter.unit);
  painter.body(body, threads.total === 0 ? 'idle' : 'busy', { corner });
  painter.hasRoomForTags = false;
  let rest = getInside(body, painter);
  if (body.height < MIN_HEIGHT.stacked * em || body.width > 6 * body.height) {
    const nameWidth = writeName(names, { ...rest, width: NAME_SHARE * rest.width + em / 2 }, {}, painter);
    rest = trimBox(rest, nameWidth + em / 2);
  } else {
    const hasCaption = body.height >= MIN_HEIGHT.captioned * em;
    const nameWidth = writeName(names, line, hasCaption ? { em: 1.1, anchor: 'middle' } : {}, painter);
    const captionLine = hasCaption
      ? { ...line, y: rest.y + rest.height - line.height }
      : trimBox(line, nameWidth + em / 2);
    const style = { tone, isStrong: tone !== undefined, anchor: hasCaption ? 'middle' : 'end' } as const;
    writeLine(captions, captionLine, style, painter);
    rest = trimTop(rest, line.height + em / 6);
    if (hasCaption) rest = { ...rest, height: rest.height - line.height - em / 6 };
  }
  if (!keepsBody(painter.fault)) {
    const isEmpty = painter.fault === 'crashed';
    const slot = isEmpty ? rest : trimBox(rest, Math.max(0, rest.width - FAULT_SIGN.width * em));
    painter.signSlot = centredBox(getCentre(slot), slot.width, Math.min(slot.height, FAULT_SIGN.height * em));
    rest = trimBox(rest, 0, slot.width);
  }
  if (rest.width < em) return;
  if (threads.total === 0) writeLine(captions, rest, { anchor: 'end' }, painter);
  else drawThreads(threads, rest, painter);
}

export const workersShape = defineShape<PoolProps>((props, { body }, painter) => drawPool(props, body, painter));

export type ServerProps = PoolProps & { readonly queue: Crowd; readonly isOutOfRotation: boolean };

/** From this length on, a queue is trouble. */
const LONG_QUEUE = 6;
/** In em. */
const MAX_LANE_HEIGHT = 3.6;
const MIN_LABELLED_LANE_HEIGHT = 3.2;

/** An app server. The rest of its box, before its body, is the lane of its queue. */
export const serverShape = defineShape<ServerProps>((props, { box, body }, painter) => {
  const em = painter.fontSize();
  const lane = { ...box, width: body.x - box.x - 3 * painter.unit };
  drawPool(props, body, painter);
  if (countCrowd(props.queue) > 0) drawQueue(props.queue, lane, painter);
  if (!props.isOutOfRotation) return;
  const entrance = centredBox({ x: lane.x, y: getCentre(lane).y }, 0, Math.min(0.6 * lane.height, 2.4 * em));
  drawGateBar(entrance, 'shut', 'out of rotation', painter);
});

/** The queue lies on the link, and fills its lane at the limit. */
function drawQueue(queue: Crowd, lane: Box, painter: Painter): void {
  const { unit } = painter;
  const em = painter.fontSize();
  const count = countCrowd(queue);
  const isLong = count >= LONG_QUEUE;
  const style = { tone: isLong ? 'failed' : 'soft', isStrong: isLong, anchor: 'end' } as const;
  const plate = { ...OPAQUE, fill: isLong ? 'var(--state-failed-soft)' : 'var(--container)' };
  if (lane.height < MIN_LABELLED_LANE_HEIGHT * em) {
    // There's room for only one line, so the count stands in a bar.
    const minWidth = painter.measureText(String(count), 0, true) + 6 * unit;
    const width = minWidth + (Math.max(0, lane.width - minWidth) * count) / MAX_QUEUED;
    const height = Math.min(lane.height, 1.4 * em);
    const bar = centredBox({ x: lane.x + lane.width - width / 2, y: getCentre(lane).y }, width, height);
    const stroke = isLong ? 'var(--state-failed)' : 'var(--container-edge)';
    painter.box(bar, { ...plate, stroke, strokeWidth: round1(unit) }, 4);
    writeLine([String(count)], trimBox(bar, 0, 3 * unit), style, painter);
    painter.dataArea(bar);
    return;
  }
  const labelHeight = LINE_HEIGHT * em;
  const height = Math.min(MAX_LANE_HEIGHT * em, lane.height - 2 * labelHeight);
  const track = centredBox(getCentre(lane), lane.width - 4 * unit, height);
  const cells = lineUp(track, count, MAX_QUEUED, painter);
  const { x, width } = union(cells[0]!, cells.at(-1)!);
  const filled = inflate({ x, width, y: cells[0]!.y, height: 2 * (getCentre(track).y - cells[0]!.y) }, 2 * unit);
  painter.box(filled, plate, 5);
  drawCrowdIn(cells, queue, undefined, painter);
  painter.dataArea(filled);
  const label = { ...lane, y: Math.max(lane.y, cells[0]!.y - 2 * unit - labelHeight), height: labelHeight };
  writeLine([`${count} waiting`, `${count} wait`, String(count)], label, style, painter);
}
