import type { Point } from './box.ts';

/**
 * Sine of an angle in turns, by Taylor series. `Math.sin` differs between engines in the last bits, and a scene must be
 * identical everywhere. Accurate to 1e-9.
 */
function sineOfTurns(turns: number): number {
  const fraction = turns - Math.floor(turns);
  // Reduce to [-1/4, 1/4] of a turn, where the series converges quickly.
  const reduced = fraction > 0.75 ? fraction - 1 : fraction > 0.25 ? 0.5 - fraction : fraction;
  const x = 2 * Math.PI * reduced;
  const square = x * x;
  let term = x;
  let sum = x;
  for (let k = 1; k <= 8; k++) {
    term = (-term * square) / (2 * k * (2 * k + 1));
    sum += term;
  }
  return sum;
}

/** The unit vector at an angle in turns, clockwise from straight up. */
export function directionAt(turns: number): Point {
  return { x: sineOfTurns(turns), y: -sineOfTurns(turns + 0.25) };
}
