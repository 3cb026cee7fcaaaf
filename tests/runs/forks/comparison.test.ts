import { expect, it } from 'vitest';
import type { FixOption } from '#engine/simulation/scenarios/fixRows.ts';
import { compare, getGap, type Intent } from '#runs/forks/comparison.ts';
import { describeGain, describeGap, selectEffect } from '#runs/forks/effect.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { BACKLOG, OUTCOMES, PARKED, TWICE, type Values } from '../../support/playground/sampleOutcomes.ts';
import { endingAt, toTrial } from './trials.ts';

const choose = (option: Partial<FixOption>): Intent => ({
  chosen: [option],
  replaced: [],
  isConfounded: false,
});
const AIMED = choose({ improves: ['lost'] });
const OTHER = choose({ improves: ['twice'] });
const COSTLY = choose({ worsens: ['lost'] });
const REPAIR = { ...AIMED, chosen: [] };
const POSTPONING = choose({ improves: ['lost'], mayOnlyDelayHarm: true });
const afterKill = (intent: Intent): Intent => ({ ...intent, isConfounded: true });

it.each<[string, Values, Values, Intent, number[]]>([
  ['one prevented case is a gain for its fix', {}, { lost: 1 }, AIMED, [0, 1, 1]],
  ['a gap below one deviation is chance', { lost: 6 }, { lost: 9 }, AIMED, [6, 9, 0]],
  ['a gap below a fifth is small', { lost: 850 }, { lost: 1_000 }, AIMED, [850, 1_000, 0]],
  ['a surprise needs two deviations', {}, { lost: 3 }, OTHER, [0, 3, 0]],
  ['a large surprise counts', { lost: 4 }, {}, OTHER, [4, 0, -4]],
  ['no surprise counts after a kill', { lost: 9 }, {}, afterKill(OTHER), [9, 0, 0]],
  ['one case of a known price counts', { lost: 1 }, {}, COSTLY, [1, 0, -1]],
  ['taking a fix away costs its aim', { lost: 1 }, {}, { ...choose({}), replaced: AIMED.chosen }, [1, 0, -1]],
  ['work under way is set apart in both runs', { lost: 2, old: 2 }, { lost: 11, old: 3 }, AIMED, [0, 9, 9]],
  ['work under way is no price', { lost: 9, old: 9 }, {}, OTHER, [0, 0, 0]],
  ['work under way is a price if the fix drops it', { lost: 1, old: 1 }, {}, COSTLY, [1, 0, -1]],
  [
    'work under way makes no gain of nearly equal totals',
    { lost: 55, old: 55 },
    { lost: 60, old: 60 },
    AIMED,
    [0, 5, 0],
  ],
  ['a postponed harm is no gain', {}, { lost: 9 }, POSTPONING, [0, 9, 0]],
  ['failing later is no gain if nobody is served', { done: 0, lost: 5 }, { done: 0, lost: 30 }, AIMED, [5, 30, 0]],
])('%s', (_, own, without, intent, expected) => {
  const { amount, other, gain } = compare(OUTCOMES, endingAt(own), endingAt(without), intent)[1]!;
  expect([amount, other, gain]).toEqual(expected);
});

it.each<[string, Values, Values, Intent, Values]>([
  ['exactly one deviation counts', { lost: 6 }, { lost: 10 }, AIMED, { lost: 4 }],
  ['exactly a fifth counts', { lost: 800 }, { lost: 1_000 }, AIMED, { lost: 200 }],
  ['just under a fifth does not', { lost: 801 }, { lost: 1_000 }, AIMED, {}],
  ['a level counts at its limit', {}, { backlog: 10 }, AIMED, { backlog: 10 }],
  ['a gain counts in steps', { wait: 60 }, { wait: 100 }, REPAIR, { wait: 4 }],
  ['so does the deviation', { wait: 70 }, { wait: 100 }, REPAIR, {}],
  ['a repair’s gain is expected', {}, { lost: 1 }, REPAIR, { lost: 1 }],
  ['a repair’s price is not', { lost: 3 }, {}, REPAIR, {}],
  ['the end of a known price is expected', {}, { lost: 1 }, { ...OTHER, replaced: COSTLY.chosen }, { lost: 1 }],
  ['an aim that both options share is no price', { lost: 1 }, {}, { ...AIMED, replaced: AIMED.chosen }, {}],
  ['an aim counts after a kill', {}, { wait: 200 }, afterKill(choose({ improves: ['wait'] })), { wait: 20 }],
  ['so does a known backlog', { backlog: 10 }, {}, afterKill(choose({ worsens: ['backlog'] })), { backlog: -10 }],
  ['a longer wait does not', { wait: 200 }, {}, afterKill(choose({ worsens: ['wait'] })), {}],
  ['less work is a fix’s price', { done: 5 }, {}, AIMED, { done: -15 }],
  ['less work is no repair’s price', { done: 5 }, {}, REPAIR, {}],
  ['a backlog is no price of a repair that serves more', { done: 40, backlog: 10 }, {}, REPAIR, { done: 20 }],
  ['it is the price of another repair', { backlog: 10 }, { lost: 1 }, REPAIR, { backlog: -10, lost: 1 }],
  ['it is the price of a fix that serves more', { done: 40, backlog: 10 }, {}, AIMED, { done: 20, backlog: -10 }],
  ['a repair can serve more and drain a backlog', { done: 40 }, { backlog: 10 }, REPAIR, { done: 20, backlog: 10 }],
  ['a delay is a gain if a fifth of it gets done', { done: 22 }, { lost: 10 }, POSTPONING, { lost: 10 }],
  ['a delay is none if less gets done', { done: 22 }, { lost: 11 }, POSTPONING, {}],
  ['a delay keeps its price', { done: 5 }, {}, POSTPONING, { done: -15 }],
  ['losing nothing is a gain in an outage', { done: 0 }, { done: 0, lost: 9 }, AIMED, { lost: 9 }],
  ['starting to lose is a price in an outage', { done: 0, lost: 9 }, { done: 0 }, AIMED, { lost: -9 }],
  ['fewer wrong results count in an outage', { done: 0, twice: 1 }, { done: 0, twice: 9 }, OTHER, { twice: 8 }],
  ['totals with leftovers may differ by a fifth', { lost: 8, old: 8 }, { lost: 10, old: 8 }, AIMED, { lost: 2 }],
  ['losing work instead of refusing it is no gain', { lost: 8 }, { refused: 8 }, OTHER, { lost: -8 }],
  ['nor is it if other losses hide those', { lost: 58 }, { lost: 50, refused: 8 }, OTHER, {}],
  ['losing a backlog is no gain', { lost: 12 }, { backlog: 12 }, OTHER, { lost: -12 }],
  ['ending a wait by giving up is no gain', { lost: 1 }, { wait: 200 }, COSTLY, { lost: -1 }],
  ['an internal figure that falls as work is lost is no gain', { lost: 1 }, { moved: 9 }, COSTLY, { lost: -1 }],
  ['refusing work instead of losing it is a gain', { refused: 8 }, { lost: 8 }, AIMED, { lost: 8, refused: -8 }],
  ['one loss can free a backlog', { lost: 1 }, { backlog: 12 }, COSTLY, { lost: -1, backlog: 12 }],
  ['leftovers hide no price', { lost: 9, old: 2 }, {}, OTHER, { lost: -7 }],
])('%s', (_, own, without, intent, expected) => {
  const clear = compare(OUTCOMES, endingAt(own), endingAt(without), intent).filter(({ gain }) => gain !== 0);
  expect(Object.fromEntries(clear.map(({ outcome, gain }) => [outcome.id, gain]))).toEqual(expected);
});

it.each([
  [1, 19],
  [0, 0],
])('a fall from 20 to %i gains %i if the floor is 1', (backlog, gain) => {
  const differences = compare([{ ...BACKLOG, floor: 1 }], endingAt({ backlog }), endingAt({ backlog: 20 }), REPAIR);
  expect(differences).toMatchObject([{ gain }]);
});

it.each([
  [2, 9, { amount: 2, other: 9 }],
  [9, 2, { amount: 9, other: 2 }],
  [9, 9, { amount: 0, other: 0 }],
])('compares what remains only if a total falls: from 9 to %i and %i', (own, without, expected) => {
  const toPeriod = (parked: number) => toTrial({ parked: 9 }, { parked });
  expect(compare([PARKED], toPeriod(own), toPeriod(without), REPAIR)).toMatchObject([expected]);
});

it.each([
  ['moved', { late: 51, refused: 21 }],
  ['improved', { late: 51, refused: 21, done: 40 }],
  ['improved', { late: 51, refused: 10 }],
])('calls 72 timeouts %s if the fix gives %j', (verdict, own) => {
  const outcomes = OUTCOMES.map((outcome) =>
    outcome.id === 'late' ? { ...outcome, isOverload: true as const } : outcome,
  );
  const differences = compare(outcomes, endingAt(own), endingAt({ late: 72 }), choose({ improves: ['late'] }));
  expect(differences.find(({ outcome }) => outcome.id === 'late')!.verdict).toBe(verdict);
});

it('counts a known total of time as a price, even after a kill', () => {
  const downtime = { ...PARKED, unit: 'ms' } as const;
  const intent = afterKill(choose({ worsens: ['parked'] }));
  expect(compare([downtime], endingAt({ parked: 4 }), endingAt({}), intent)).toMatchObject([{ gain: -4 }]);
});

it.each<[string, Values, Outcome | undefined, string | undefined]>([
  ['a cause before its larger consequence', { lost: 4, twice: 9 }, undefined, 'lost'],
  ['an aim before a larger gain', { twice: 1, backlog: 90 }, undefined, 'twice'],
  ['the asked outcome before an aim', { twice: 9, backlog: 20 }, BACKLOG, 'backlog'],
  ['an asked consequence before its cause', { lost: 4, twice: 9 }, TWICE, 'twice'],
  ['the largest weighted gain', { backlog: 30, refused: 9, late: 5 }, undefined, 'late'],
  ['a gain for clients before a larger internal one', { moved: 900, refused: 4 }, undefined, 'refused'],
  ['an internal gain if it is the only one', { moved: 9 }, undefined, 'moved'],
  ['no level within its limit', { backlog: 9 }, BACKLOG, undefined],
])('the sentence names %s', (_, without, asked, id) => {
  expect(selectEffect(compare(OUTCOMES, endingAt({}), endingAt(without), OTHER), asked).gain?.outcome.id).toBe(id);
});

it.each<[string, Values, Values, Intent, object]>([
  ['a known cost before a larger one', { lost: 1, late: 9 }, {}, COSTLY, { cost: 'lost' }],
  ['the largest surprise', { lost: 4, late: 9 }, {}, AIMED, { cost: 'late' }],
  ['a felt cost before an internal one', { wait: 200, moved: 9 }, {}, choose({ worsens: ['moved'] }), { cost: 'wait' }],
  ['a felt gain before an internal aim', {}, { late: 4, moved: 9 }, choose({ improves: ['moved'] }), { gain: 'late' }],
  ['no cost for work that was under way', { lost: 2, old: 2 }, { twice: 1 }, OTHER, { gain: 'twice' }],
])('an effect has %s', (_, own, without, intent, expected) => {
  const { gain, cost } = selectEffect(compare(OUTCOMES, endingAt(own), endingAt(without), intent));
  expect({ gain: gain?.outcome.id, cost: cost?.outcome.id }).toEqual(expected);
});

it.each<[Values, number]>([
  [{}, -24],
  [{ lost: 5, old: 5 }, -19],
  [{ lost: 5, old: 2 }, -19],
])('the gap is the one between the meter’s two numbers, whatever was under way: %j', (own, gap) => {
  const { gain } = selectEffect(compare(OUTCOMES, endingAt(own), endingAt({ lost: 24, old: 5 }), AIMED));
  expect(getGap(gain!)).toBe(gap);
});

it.each<[string, string, Values, Values]>([
  ['prevented 55 late jobs', '55 fewer late jobs', { late: 17 }, { late: 72 }],
  ['prevented 1 twice job', '1 fewer twice job', {}, { twice: 1 }],
  ['led to 20 more done jobs', '20 more done jobs', { done: 40 }, {}],
  ['led to 9 fewer parked jobs', '9 fewer parked jobs', {}, { parked: 9 }],
  ['cut the number of backlog jobs by 30', '30 fewer backlog jobs', {}, { backlog: 30 }],
  ['cut the wait by 300 ms', 'a wait that is 300 ms shorter', {}, { wait: 300 }],
])('a change has %s', (deed, gap, own, without) => {
  const { gain } = selectEffect(compare(OUTCOMES, endingAt(own), endingAt(without), OTHER));
  expect([describeGain(gain!, 'participle'), describeGap(gain!)]).toEqual([deed, gap]);
});

it.each<[string, Values]>([
  ['40 refused jobs', {}],
  ['35 more refused jobs', { refused: 5 }],
])('a cost reads “%s”', (expected, without) => {
  const { cost } = selectEffect(compare(OUTCOMES, endingAt({ refused: 40 }), endingAt(without), OTHER));
  expect(describeGap(cost!)).toBe(expected);
});

it.each<[string, Values, Values, Intent, string]>([
  ['a job that only moves to the backlog', { backlog: 15 }, { backlog: 14, lost: 1 }, AIMED, 'postponed'],
  ['a job that gets done', { done: 21, backlog: 15 }, { backlog: 14, lost: 1 }, AIMED, 'prevented'],
  ['no loss, because no work is done', { done: 0 }, { lost: 9 }, AIMED, 'moved'],
  ['no duplicate, because no work is done', { done: 0 }, { twice: 9 }, OTHER, 'moved'],
])('the verdict on %s', (_, own, without, intent, verdict) => {
  const differences = compare(OUTCOMES, endingAt(own), endingAt(without), intent);
  expect(differences.find(({ isAim }) => isAim)!.verdict).toBe(verdict);
});
