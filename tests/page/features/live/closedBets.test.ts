import { expect, test } from 'vitest';
import { applyBettingStatus, type BettingStatus, countRecordedBets } from '#page/features/live/closedBets.ts';

const ASK = 'naive';
type BetRecord = Parameters<typeof applyBettingStatus>[0];

/** Each step is a status of the projector, or a new phone's bet. Returns the bets that count for each answer. */
function count(...steps: readonly (BettingStatus | number)[]): number[] {
  let record: BetRecord = { submissions: {}, closedBets: [] };
  for (const [index, step] of steps.entries()) {
    if (typeof step === 'string') record = { ...record, closedBets: applyBettingStatus(record, ASK, step) };
    else
      record = { ...record, submissions: { ...record.submissions, [index]: { bets: { [ASK]: step } } } } as BetRecord;
  }
  return countRecordedBets(record, ASK);
}

test.each<[string, (BettingStatus | number)[], number[]]>([
  ['counts the bets from before the run', [0, 1, 1, 'closed', 'answered'], [1, 2]],
  ['ignores a bet that arrives during the run', [0, 1, 'closed', 1, 'answered'], [1, 1]],
  ['takes bets again if the trainer goes back before the verdict', [0, 'closed', 'open', 1, 'closed'], [1, 1]],
  ['takes no more bets once the room has seen the verdict', [1, 'closed', 'answered', 'open', 1], [0, 1]],
])('%s', (_, steps, expected) => {
  expect(count(...steps)).toEqual(expected);
});
