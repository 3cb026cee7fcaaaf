import type { Submission } from '#runs/live-protocol/messages.ts';
import {
  areValidTries,
  type Deal,
  getListing,
  getScore,
  hasWrongMove,
  isShiftSolved,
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
    const played = plays.map((tries) => tries[index] ?? []).filter((ids) => ids.length > 0);
    const getShare = (matches: (ids: readonly string[]) => boolean) =>
      played.filter(matches).length / (played.length || 1);
    return {
      title: getListing(deal).title,
      playerCount: played.length,
      rightShare: played.length > 0 ? getShare((ids) => !hasWrongMove(deal, ids)) : 1,
      options: listOptions(deal).map((option) => ({
        ...option,
        percent: Math.round(100 * getShare(([first]) => first === option.id)),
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
    incidents: incidents.map((incident) => ({
      ...incident,
      isHardest: incident.rightShare === lowestShare && lowestShare < 1 && lowestCount === 1,
      // If all are tied, none stands out.
      isTiedForHardest: incident.rightShare === lowestShare && lowestCount > 1 && lowestCount < playedCount,
    })),
  };
}
