import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { decideWith } from '#runs/grader/grade.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { type Assignment, assignors } from '#worlds/streams/model/protocol/assignors.ts';
import { listPartitions } from '#worlds/streams/model/protocol/records.ts';
import type { AssignQuestion } from '#worlds/streams/model/protocol/rules.ts';
import { findImbalance, findNeedlessMoves, findOwnerFlaw } from '#worlds/streams/teaching/exercises/assign/checks.ts';
import { assign } from '#worlds/streams/teaching/exercises/assign/index.ts';
import { world as streams } from '#worlds/streams/world.ts';
import { testExercise } from '../../../../support/exercises.ts';
import { getFailures } from '../../../../support/gradeRule.ts';

testExercise(assign, streams, catalogue.presets, {
  starter: ['fewest-moves'],
  solution: [],
  'keep-all': ['even-counts'],
  'equal-shares': ['one-owner', 'fewest-moves'],
  'rounded-up': ['even-counts'],
  'sorted-shares': ['fewest-moves'],
  'first-get-more': ['fewest-moves'],
});

type Rule = (question: AssignQuestion) => Assignment;

const sticky: Rule = ({ partitions, members, before }) => assignors.cooperativeSticky(partitions, members, before);

it.each<[string, Rule]>([
  ['the built-in sticky assignor', sticky],
  [
    'ties that fall the other way',
    ({ partitions, members, before }) =>
      sticky({
        partitions: partitions.toReversed(),
        members: members.toReversed(),
        before: Object.fromEntries(members.map((member) => [member, before[member]!.toReversed()])),
      }),
  ],
  [
    'an answer without the idle members',
    (question) => Object.fromEntries(Object.entries(sticky(question)).filter(([, share]) => share.length > 0)),
  ],
])('passes %s', (_, rule) => {
  expect(getFailures(assign, rule)).toEqual({});
});

it.each(['range', 'roundRobin'] as const)('fails %s only for its moves', (name) => {
  const rule: Rule = ({ partitions, members, before }) => assignors[name](partitions, members, before);
  expect(Object.keys(getFailures(assign, rule))).toEqual(['fewest-moves']);
});

it.each<[Assignment, string]>([
  [{ 'consumer-2': [2, 3, 4, 5] }, 'gave partition 2 to consumer 1 and consumer 2.'],
  [{ 'consumer-2': [3, 3, 4, 5] }, 'gave partition 3 to consumer 2 more than once.'],
  [{ 'consumer-2': [3, 4] }, 'gave partition 5 to nobody'],
  [
    { 'consumer-2': [3, 4, 5, 6] },
    'gave partition 6 to consumer 2, but the topic has only partitions 0, 1, 2, 3, 4 and 5.',
  ],
  [{ 1: [3, 4, 5] }, 'named "1", which is not in the group. The members were "consumer-1" and "consumer-2".'],
])('explains what is wrong with the owners in %j', (rest, sentence) => {
  const failures = getFailures(assign, () => ({ 'consumer-1': [0, 1, 2], ...rest }));
  expect(failures['one-owner']).toContain(`At 0.2 s your rule ${sentence}`);
});

it('passes exactly the best assignments, as found by trying all, and the solution gives one of them', async () => {
  const groups = fc
    .integer({ min: 1, max: 4 })
    .chain((size) => fc.tuple(fc.constant(size), fc.array(fc.nat(size), { minLength: 1, maxLength: 5 })));
  const property = fc.property(groups, ([size, ownersBefore]) => {
    const partitions = listPartitions(ownersBefore.length);
    const members = Array.from({ length: size }, (_, rank) => `consumer-${rank + 1}`);
    // An owner is a member's rank. `size` stands for nobody.
    const toAssignment = (owners: readonly number[]): Assignment =>
      Object.fromEntries(members.map((member, rank) => [member, partitions.filter((at) => owners[at] === rank)]));
    const question = { partitions, members, before: toAssignment(ownersBefore) };
    const passes = (after: Assignment) =>
      [findOwnerFlaw, findImbalance, findNeedlessMoves].every((find) => !find({ ...question, after }, String));
    const all = partitions.reduce<number[][]>(
      (starts) => starts.flatMap((start) => members.map((_, rank) => [...start, rank])),
      [[]],
    );
    const even = all.filter((owners) => {
      const counts = Object.values(toAssignment(owners)).map(({ length }) => length);
      return Math.max(...counts) - Math.min(...counts) <= 1;
    });
    const countMoves = (owners: readonly number[]) =>
      ownersBefore.filter((owner, at) => owner < size && owner !== owners[at]).length;
    const fewest = Math.min(...even.map(countMoves));
    expect(all.filter((owners) => passes(toAssignment(owners)))).toEqual(
      even.filter((owners) => countMoves(owners) === fewest),
    );
    expect(passes(decideWith(assign.solution)(question) as Assignment)).toBe(true);
  });
  await fc.assert(property, { numRuns: 100 });
});

it('accepts only lists of partitions by member', () => {
  const refused: readonly Json[] = [
    null,
    2,
    {},
    [[0, 1]],
    { 0: 'consumer-1' },
    { a: [-1] },
    { a: ['0'] },
    { a: [null] },
  ];
  for (const answer of refused)
    expect(assign.validateDecision(answer)).toMatch(/^a list of partitions for each member/);
  expect(assign.validateDecision({ 'consumer-1': [0], 'consumer-2': [] })).toBeUndefined();
});
