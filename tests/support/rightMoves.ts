import { type Deal, listOptions } from '#runs/on-call/shift.ts';

/** The one or two moves that solve an incident. */
export function listRightMoves(deal: Deal): readonly string[] {
  const { id, verdict } = listOptions(deal).find((option) => ['fixes', 'half'].includes(option.verdict))!;
  const second =
    verdict === 'half' && listOptions({ ...deal, firstMove: id }).find((option) => option.verdict === 'fixes');
  return second ? [id, second.id] : [id];
}
