import { type Deal, getPoints, isSolved, MAX_POINTS } from '#runs/on-call/shift.ts';

const MIN_FAIR_POINTS = 60;

export const SQUARES = { good: '🟩', fair: '🟨', poor: '🟥' };

/** The colour of an incident's square. Undefined until it's solved. */
export function findGrade(deal: Deal, tries: readonly string[] | undefined): keyof typeof SQUARES | undefined {
  if (!isSolved(deal, tries)) return undefined;
  const points = getPoints(deal, tries!);
  if (points === MAX_POINTS) return 'good';
  return points >= MIN_FAIR_POINTS ? 'fair' : 'poor';
}
