import { greatest } from 'd3-array';
import { type Deal, getScore, hasWrongMove, isHardShift, type Tries } from './shift.ts';
import { formatShift } from './shiftLink.ts';

/** This score opens the hard shifts. */
export const MIN_SCORE_FOR_HARD = 400;

type Play = { readonly deals: readonly Deal[]; readonly tries: Tries };

export type Records = {
  readonly best: { readonly normal: Play | undefined; readonly hard: Play | undefined };
  /** The incidents that were solved without a wrong move. */
  readonly firstTryCount: number;
  readonly isHardOffered: boolean;
};

const score = ({ deals, tries }: Play): number => getScore(deals, tries);

/** Each shift's first play. The others are replays. */
export function listFirstPlays<Finished extends Pick<Play, 'deals'>>(plays: readonly Finished[]): readonly Finished[] {
  const shifts = plays.map(({ deals }) => formatShift(deals));
  return plays.filter((_, index) => shifts.indexOf(shifts[index]!) === index);
}

/** What a player's finished plays, oldest first, add up to. A replay sets no record. */
export function getRecords(plays: readonly Play[]): Records {
  const firstPlays = listFirstPlays(plays);
  const findBest = (isHard: boolean) =>
    greatest(
      firstPlays.filter(({ deals }) => isHardShift(deals) === isHard),
      score,
    );
  const flawless = firstPlays.flatMap(({ deals, tries }) =>
    deals.filter((deal, index) => !hasWrongMove(deal, tries[index]!)),
  );
  return {
    best: { normal: findBest(false), hard: findBest(true) },
    firstTryCount: new Set(flawless.map(({ incidentId }) => incidentId)).size,
    isHardOffered: plays.some((play) => isHardShift(play.deals) || score(play) >= MIN_SCORE_FOR_HARD),
  };
}
