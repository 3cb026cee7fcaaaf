import { expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { OffsetToCommitQuestion } from '#worlds/streams/model/protocol/rules.ts';
import { offsetToCommit } from '#worlds/streams/teaching/exercises/offsetToCommit/index.ts';
import { world as streams } from '#worlds/streams/world.ts';
import { testExercise } from '../../../../support/exercises.ts';
import { getFailures } from '../../../../support/gradeRule.ts';

testExercise(offsetToCommit, streams, catalogue.presets, {
  starter: ['none-twice'],
  solution: [],
  'end-of-batch': ['none-lost'],
  'count-done': ['none-twice'],
  'first-waiting': ['none-lost'],
});

type Records = OffsetToCommitQuestion['records'];
type Rule = (records: Records) => number;

const grade = (rule: Rule) => getFailures(offsetToCommit, ({ records }: OffsetToCommitQuestion) => rule(records));
const getDone = (records: Records) => records.filter(({ status }) => status === 'done');
const findFailed = (records: Records) => records.find(({ status }) => status === 'failed');
const getEnd = (records: Records) => records.at(-1)!.offset + 1;

it('asks about a batch with records of every status, and about one that begins with a failure', () => {
  const batches = new Set<string>();
  grade((records) => {
    batches.add(records.map(({ offset, status }) => `${offset} ${status}`).join(', '));
    return findFailed(records)?.offset ?? getEnd(records);
  });
  expect(batches).toContain('4 done, 5 done, 6 failed, 7 waiting');
  expect(batches).toContain('6 failed, 7 waiting, 8 waiting, 9 waiting');
});

// Records are done in order and offsets have no gaps, so these are all the same rule.
it.each<[string, Rule]>([
  ['the failed record, or else the end', (records) => findFailed(records)?.offset ?? getEnd(records)],
  ['the first offset plus the number done', (records) => records[0]!.offset + getDone(records).length],
])('passes %s', (_, rule) => {
  expect(grade(rule)).toEqual({});
});

it.each<[string, Rule, string]>([
  ['always 0', () => 0, 'none-twice'],
  ['the start of the batch', (records) => records[0]!.offset, 'none-twice'],
  [
    'the start after any failure',
    (records) => (findFailed(records) ? records[0]!.offset : getEnd(records)),
    'none-twice',
  ],
  ['0 if none is done', (records) => (getDone(records).at(-1)?.offset ?? -1) + 1, 'none-twice'],
  ['one too far if none is done', (records) => (getDone(records).at(-1) ?? records[0]!).offset + 1, 'none-lost'],
  ['one past the end', (records) => findFailed(records)?.offset ?? getEnd(records) + 1, 'none-lost'],
  ['an offset far beyond the log', () => Number.MAX_SAFE_INTEGER, 'none-lost'],
])('fails %s', (_, rule, check) => {
  expect(Object.keys(grade(rule))).toEqual([check]);
});

it('says which record was repeated or lost, and which offset caused it', () => {
  expect(grade((records) => records.at(-1)!.offset)).toMatchInlineSnapshot(`
    {
      "none-lost": "Record 7 (offset 6 of partition 0) had failed, but consumer 1 committed offset 9 at 6.8 s. The next owner begins there, so the record is lost. For offsets 6 to 9, your rule returned 9: a record that waited behind the failed one.",
      "none-twice": "Record 7 (offset 6 of partition 0) was done, but the committed offset was 6. After a rebalance, consumer 2 began there at 6.7 s, and processed the record again. For offsets 3 to 6, your rule returned 6: the last record that was done.",
    }
  `);
});

it('accepts only an offset', () => {
  const refused: readonly Json[] = [null, -1, 1.5, '3', 'NaN', true, [3], { offset: 3 }, 1e300];
  for (const answer of refused) expect(offsetToCommit.validateDecision(answer)).toMatch(/^an offset/);
  expect(offsetToCommit.validateDecision(0)).toBeUndefined();
});
