import type { Submission } from '#runs/live-protocol/messages.ts';
import {
  areValidTries,
  type Deal,
  getListing,
  getScore,
  isShiftSolved,
  isSolved,
  listOptions,
} from '#runs/on-call/shift.ts';
import { formatShift } from '#runs/on-call/shiftLink.ts';

export type ShiftResults = ReturnType<typeof getShiftResults>;

/** A room's scores, the best first, and its first tries. It ignores tries that no player could have made. */
export function getShiftResults(deals: readonly Deal[], submissions: readonly Submission[]) {
  const plays = submissions
    .map(({ shifts }) => shifts?.[formatShift(deals)] ?? [])
    .filter((tries) => tries.length <= deals.length && tries.every((ids, index) => areValidTries(deals[index]!, ids)));
  const incidents = deals.map((deal, index) => {
    const firstTries = plays.flatMap((tries) => tries[index]?.[0] ?? []);
    const getShare = (matches: (id: string) => boolean) => firstTries.filter(matches).length / (firstTries.length || 1);
    return {
      title: getListing(deal).title,
      playerCount: firstTries.length,
      rightShare: firstTries.length > 0 ? getShare((id) => isSolved(deal, [id])) : 1,
      options: listOptions(deal).map((option) => ({
        ...option,
        percent: Math.round(100 * getShare((id) => id === option.id)),
      })),
    };
  });
  const lowestShare = Math.min(...incidents.map(({ rightShare }) => rightShare));
  const lowestCount = incidents.filter(({ rightShare }) => rightShare === lowestShare).length;
  const playedCount = incidents.filter(({ playerCount }) => playerCount > 0).length;
  return {
    scores: plays
      .filter((tries) => isShiftSolved(deals, tries))
      .map((tries) => getScore(deals, tries))
      .sort((a, b) => b - a),
    incidents: incidents.map(({ rightShare, ...incident }) => ({
      ...incident,
      isHardest: rightShare === lowestShare && lowestShare < 1 && lowestCount === 1,
      // If all are tied, none stands out.
      isTiedForHardest: rightShare === lowestShare && lowestCount > 1 && lowestCount < playedCount,
    })),
  };
}
