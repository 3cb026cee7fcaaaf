import { clamp } from '#common/utils/math.ts';
import { type BodyLook, keepsBody } from '#engine/scene/bodies.ts';
import { getStrokeColour, getTextColour, type Painter } from '#engine/scene/painter.ts';
import { type Box, centredBox, getCentre, inflate } from '#engine/scene/parts/box.ts';
import type { Tone } from '#engine/scene/scene.ts';
import { declareNamedData } from '#engine/scene/shapes/nameHandle.ts';
import { trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import type { Dependency } from '../../model/protocol/messages.ts';
import type { AlertLevel } from '../alerts.ts';
import { drawSquares } from './amounts.ts';
import { drawSigns, getTileInk, HUES, TILE_COLOUR } from './signs.ts';
import { fitLine, writeLine, writeName } from './text.ts';

/* The frame of a part. A healthy one is neutral, and a culprit is solid, with one large label. */

/** `texts` and `notes` are alternatives, from longest to shortest. */
export type Headline = {
  readonly level: AlertLevel;
  readonly tone: Tone;
  readonly texts: readonly string[];
  readonly notes?: readonly string[] | undefined;
};

export type CardProps = {
  readonly headline: Headline | undefined;
  /** The part's main figure, from longest to shortest. */
  readonly figures: readonly string[];
  /** Replaces the figure in a narrow card, which has no room for labels on its contents. */
  readonly details?: readonly string[];
};

/** Where a card has room for its contents. */
export type Contents = { readonly box: Box; readonly isBeside: boolean };

/** In layout units. */
export const CORNER = 10;
const PANEL_PADDING = 4;
/** In em. */
export const LINE_HEIGHT = 1.2;
const HEADLINE_EM = { culprit: 2.4, strained: 1.5, past: 1.5 } as const;
const NAME_EM = { wide: 1.3, culprit: 1.4 } as const;
/** The most that a name takes of the height that it shares with a headline. */
const NAME_SHARE = 0.38;
const WIDE_NOTE_EM = 1.1;
const PLATE_TEXT_SHARE = 0.9;
const MIN_WIDE_WIDTH = 21;
const MIN_CONTENTS_HEIGHT = 0.7;
const SIGN = { small: 1.1, tile: 2.4, share: 0.66 } as const;
const FAULT_SIGN = { width: 3.5, height: 2.6 } as const;
/** Of a wide card. */
const CONTENTS_SHARE = 0.34;

export function drawFrame(box: Box, headline: Headline | undefined, painter: Painter): BodyLook {
  const { unit } = painter;
  const level = headline?.level;
  // The headline names a fault that changes the body.
  painter.hasRoomForTags = keepsBody(painter.fault);
  return painter.body(box, level === 'culprit' ? 'overloaded' : 'container', {
    corner: CORNER,
    strokeWidth: (level === 'past' ? 3.5 : 1.5) * unit,
    tone: level === 'strained' ? 'suspect' : undefined,
    style: level === 'past' ? { stroke: 'var(--state-suspect)' } : undefined,
  });
}

/** The box without its padding, which is less in a low one. */
export function getInside(box: Box, painter: Painter): Box {
  const em = painter.fontSize();
  const paddingY = clamp((box.height - 3 * em) / 8, 0.15 * em, 0.5 * em);
  return { ...trimBox(box, 0.6 * em, 0.6 * em), y: box.y + paddingY, height: box.height - 2 * paddingY };
}

/** A crashed or frozen body is pale, so its headline gets a solid plate. */
export function writeHeadline(
  { texts, tone }: Headline,
  line: Box,
  { isFaulty }: BodyLook,
  anchor: 'start' | 'middle',
  painter: Painter,
): void {
  const fontPx = painter.fontSize();
  const em = line.height / LINE_HEIGHT / fontPx;
  if (!isFaulty) return void writeLine(texts, line, { em, tone, anchor, isStrong: true }, painter);
  const padding = 0.25 * fontPx;
  const fitting = fitLine(texts, line.width - 2 * padding, Math.max(1, PLATE_TEXT_SHARE * em), painter);
  if (fitting === undefined) return void painter.text(getCentre(line), texts.at(-1)!, { tone, anchor: 'middle' });
  painter.box(inflate(line, -painter.unit), { fill: getTextColour(tone) }, 5);
  const style = { em: fitting.em, ink: 'var(--surface)', anchor: 'middle', isStrong: true } as const;
  writeLine([fitting.text], line, style, painter);
}

export const getHeadlineHeight = ({ level }: Headline, roomPx: number, painter: Painter): number =>
  Math.min(roomPx, HEADLINE_EM[level] * LINE_HEIGHT * painter.fontSize());

/** A wide card has its sign on a tile, like a thread that waits for it. Returns the box beside the sign. */
function drawPartSign(part: Dependency, box: Box, isWide: boolean, { ink }: BodyLook, painter: Painter): Box {
  const em = painter.fontSize();
  const side = isWide ? Math.min(box.height, SIGN.tile * em) : SIGN.small * em;
  const tile = centredBox({ x: box.x + side / 2, y: getCentre(box).y }, side, side);
  if (isWide && ink === undefined) drawSquares([tile], TILE_COLOUR, painter);
  const colour = ink ?? (isWide ? getTileInk(part) : getStrokeColour(HUES[part]));
  drawSigns(part, [getCentre(tile)], isWide ? SIGN.share * side : side, colour, painter);
  return trimBox(box, side + (isWide ? 0.6 : 0.35) * em);
}

/**
 * Draws a part's frame, sign, name and words. Its contents stand beside the words in a wide card, and else below them.
 * A fault's sign takes their place.
 */
export function drawCard(
  part: Dependency,
  names: readonly string[],
  { headline, figures, details }: CardProps,
  box: Box,
  painter: Painter,
): Contents | undefined {
  const em = painter.fontSize();
  const lineHeight = LINE_HEIGHT * em;
  const look = drawFrame(box, headline, painter);
  const inside = getInside(box, painter);
  const isWide = box.width >= MIN_WIDE_WIDTH * em;
  const hasFaultSign = !keepsBody(painter.fault);
  const signWidth = hasFaultSign ? FAULT_SIGN.width * em * (isWide ? 1.4 : 1) : 0;
  const besideWidth = isWide ? signWidth || CONTENTS_SHARE * inside.width : 0;
  const beside = trimBox(inside, inside.width - besideWidth);
  const words = isWide ? drawPartSign(part, trimBox(inside, 0, besideWidth + em / 2), isWide, look, painter) : inside;

  const isCulprit = headline?.level === 'culprit';
  // A culprit's name and headline get all the room, unless it has a note of its own.
  const ownFigures = isCulprit && (isWide || hasFaultSign) ? undefined : isWide ? figures : details;
  const notes = headline?.notes ?? ownFigures;
  const hasNote =
    notes !== undefined && notes.length > 0 && words.height >= (headline ? (headline.notes ? 3 : 3.4) : 2) * lineHeight;
  const noteHeight = hasNote ? lineHeight : 0;
  const maxNameEm = isCulprit ? NAME_EM.culprit : isWide ? NAME_EM.wide : 1;
  const nameHeight = clamp(
    (headline ? NAME_SHARE : 1) * (words.height - noteHeight),
    lineHeight,
    maxNameEm * lineHeight,
  );
  const headlineHeight = headline ? getHeadlineHeight(headline, words.height - nameHeight - noteHeight, painter) : 0;
  const top = isWide || hasFaultSign ? (words.height - nameHeight - headlineHeight - noteHeight) / 2 : 0;

  const nameLine = { ...words, y: words.y + top, height: nameHeight };
  const nameBox = isWide ? nameLine : drawPartSign(part, nameLine, isWide, look, painter);
  const nameWidth = writeName(names, nameBox, { em: nameHeight / lineHeight }, painter);
  declareNamedData(box, nameBox.x + nameWidth, painter);
  const showsFigure = hasNote && headline?.notes === undefined;
  if (!showsFigure && !isWide && !hasFaultSign)
    writeLine(figures, trimBox(nameBox, nameWidth + em / 3), { anchor: 'end', tone: 'soft' }, painter);
  const headlineLine = { ...words, y: nameLine.y + nameHeight, height: headlineHeight };
  // In a narrow card, a fault's sign stands beside the headline.
  if (headline) writeHeadline(headline, trimBox(headlineLine, 0, isWide ? 0 : signWidth), look, 'start', painter);
  const noteLine = { ...words, y: headlineLine.y + headlineHeight, height: noteHeight };
  const noteStyle = showsFigure ? ({ tone: 'soft' } as const) : { isStrong: true };
  if (hasNote) writeLine(notes, noteLine, { ...noteStyle, em: isWide ? WIDE_NOTE_EM : 1 }, painter);

  if (hasFaultSign) {
    reserveFaultSign(isWide ? beside : trimBox(headlineLine, words.width - signWidth), painter);
    return undefined;
  }
  const room = isWide ? beside : trimTop(words, noteLine.y + noteHeight + em / 6 - words.y);
  const contents = isCulprit ? inflate(room, -PANEL_PADDING * painter.unit) : room;
  if (contents.height < MIN_CONTENTS_HEIGHT * em) return undefined;
  // The contents keep their colours, so a solid card has a panel for them.
  if (isCulprit) painter.box(room, { fill: 'var(--surface)' }, CORNER / 2);
  return { box: contents, isBeside: isWide };
}

/** The sign of a slow part is a factor, which gets its unit if there's room. */
function reserveFaultSign(box: Box, painter: Painter): void {
  const em = painter.fontSize();
  const unitHeight = painter.fault === 'slow' && box.height >= 2.2 * em ? em : 0;
  const height = Math.min(box.height - unitHeight, FAULT_SIGN.height * em);
  const both = centredBox(getCentre(box), box.width, height + unitHeight);
  painter.signSlot = { ...both, height };
  if (unitHeight > 0) writeLine(['slower'], trimTop(both, height), { anchor: 'middle', isStrong: true }, painter);
}
