import { formatCount } from '#common/format/format.ts';
import type { Painter } from '#engine/scene/painter.ts';
import { type Box, centredBox, getCentre, inflate } from '#engine/scene/parts/box.ts';
import { drawGateBar, type GateState } from '#engine/scene/shapes/gateBar.ts';
import { trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import { CACHE, DATABASE, PAYMENTS, QUEUE } from '../../model/protocol/messages.ts';
import { IMPORT_SIZE } from '../../model/userActions.ts';
import { type Crowd, countCrowd, drawCrowdIn, drawSquares, fitGrid, lineUp } from './amounts.ts';
import { type CardProps, drawCard, LINE_HEIGHT } from './card.ts';
import { defineShape, writeLine } from './text.ts';

/* The parts that the app servers call. */

const EMPTY_COLOUR = 'var(--state-waiting-fill)';

function drawLine(crowd: Crowd, fullCount: number, box: Box, painter: Painter): void {
  drawCrowdIn(lineUp(box, countCrowd(crowd), fullCount, painter), crowd, painter);
}

export type PaymentsProps = CardProps & {
  readonly calls: Crowd;
  /** Set while a server's circuit breaker isn't closed. */
  readonly gate: GateState | undefined;
};

const GATE_LABELS = { shut: 'breaker open', ajar: 'breaker half-open' } as const;
/** In layout units. */
const GATE = { distance: 8, heightShare: 0.7 } as const;

export const paymentsShape = defineShape<PaymentsProps>((props, { box }, painter) => {
  const contents = drawCard(PAYMENTS, ['payment provider', 'payments'], props, box, painter);
  if (contents) drawLine(props.calls, 0, contents.box, painter);
  if (props.gate === undefined) return;
  const at = { x: box.x - GATE.distance * painter.unit, y: getCentre(box).y };
  drawGateBar(centredBox(at, 0, GATE.heightShare * box.height), props.gate, GATE_LABELS[props.gate], painter);
});

export type CacheProps = CardProps & { readonly cached: number; readonly keys: number };

const MAX_KEY_CELLS = 48;

export const cacheShape = defineShape<CacheProps>((props, { box }, painter) => {
  const contents = drawCard(CACHE, ['cache'], props, box, painter);
  if (contents === undefined) return;
  const count = Math.min(props.keys, MAX_KEY_CELLS);
  const { cells } = fitGrid(contents.box, count, 2 * painter.unit, painter.fontSize(), 1);
  const filled = Math.round((count * props.cached) / props.keys);
  drawSquares(cells.slice(0, filled), 'var(--people)', painter);
  drawSquares(cells.slice(filled), EMPTY_COLOUR, painter);
});

export type DatabaseProps = CardProps & { readonly cores: number; readonly running: Crowd; readonly waiting: Crowd };

/** In em. */
const CORE_SIDE = 1.5;

export const databaseShape = defineShape<DatabaseProps>((props, { box }, painter) => {
  const contents = drawCard(DATABASE, ['database'], props, box, painter);
  if (contents === undefined) return;
  const { box: area, isBeside } = contents;
  const em = painter.fontSize();
  if (!isBeside) {
    const coresX = drawCores(props, trimBox(area, 0.6 * area.width), painter);
    return drawLine(props.waiting, 0, { ...area, width: coresX - area.x - em / 3 }, painter);
  }
  const style = { tone: 'soft' } as const;
  const top = { ...area, height: CORE_SIDE * em };
  const labelWidth = writeLine([`${countCrowd(props.running)} running`], top, style, painter);
  drawCores(props, trimBox(top, labelWidth + em / 3), painter);
  const { jobs } = props.waiting;
  const lines = [
    [`${formatCount(countCrowd(props.waiting))} waiting`],
    ...(jobs > 0 ? [[`${jobs} of them for jobs`, `${jobs} for jobs`]] : []),
  ];
  let rest = trimTop(area, top.height);
  for (const texts of lines) {
    if (rest.height < em) return;
    writeLine(texts, { ...rest, height: LINE_HEIGHT * em }, style, painter);
    rest = trimTop(rest, LINE_HEIGHT * em);
  }
  if (rest.height >= em / 2) drawLine(props.waiting, 0, rest, painter);
});

/** Returns where the cores begin. */
function drawCores({ cores, running }: DatabaseProps, box: Box, painter: Painter): number {
  const busy = countCrowd(running);
  const { cells, side } = fitGrid(box, Math.max(cores, busy), 2 * painter.unit, CORE_SIDE * painter.fontSize(), 1);
  drawSquares(cells.slice(0, busy), 'var(--body)', painter);
  drawSquares(cells.slice(busy), EMPTY_COLOUR, painter);
  const queries = cells.slice(0, busy).map((cell) => inflate(cell, -0.18 * side));
  drawCrowdIn(queries, running, painter, 'var(--on-body)');
  return cells[0]!.x;
}

export type QueueProps = CardProps & { readonly jobs: number };

export const queueShape = defineShape<QueueProps>((props, { box }, painter) => {
  const contents = drawCard(QUEUE, ['job queue', 'queue'], props, box, painter);
  if (contents) drawLine({ live: 0, abandoned: 0, jobs: props.jobs }, IMPORT_SIZE, contents.box, painter);
});
