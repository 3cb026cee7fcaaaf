import { TRUE_RATE_PPM } from '../simulation/kernel/clock.ts';
import type { Clock, ProcessView } from '../simulation/kernel/types.ts';
import { type Painter, round1 } from './painter.ts';
import { type Box, getCentre, type Point } from './parts/box.ts';
import { directionAt } from './parts/turns.ts';

/** Fault badges, which look the same on every shape. */
export type FaultBadges = {
  readonly isPaused: boolean;
  readonly isSlow: boolean;
  /** The rotation of the clock badge's hands, in turns. Undefined if the clock is correct. */
  readonly clockRotation: number | undefined;
};

export function getFaultBadges({ status, slowFactor, clock }: ProcessView): FaultBadges {
  return {
    isPaused: status === 'paused',
    isSlow: slowFactor !== 1 && status !== 'crashed',
    clockRotation: status === 'crashed' ? undefined : getClockRotation(clock),
  };
}

/** The clock offset that equals one full turn. */
const FULL_TURN_MICROS = 1_000_000;
/** The rotation for a clock that differs only in rate. */
const RATE_TURN = 0.12;

function getClockRotation({ readingMicros, anchorMicros, ratePpm }: Clock): number | undefined {
  const offset = readingMicros - anchorMicros;
  if (offset === 0 && ratePpm === TRUE_RATE_PPM) return undefined;
  const turn = offset / FULL_TURN_MICROS;
  return turn - Math.floor(turn) || (ratePpm > TRUE_RATE_PPM ? RATE_TURN : -RATE_TURN);
}

const RADIUS = 10;

/** Draws the badges in a row from the shape's top left corner. */
export function drawFaultBadges(
  { isPaused, isSlow, clockRotation }: FaultBadges,
  body: Box,
  isRound: boolean,
  painter: Painter,
): void {
  const { unit } = painter;
  const { x, y } = getCentre(body);
  const edge = directionAt(-0.125);
  const half = body.width / 2;
  let at = isRound ? { x: x + edge.x * half, y: y + edge.y * half } : { x: body.x + 4 * unit, y: body.y + 2 * unit };
  const drawBadge = (colour: string, d: string): void => {
    painter.circle(at, RADIUS * unit, { fill: 'var(--surface)', stroke: colour, strokeWidth: round1(2 * unit) });
    painter.path(d, { fill: 'none', stroke: colour, strokeWidth: round1(2.4 * unit), strokeLinecap: 'round' });
    at = { x: at.x + 2.2 * RADIUS * unit, y: at.y };
  };
  if (isPaused) drawBadge('var(--state-suspect)', pauseIcon(at, unit));
  if (isSlow) drawBadge('var(--state-delayed)', hourglassIcon(at, unit));
  if (clockRotation !== undefined) drawBadge('var(--state-duplicate)', clockIcon(at, clockRotation, unit));
}

const pauseIcon = ({ x, y }: Point, unit: number): string =>
  `M${round1(x - 3 * unit)} ${round1(y - 4 * unit)}v${round1(8 * unit)}M${round1(x + 3 * unit)} ${round1(y - 4 * unit)}v${round1(8 * unit)}`;

const hourglassIcon = ({ x, y }: Point, unit: number): string =>
  `M${round1(x - 4 * unit)} ${round1(y - 5 * unit)}h${round1(8 * unit)}l${round1(-8 * unit)} ${round1(10 * unit)}h${round1(8 * unit)}Z`;

/** A clock's two hands, both rotated by `turn`. */
function clockIcon({ x, y }: Point, turn: number, unit: number): string {
  const [long, short] = [directionAt(turn), directionAt(turn + 0.3)];
  const to = (direction: Point, length: number): string =>
    `${round1(x + direction.x * length * unit)} ${round1(y + direction.y * length * unit)}`;
  return `M${to(long, 7)}L${round1(x)} ${round1(y)}L${to(short, 5)}`;
}
