import { expect, test } from 'vitest';
import { applyShiftReveal, listCountedSubmissions } from '#page/features/live/closedShifts.ts';
import { getShiftResults } from '#page/features/room/shiftResults.ts';
import type { Submissions } from '#runs/live-protocol/messages.ts';
import { applyChange, EMPTY_SUBMISSION } from '#runs/live-protocol/submissions.ts';
import type { Tries } from '#runs/on-call/shift.ts';
import { formatShift } from '#runs/on-call/shiftLink.ts';

const DEALS = ['stream-1', 'stream-4'].map((incidentId) => ({ incidentId, seed: 1 }));

/** One participant, who has sent these tries one after the other. */
const submit = (...sent: Tries[]) =>
  sent.map((tries) => ({ shifts: { '2_stream-1.1_stream-4.1': tries } })).reduce(applyChange, EMPTY_SUBMISSION);
const PERFECT = [['aside'], ['session']];

test('finished shifts are ranked, and everyone’s first tries are counted', () => {
  const { scores, incidents } = getShiftResults(DEALS, [
    submit([['aside'], ['fewer', 'nothing', 'session']]),
    submit(PERFECT),
    submit([['aside'], []]),
    submit([['spread']]),
    EMPTY_SUBMISSION,
  ]);
  expect(scores).toEqual([200, 140]);
  expect(incidents).toMatchObject([
    { playerCount: 4, isHardest: false },
    { playerCount: 2, isHardest: true },
  ]);
  const percents = Object.fromEntries(incidents[0]!.options.map(({ id, percent }) => [id, percent]));
  expect(percents).toEqual({ aside: 75, spread: 25, consumers: 0, fewer: 0 });
});

test('neither a second play nor a late message replaces the first play', () => {
  const first = [['spread', 'aside'], ['session']];
  expect(getShiftResults(DEALS, [submit([['spread']], first, [['spread']], PERFECT)]).scores).toEqual([160]);
});

test.each<[string, Tries]>([
  ['an unknown option', [['guess', 'aside'], ['session']]],
  ['a try after the fix', [['aside', 'spread'], ['session']]],
  ['too many incidents', [...PERFECT, ['aside']]],
])('tries with %s are ignored', (_, tries) => {
  expect(getShiftResults(DEALS, [submit(tries)])).toEqual(getShiftResults(DEALS, []));
});

test.each([[[]], [[submit([['aside']])]], [[submit(PERFECT)]]])(
  'without a wrong try, none is the hardest (%#)',
  (all) => {
    expect(getShiftResults(DEALS, all).incidents.map(({ isHardest }) => isHardest)).toEqual([false, false]);
  },
);

test('tied incidents aren’t the hardest, and none stands out if all are tied', () => {
  const deals = [...DEALS, { incidentId: 'stream-2', seed: 1 }];
  function rank(tries: Tries) {
    const submission = { ...EMPTY_SUBMISSION, shifts: { [formatShift(deals)]: tries } };
    const { incidents } = getShiftResults(deals, [submission]);
    return incidents.map(({ isHardest, isTiedForHardest }) => (isHardest ? 'hardest' : isTiedForHardest && 'tied'));
  }
  expect(rank([['spread', 'aside'], ['fewer', 'session'], ['spread']])).toEqual(['tied', 'tied', false]);
  expect(rank([['spread', 'aside'], ['fewer', 'session'], ['aside']])).toEqual([false, false, false]);
});

test('results close at the reveal, and stay closed unless nobody had played', () => {
  const shift = formatShift(DEALS);
  const late = { early: submit([['aside']], PERFECT), late: submit(PERFECT) };
  function countAfterHiding(atReveal: Submissions) {
    const closedShifts = applyShiftReveal({ submissions: atReveal }, shift, true);
    const hidden = applyShiftReveal({ submissions: late, closedShifts }, shift, false);
    return getShiftResults(DEALS, listCountedSubmissions({ submissions: late, closedShifts: hidden }));
  }
  expect(countAfterHiding({ early: submit([['aside']]) })).toMatchObject({
    scores: [],
    incidents: [{ playerCount: 1 }, { playerCount: 0 }],
  });
  expect(countAfterHiding({ early: submit([[]]) }).scores).toEqual([200, 200]);
});
