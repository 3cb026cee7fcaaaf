import { describe, expect, it } from 'vitest';
import type { Move } from '../../src/forks/help/moves.ts';
import {
  type Baseline,
  confirms,
  doesAsWell,
  helps,
  selectOffers,
  toOffer,
  worsens,
} from '../../src/forks/help/offers.ts';
import type { Topic } from '../../src/forks/help/outlook.ts';
import type { Outcome } from '../../src/worlds/shared/picture/outcome.ts';
import {
  BACKLOG,
  DONE,
  LATE,
  LOST,
  OUTCOMES,
  REFUSED,
  SPLIT,
  type Values,
  WAIT,
} from '../support/playground/sampleOutcomes.ts';
import { endingAt } from './trials.ts';

const move = (kind: Move['kind'], more = {}): Move => ({ kind, verb: kind, object: '', commands: [], ...more });
/** Each has a row of its own, unless one is given. */
const fix = (aim: string, prices: string[] = [], row = {}) =>
  move('fix', { setting: { row, option: { aims: [aim], prices } } });
const REPAIR = move('repair');
const CAPACITY = move('capacity');
const ROLLBACK = move('rollback', { setting: { row: {}, option: {} }, replaced: { aims: ['twice'] } });
const OTHER_FIX = fix('twice');

const ask = (asked: Outcome | undefined, untouched: Values, topic: Partial<Topic> = {}): Baseline => ({
  outcomes: OUTCOMES,
  untouched: endingAt(untouched),
  asked,
  state: undefined,
  isHarm: true,
  isConfounded: false,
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
])('the score of %j against %j weighs all but internal prices', (own, untouched, score) => {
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
    ['costs as much as it gains', fix('refused'), { lost: 5 }, REFUSING],
    ['is a repair that serves more, at any price', REPAIR, { done: 40, twice: 99 }, LOSING],
    ['saves the work in an outage', fix('refused'), IDLE, ask(REFUSED, { done: 0, refused: 11 })],
    ['leaves an idle system without trouble', REPAIR, { done: 0 }, LOSING],
    ['adds capacity for a backlog', CAPACITY, {}, QUEUEING],
    ['adds capacity for an overload', CAPACITY, {}, OVERLOADED],
    ['adds capacity for more work', CAPACITY, { done: 40 }, ask(DONE, {}, { isHarm: false })],
    ['takes a fix away to serve more', ROLLBACK, { done: 40 }, LOSING],
    ['takes a fix away to end a wait', ROLLBACK, {}, QUEUEING],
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
    ['takes a fix away to lose less', ROLLBACK, {}, LOSING],
    ['takes a fix away, and leaves a wait', ROLLBACK, { backlog: 10 }, QUEUEING],
    ['leaves the state', OTHER_FIX, { split: 1 }, SPLITTING],
    ['ends the state, but harms a client', OTHER_FIX, { lost: 1 }, SPLITTING],
    ['is another fix, for a passing state', OTHER_FIX, { done: 40 }, ENDING],
    ['is another repair, for a passing state', REPAIR, { done: 40 }, PASSING],
    ['ends another harm while the asked one goes on', OTHER_FIX, { lost: 1 }, ask(LOST, { lost: 1, twice: 9 })],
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
  const priced = (lost: number, price: string): Tried => [fix('lost', [price]), { lost }];

  it.each<[string, Record<string, Tried>, string, Baseline?]>([
    ['put a fix with a third of the gain first', { undo, a: aimed(60) }, 'a undo'],
    ['put a weaker fix after the repair', { a: aimed(61), undo }, 'undo a'],
    ['need that third in the asked harm', { a: serving({ lost: 61, done: 40 }), undo }, 'undo a'],
    ['need it in the score', { a: [fix('lost'), { refused: 121 }], undo }, 'undo a'],
    ['need it in the work done', { a: [fix('lost'), { done: 6 }], undo }, 'undo a'],
    ['prefer the milder known price', { a: priced(0, 'twice'), b: priced(9, 'backlog') }, 'b a'],
    ['prefer a much larger gain to that', { a: priced(40, 'backlog'), b: priced(0, 'twice') }, 'b a'],
    ['prefer no price to a measured one', { a: [fix('lost'), { refused: 4 }], b: aimed(9) }, 'b a'],
    ['keep another fix with 15% of the score', { undo, a: [OTHER_FIX, { refused: 153 }] }, 'undo a'],
    ['drop another fix with less', { undo, a: [OTHER_FIX, { refused: 154 }] }, 'undo'],
    ['keep an aimed fix with less', { undo, a: [fix('lost'), { refused: 154 }] }, 'undo a'],
    ['drop a fix that rejects nearly all', { undo, a: [fix('late'), { done: 2 }] }, 'undo', OVERLOADED],
    ['keep a fix that serves 15%', { undo, a: [fix('late'), { done: 3 }] }, 'undo a', OVERLOADED],
    ['drop what is no answer', { a: serving({ lost: 90 }), b: aimed(0) }, 'b'],
    ['keep it if nothing is', { a: serving({ lost: 90 }) }, 'a'],
    ['keep the repair, after the answers', { undo: [REPAIR, { lost: 90, done: 200 }], a: aimed(70) }, 'a undo'],
    ['answer a backlog with more work', { undo, a: serving({ backlog: 80 }) }, 'a undo', QUEUEING],
    ['answer no wait with it', { undo, a: serving({ wait: 800 }) }, 'undo', ask(WAIT, { wait: 800 })],
    ['answer a state with its end', { undo, a: serving({ split: 1 }) }, 'undo', SPLITTING],
    ['take no fix away if a repair helps', { undo, a: [ROLLBACK, {}] }, 'undo'],
    ['take it away if the repair does not', { undo: [REPAIR, { lost: 90 }], a: [ROLLBACK, {}] }, 'a undo'],
    ['take it away if nothing is broken', { a: [ROLLBACK, {}] }, 'a'],
    [
      'have three aimed fixes and the repair',
      { undo, a: aimed(3), b: aimed(2), c: aimed(1), d: aimed(0) },
      'd c b undo',
    ],
    ['have them after the repair too', { undo, a: aimed(61), b: aimed(62), c: aimed(63) }, 'undo a b c'],
    ['are otherwise three in all', { undo, a: other(0), b: other(1), c: other(2) }, 'a b undo'],
    ['keep the best before aimed fixes', { a: other(0), b: aimed(1), c: aimed(2), d: aimed(3) }, 'a b c'],
    ['keep a place for an aimed fix', { a: other(0), b: other(1), c: other(2), d: aimed(3) }, 'a b d'],
    ['prefer another row', { a: aimed(0, ROW), b: aimed(1, ROW), c: aimed(2, ROW), d: aimed(3) }, 'a b d'],
    ['prefer another control', { a: other(0, ROW), b: other(1, ROW), c: other(2, ROW), d: repair(3, 'x') }, 'a b d'],
    ['keep a place for one fix', { a: repair(0, 'x'), b: repair(1, 'y'), c: repair(2, 'z'), d: other(61) }, 'a b d'],
    ['have one repair of a kind', { a: aimed(0), b: repair(0, 'x'), undo: repair(5, 'x') }, 'a undo'],
  ])('%s', (_, tried, expected, baseline = LOSING) => {
    const names = Object.keys(tried);
    const offers = Object.values(tried).map(([made, values]) => offer(made, values, baseline));
    const selected = selectOffers(offers, offers[names.indexOf('undo')], baseline);
    expect(selected.map((kept) => names[offers.indexOf(kept)]).join(' ')).toBe(expected);
  });
});
