import { describe, expect, it } from 'vitest';
import { describeOffer } from '#runs/forks/help/describeHelp.ts';
import type { Move } from '#runs/forks/help/moves.ts';
import {
  type Baseline,
  confirms,
  doesAsWell,
  helps,
  selectOffers,
  type Topic,
  toOffer,
  weakensSafeguard,
  worsens,
} from '#runs/forks/help/offers.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import {
  BACKLOG,
  DONE,
  LATE,
  LOST,
  OUTCOMES,
  REFUSED,
  SPLIT,
  type Values,
} from '../../support/playground/sampleOutcomes.ts';
import { endingAt } from './trials.ts';

const move = (kind: Move['kind'], more = {}): Move => ({ kind, verb: kind, object: '', commands: [], ...more });
/** Each has a row of its own, unless one is given. */
const fix = (aim: string, costs: string[] = [], row = {}) =>
  move('fix', { setting: { row, option: { improves: [aim], worsens: costs } } });
const REPAIR = move('repair', { fault: 'a bug' });
const CAPACITY = move('capacity');
const OTHER_FIX = fix('twice');

const ask = (asked: Outcome | undefined, untouched: Values, topic: Partial<Topic> = {}): Baseline => ({
  outcomes: OUTCOMES,
  untouched: endingAt(untouched),
  asked,
  state: undefined,
  isHarm: true,
  ...topic,
});
const offer = (made: Move, values: Values, baseline: Baseline) =>
  toOffer({ ...endingAt(values), moves: [made] }, baseline);

const LOSING = ask(LOST, { lost: 90 });
const REFUSING = ask(REFUSED, { refused: 10 });
const QUEUEING = ask(BACKLOG, { backlog: 80 });
const OVERLOADED = ask(LATE, { late: 90 });
const SPLITTING = ask(undefined, { split: 1, moved: 9 }, { state: SPLIT });

it.each<[Values, Values, number]>([
  [{ done: 40 }, { twice: 1, lost: 4, refused: 5, backlog: 40, moved: 100 }, 20 + 3 + 8 + 5 + 10 + 1],
  [{ refused: 4, moved: 100 }, { lost: 5 }, 10 - 4],
])('the score of %j against %j weighs all but internal costs', (own, untouched, score) => {
  expect(offer(REPAIR, own, ask(LOST, untouched)).score).toBe(score);
});

it.each<[string, boolean, Move, Values, Baseline]>([
  ['one more case', true, CAPACITY, { lost: 91 }, LOSING],
  ['as many cases', false, CAPACITY, { lost: 90 }, LOSING],
  ['a level within its limit', false, CAPACITY, { backlog: 9 }, ask(BACKLOG, { backlog: 2 })],
  ['a level at its limit', true, CAPACITY, { backlog: 10 }, ask(BACKLOG, { backlog: 9 })],
  ['one job fewer', true, CAPACITY, { done: 19 }, ask(DONE, {})],
  ['as many jobs', false, CAPACITY, {}, ask(DONE, {})],
  ['a fix’s leftover', true, OTHER_FIX, { lost: 91, old: 1 }, LOSING],
  ['a repair’s leftover', false, REPAIR, { lost: 91, old: 1 }, LOSING],
  ['a leftover of both runs', false, OTHER_FIX, { lost: 1, old: 1 }, ask(LOST, { lost: 1, old: 1 })],
])('%s worsens the asked outcome: %s', (_, expected, made, values, baseline) => {
  expect(worsens(offer(made, values, baseline), baseline.asked)).toBe(expected);
});

it.each<[string, boolean, Move, Values, Baseline]>([
  ['a surprise that repeats', true, OTHER_FIX, {}, ask(LOST, { lost: 4 })],
  ['a surprise within chance', false, OTHER_FIX, { lost: 89 }, LOSING],
  ['an aim within chance', true, fix('lost'), { lost: 89 }, LOSING],
  ['an aim that is unchanged', false, fix('lost'), { lost: 1 }, ask(LOST, { lost: 1 })],
  ['an aim with no harm to prevent', true, fix('lost'), {}, ask(LOST, {})],
  ['a level within its limit', true, fix('backlog'), { backlog: 9 }, ask(BACKLOG, {})],
  ['one more job done', true, fix('done'), { done: 21 }, ask(DONE, {})],
  ['as many jobs done', false, fix('done'), {}, ask(DONE, {})],
])('with a second seed, %s confirms the gain: %s', (_, expected, made, values, baseline) => {
  const first = offer(made, {}, ask(baseline.asked, { done: 0, lost: 90, backlog: 90 }));
  expect(confirms(offer(made, values, baseline), first)).toBe(expected);
});

it.each<[Values, Values, boolean]>([
  [{ lost: 9 }, {}, true],
  [{ lost: 10 }, {}, false],
  [{ lost: 10, done: 90 }, {}, false],
  [{ refused: 19 }, {}, false],
  [{ twice: 99 }, { twice: 99 }, true],
])('%j achieves nine tenths of %j: %s', (smaller, larger, expected) => {
  expect(doesAsWell(offer(CAPACITY, smaller, LOSING), offer(CAPACITY, larger, LOSING), LOSING)).toBe(expected);
});

describe('a move', () => {
  const IDLE = { done: 0, backlog: 40 };
  const PASSING = ask(BACKLOG, { moved: 9 }, { state: SPLIT });
  const ENDING = ask(DONE, {}, { state: SPLIT });

  it.each<[string, Move, Values, Baseline]>([
    ['improves the asked harm', OTHER_FIX, {}, LOSING],
    ['only serves more', OTHER_FIX, { lost: 90, done: 40 }, LOSING],
    ['is the fix for a failure, at any price', fix('lost'), { twice: 99 }, LOSING],
    ['costs as much as it gains', fix('refused'), { done: 22, backlog: 40 }, REFUSING],
    ['is a repair that serves more, at any price', REPAIR, { done: 40, twice: 99 }, LOSING],
    ['leaves an idle system without trouble', REPAIR, { done: 0 }, LOSING],
    ['adds capacity for a backlog', CAPACITY, {}, QUEUEING],
    ['adds capacity for an overload', CAPACITY, {}, OVERLOADED],
    ['adds capacity for more work', CAPACITY, { done: 40 }, ask(DONE, {}, { isHarm: false })],
    [
      'is the fix for a state, and ends it without a gain',
      fix('backlog'),
      { backlog: 40 },
      ask(BACKLOG, { backlog: 40, split: 1 }, { state: SPLIT }),
    ],
    ['ends a lasting state', OTHER_FIX, {}, SPLITTING],
    ['repairs a passing state sooner', REPAIR, { done: 40 }, ENDING],
    ['is aimed at a passing state', fix('done'), { done: 40 }, ENDING],
    ['ends a harm that outlasts its state', OTHER_FIX, {}, { ...LOSING, state: SPLIT }],
    ['prevents a harm, whatever meter was asked', OTHER_FIX, {}, ask(DONE, { twice: 9 }, { isHarm: false })],
    ['prevents the next harm', OTHER_FIX, { late: 9 }, ask(BACKLOG, { backlog: 9, twice: 9, late: 9 })],
  ])('helps if it %s', (_, made, values, baseline) => {
    expect(helps(offer(made, values, baseline), baseline)).toBe(true);
  });

  it.each<[string, Move, Values, Baseline]>([
    ['has no clear gain', OTHER_FIX, { moved: 9 }, SPLITTING],
    ['worsens the asked harm within chance', REPAIR, { lost: 91, done: 90 }, LOSING],
    ['costs more than the refusals that it ends', fix('refused'), { lost: 6 }, REFUSING],
    ['is not aimed, and costs more than it gains', OTHER_FIX, { done: 40, late: 200 }, LOSING],
    ['is a costly repair that serves no more', REPAIR, { twice: 99 }, LOSING],
    ['is a costly repair of a state', REPAIR, { done: 40, twice: 99 }, SPLITTING],
    ['serves nobody, and is not aimed', OTHER_FIX, IDLE, LOSING],
    ['serves nobody, and only breaks even', fix('refused'), IDLE, ask(REFUSED, { done: 0, refused: 10 })],
    ['serves nobody in an overload', fix('late'), IDLE, OVERLOADED],
    ['serves nobody, and only shortens a backlog', fix('backlog'), IDLE, ask(BACKLOG, { done: 0, backlog: 90 })],
    ['dilutes a loss with capacity', CAPACITY, {}, LOSING],
    ['leaves the state', OTHER_FIX, { split: 1 }, SPLITTING],
    ['ends the state, but harms a client', OTHER_FIX, { lost: 1 }, SPLITTING],
    ['is another fix, for a passing state', OTHER_FIX, { done: 40 }, ENDING],
    ['is another repair, for a passing state', REPAIR, { done: 40 }, PASSING],
    ['ends another harm while the asked one goes on', OTHER_FIX, { lost: 1 }, ask(LOST, { lost: 1, twice: 9 })],
    [
      'only improves an internal figure while clients suffer',
      fix('moved'),
      { late: 90 },
      ask(LATE, { late: 90, moved: 9 }),
    ],
    ['only keeps the jobs waiting in an outage', fix('refused'), IDLE, ask(REFUSED, { done: 0, refused: 11 })],
    ['has only an internal gain', OTHER_FIX, { late: 9 }, ask(LOST, { moved: 9, late: 9 })],
  ])('does not help if it %s', (_, made, values, baseline) => {
    expect(helps(offer(made, values, baseline), baseline)).toBe(false);
  });
});

describe('the offers', () => {
  type Tried = readonly [Move, Values];
  const ROW = {};
  const undo: Tried = [REPAIR, {}];
  const aimed = (lost: number, row = {}): Tried => [fix('lost', [], row), { lost }];
  const other = (lost: number, row = {}): Tried => [fix('twice', [], row), { lost }];
  const repair = (lost: number, verb: string): Tried => [move('repair', { verb }), { lost }];
  const serving = (values: Values): Tried => [OTHER_FIX, { done: 200, ...values }];

  it.each<[string, Record<string, Tried>, string, Baseline?]>([
    ['put the fixes first, and undoing the fault last', { undo, a: aimed(61) }, 'a undo'],
    ['put a fix before a better remedy', { a: repair(0, 'x'), b: aimed(60) }, 'b a'],
    ['put the higher score first', { a: [fix('lost'), { refused: 40 }], b: aimed(9) }, 'b a'],
    ['drop what is no answer', { a: serving({ lost: 90 }), b: aimed(0) }, 'b'],
    ['keep it if nothing is', { a: serving({ lost: 90 }) }, 'a'],
    ['keep the repair, even if it is no answer', { undo: [REPAIR, { lost: 90, done: 200 }], a: aimed(70) }, 'a undo'],
    ['are three with the repair', { undo, a: aimed(3), b: aimed(2), c: aimed(1), d: aimed(0) }, 'd c undo'],
    ['are three without it', { a: other(0), b: aimed(1), c: aimed(2), d: aimed(3) }, 'a b c'],
    ['prefer another row', { a: aimed(0, ROW), b: aimed(1, ROW), c: aimed(2, ROW), d: aimed(3) }, 'a d b'],
    ['undo faults only once', { a: [move('repair', { fault: 'x' }), {}], undo }, 'undo'],
  ])('%s', (_, tried, expected, baseline = LOSING) => {
    const names = Object.keys(tried);
    const offers = Object.values(tried).map(([made, values]) => offer(made, values, baseline));
    const selected = selectOffers(offers, offers[names.indexOf('undo')], baseline);
    expect(selected.map((kept) => names[offers.indexOf(kept)]).join(' ')).toBe(expected);
  });
});

it.each<[string, object | undefined, object, boolean]>([
  ['switching a fix on', {}, { improves: ['lost'] }, false],
  ['switching it off', { improves: ['lost'] }, {}, true],
  ['leaving custom settings for no fix', undefined, {}, true],
  ['an option that is as strong', { improves: ['lost'] }, { improves: ['late'] }, false],
  ['a stronger option', { improves: ['lost'] }, { improves: ['lost'], strength: 2 }, false],
  ['a weaker option', { improves: ['lost'], strength: 2 }, { improves: ['lost'] }, true],
])('tells whether %s weakens a safeguard', (_, replaced, option, expected) => {
  expect(weakensSafeguard(move('fix', { replaced, setting: { row: {}, option } }))).toBe(expected);
});

it('gives a backlog’s forecast with and without the move', () => {
  const tried = offer(move('capacity', { slider: { label: 'Workers' } }), { backlog: 5 }, QUEUEING);
  const { gain } = describeOffer(tried, 'leader-election');
  expect(gain!.match(/\d+/g)).toEqual(['5', '80']);
});

describe('an offer’s cost', () => {
  const withCaveat = move('fix', { setting: { row: {}, option: { improves: ['lost'], caveat: 'It is slow.' } } });
  const listed = (fixIds: string[], replaced: string[] = []) =>
    move('fix', { setting: { row: {}, option: { improves: ['lost'], fixIds } }, replaced: { fixIds: replaced } });
  const WORKERS = move('capacity', { slider: { label: 'Workers' } });

  it.each<[string, Move, Values, RegExp | undefined]>([
    ['is the measured one', fix('lost', ['refused']), { refused: 9 }, /9 refused jobs/],
    ['includes a single case that a repair sets off', REPAIR, { twice: 1 }, /1 twice job/],
    ['leaves out a single case that is chance for a fix', fix('lost'), { refused: 1 }, undefined],
    ['is the caveat, if none was measured', withCaveat, {}, /It is slow/],
    ['is the catalogue’s, if none was measured', listed(['fencing-token']), {}, /has to check its number/],
    ['is that of the fix that the move adds', listed(['step-down', 'fencing-token'], ['step-down']), {}, /its number/],
    ['is the added capacity', WORKERS, {}, /more workers/],
  ])('%s', (_, made, values, expected) => {
    const tried = offer(made, values, LOSING);
    const { cost } = describeOffer(tried, 'leader-election');
    expect(cost).toEqual(expected && expect.stringMatching(expected));
  });
});

it('doesn’t offer a fix that loses the work instead of refusing it', () => {
  expect(helps(offer(fix('refused'), { lost: 5 }, REFUSING), REFUSING)).toBe(false);
});
