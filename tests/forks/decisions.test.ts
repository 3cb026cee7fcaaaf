import { expect, it } from 'vitest';
import { compare, type Intent } from '../../src/forks/comparison.ts';
import { describeEffect, formatEffect, selectEffect } from '../../src/forks/effect.ts';
import { confirms, toOffer, worsens } from '../../src/forks/help/offers.ts';
import { getOutlook } from '../../src/forks/help/outlook.ts';
import type { Trial } from '../../src/forks/help/trials.ts';
import type { FixOption } from '../../src/simulation/scenarios/fixRows.ts';
import { getWorld } from '../../src/worlds/registry/worlds.ts';
import { type Outcome, total } from '../../src/worlds/shared/picture/outcome.ts';

type Values = { readonly [id: string]: number };

const column = (kind: Outcome['kind'], id: string): Outcome => total(kind, id, id, 'job', id);
const LOST = column('failed', 'lost');
const BACKLOG = { ...column('waiting', 'backlog'), limit: 10 };
const OUTCOMES = [column('done', 'done'), LOST, BACKLOG, { ...column('wrong', 'twice'), causeId: 'lost' }];

/** `old` is how many of the lost jobs were under way. */
const toSample = (values: Values) => ({
  atMicros: 0,
  values: new Map(OUTCOMES.map(({ id }) => [id, values[id] ?? 0])),
  leftovers: new Map([['lost', values.old ?? 0]]),
  states: [],
});

function toTrial(start: Values, ...later: Values[]): Trial {
  const samples = later.map(toSample);
  return {
    moves: [{ kind: 'capacity', verb: '', object: '', commands: [] }],
    from: toSample(start),
    samples,
    to: samples.at(-1)!,
  };
}

const endingAt = (values: Values) => toTrial({}, { done: 20, ...values });
const choose = (option: Partial<FixOption>): Intent => ({
  chosen: [{ id: '', label: '', values: {}, ...option }],
  replaced: [],
  isConfounded: false,
});
const AIMED = choose({ aims: ['lost'] });
const OTHER = choose({ aims: ['twice'] });
const COSTLY = choose({ prices: ['lost'] });

it.each<[string, Values, Values, Intent, number[]]>([
  ['one prevented case is a gain for its fix', {}, { lost: 1 }, AIMED, [0, 1, 1]],
  ['a gap below one deviation is chance', { lost: 6 }, { lost: 9 }, AIMED, [6, 9, 0]],
  ['a gap below a fifth is small', { lost: 850 }, { lost: 1_000 }, AIMED, [850, 1_000, 0]],
  ['a surprise needs two deviations', {}, { lost: 3 }, OTHER, [0, 3, 0]],
  ['a large surprise counts', { lost: 4 }, {}, OTHER, [4, 0, -4]],
  ['no surprise counts after a kill', { lost: 9 }, {}, { ...OTHER, isConfounded: true }, [9, 0, 0]],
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
  ['a postponed harm is no gain', {}, { lost: 9 }, choose({ aims: ['lost'], canPostpone: true }), [0, 9, 0]],
  ['failing later is no gain if nobody is served', { done: 0, lost: 5 }, { done: 0, lost: 30 }, AIMED, [5, 30, 0]],
])('%s', (_, own, without, intent, expected) => {
  const { amount, other, gain } = compare(OUTCOMES, endingAt(own), endingAt(without), intent)[1]!;
  expect([amount, other, gain]).toEqual(expected);
});

it.each<[string, Values, Outcome | undefined, string | undefined]>([
  ['a cause before its larger consequence', { lost: 4, twice: 9 }, undefined, 'lost'],
  ['an aim before a larger gain', { twice: 1, backlog: 90 }, undefined, 'twice'],
  ['the asked outcome before an aim', { twice: 9, backlog: 20 }, BACKLOG, 'backlog'],
  ['no level within its limit', { backlog: 9 }, BACKLOG, undefined],
])('the sentence names %s', (_, without, asked, id) => {
  expect(selectEffect(compare(OUTCOMES, endingAt({}), endingAt(without), OTHER), asked).gain?.outcome.id).toBe(id);
});

it.each<[Values, string]>([
  [{}, 'No jobs lost instead of 24.'],
  [{ lost: 5, old: 5 }, 'No jobs lost (except 5 already under way) instead of 24.'],
  [
    { lost: 5, old: 2, twice: 9 },
    '3 jobs lost (plus 2 already under way) instead of 24. But in this run: 9 jobs twice instead of none.',
  ],
])('states the same baseline whatever was under way: %j', (own, sentence) => {
  const effect = selectEffect(compare(OUTCOMES, endingAt(own), endingAt({ lost: 24, old: 5 }), AIMED));
  expect(formatEffect(describeEffect(effect, getWorld('work-queue')!))).toBe(sentence);
});

const offer = (own: Values, without: Values) =>
  toOffer(endingAt(own), {
    outcomes: OUTCOMES,
    untouched: endingAt(without),
    asked: LOST,
    state: undefined,
    isHarm: true,
    isConfounded: false,
  });

it.each<[Outcome, number, number, boolean]>([
  [LOST, 21, 20, true],
  [LOST, 20, 20, false],
  [BACKLOG, 9, 2, false],
  [BACKLOG, 10, 9, true],
])('$id: %# an offer is worse by any amount, but only beyond a limit', (outcome, own, without, expected) => {
  expect(worsens(offer({ [outcome.id]: own }, { [outcome.id]: without }), outcome)).toBe(expected);
});

it('a second seed must repeat an unexpected gain', () => {
  const seconds = [offer({ lost: 1 }, { lost: 7 }), offer({ lost: 6 }, { lost: 7 })];
  expect(seconds.map((second) => confirms(second, offer({}, { lost: 9 })))).toEqual([true, false]);
});

it.each<[string, Outcome, number[], number]>([
  ['stopped', LOST, [3, 3, 3, 3, 3], 5],
  ['ends', LOST, [3, 4, 4, 4, 4], 5],
  ['goesOn', LOST, [3, 3, 3, 3, 4], 5],
  ['goesOn', LOST, [3, 3, 3, 3, 3], 0],
  ['clears', BACKLOG, [30, 20, 9, 2, 2], 5],
  ['shrinks', BACKLOG, [90, 80, 70, 60, 50], 5],
  ['goesOn', BACKLOG, [30, 30, 30, 30, 29], 5],
  ['recurs', BACKLOG, [12, 2, 14, 14, 2], 5],
])('the outlook is “%s”: %#', (expected, asked, amounts, donePerSample) => {
  const [start, ...later] = amounts.map((amount, index) => ({ [asked.id]: amount, done: index * donePerSample }));
  expect(getOutlook(OUTCOMES, toTrial(start!, ...later), { asked, state: undefined, isHarm: true })).toBe(expected);
});
