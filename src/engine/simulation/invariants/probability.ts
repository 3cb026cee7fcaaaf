import { log } from '../kernel/mathematics.ts';

/** Anything less likely than this is treated as impossible. */
const NEGLIGIBLE_PROBABILITY = 1e-6;

/** The longest plausible streak of an event with this probability (between 0 and 1). */
export function maxPlausibleStreak(probability: number): number {
  return Math.ceil(log(1 / NEGLIGIBLE_PROBABILITY) / log(1 / probability));
}
