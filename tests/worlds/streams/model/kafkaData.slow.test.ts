import { describe, expect, it } from 'vitest';
import { type Assignment, assignors } from '#worlds/streams/model/protocol/assignors.ts';
import { getPartition, murmur2 } from '#worlds/streams/model/protocol/partitioner.ts';
import { range, StreamsRun } from '../../../support/streams.ts';

/*
 * Values from Apache Kafka (github.com/apache/kafka at 1eb7644, Apache License 2.0), and from librdkafka 2.14.1.
 */

describe('the partitioner', () => {
  it.each([
    ['21', -973932308],
    ['foobar', -790332482],
    ['abc', 479470107],
    ['a-little-bit-long-string', -985981536],
    ['a-little-bit-longer-string', -1486304829],
    ['lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8', -58897971],
  ])('hashes %s as in UtilsTest.testMurmur2', (key, hash) => {
    expect(murmur2(key)).toBe(hash);
  });

  const KEYS = ['Ada', 'Ben', 'Gus', 'Dev', 'Cleo', 'Kai', '21', 'foobar', 'abc'];

  it.each([
    [3, [0, 1, 2, 0, 1, 2, 0, 0, 0]],
    [4, [3, 1, 1, 0, 2, 0, 0, 2, 3]],
    [6, [3, 1, 5, 0, 4, 2, 0, 0, 3]],
  ])('spreads keys over %i partitions as librdkafka’s murmur2 does', (partitions, expected) => {
    expect(KEYS.map((key) => getPartition(key, partitions))).toEqual(expected);
    const appended = new StreamsRun({ partitions, itemCount: 6 }).runUntil(5_000).all('recordAppended');
    expect(appended.map(({ data }) => data.partition)).toEqual(expected.slice(0, 6));
  });
});

describe('the assignors', () => {
  it.each([
    ['range', 3, [[0, 1], [2]]],
    ['range', 6, [[0, 1], [2, 3], [4], [5]]],
    ['range', 3, [[0], [1], [2], []]],
    ['roundRobin', 3, [[0, 2], [1]]],
    ['roundRobin', 6, [[0, 4], [1, 5], [2], [3]]],
    ['roundRobin', 3, [[0], [1], [2], []]],
  ] as const)('%s deals %i partitions as librdkafka does: %j', (assignor, partitions, expected) => {
    const run = new StreamsRun({ assignor, partitions, consumers: expected.length }).runUntil(1_000);
    expect(Object.values(run.assignment)).toEqual(expected);
  });

  it('deals as in the class comment of RoundRobinAssignor, with its two topics numbered through', () => {
    expect(assignors.roundRobin(range(0, 5), ['C0', 'C1'], {})).toEqual({ C0: [0, 2, 4], C1: [1, 3, 5] });
  });

  it('follows example 1 of StickyAssignor', () => {
    const before = assignors.cooperativeSticky(range(0, 7), ['C0', 'C1', 'C2'], {});
    expect(before).toEqual({ C0: [0, 3, 6], C1: [1, 4, 7], C2: [2, 5] });
    expect(assignors.cooperativeSticky(range(0, 7), ['C0', 'C2'], before)).toEqual({
      C0: [0, 3, 4, 6],
      C2: [1, 2, 5, 7],
    });
    expect(assignors.roundRobin(range(0, 7), ['C0', 'C2'], before)).toEqual({ C0: [0, 2, 4, 6], C2: [1, 3, 5, 7] });
  });

  it('sticky is even, with the fewest moves, after every assignment of 5 partitions to 3 members or nobody', () => {
    const [partitions, members] = [range(0, 4), ['a', 'b', 'c']];
    const everyAssignment = range(0, 4 ** 5 - 1).map(
      (code): Assignment =>
        Object.fromEntries(members.map((id, rank) => [id, partitions.filter((p) => ((code >> (2 * p)) & 3) === rank)])),
    );
    const isEven = (one: Assignment) => `${members.map((id) => one[id]!.length).sort()}` === '1,2,2';
    const even = everyAssignment.filter(isEven);
    for (const before of everyAssignment) {
      const countMoves = (after: Assignment) =>
        members.flatMap((id) => before[id]!.filter((partition) => !after[id]!.includes(partition))).length;
      const after = assignors.cooperativeSticky(partitions, members, before);
      expect(Object.values(after).flat().sort()).toEqual(partitions);
      expect(isEven(after)).toBe(true);
      expect(countMoves(after)).toBe(Math.min(...even.map(countMoves)));
    }
  });
});

describe('ClassicGroup.validateOffsetCommit', () => {
  const ONE_PHOTO = { consumers: 1, partitions: 1, itemCount: 1, processingMs: 3_000 };

  it('refuses an unknown member, before it looks at the generation', () => {
    const run = new StreamsRun({ ...ONE_PHOTO, consumers: 2 }).runTo('workStarted');
    run.act({ do: 'pause', target: 'consumer-1', forMs: 9_000 }).runTo('commitRefused');
    expect(run.facts('commitRefused')).toMatchObject([{ generation: 1, error: 'unknownMember' }]);
    expect(run.group.generation).toBe(2);
  });

  it('refuses a known member with another generation', () => {
    const run = new StreamsRun(ONE_PHOTO).runTo('workStarted');
    run.act({ do: 'delay', kind: 'commit', byMs: 8_000 }).runTo('offsetsCommitted');
    run.act({ do: 'set', parameter: 'consumers', value: 2 }).runFor(10_000);
    expect(run.facts('commitRefused')).toMatchObject([{ generation: 1, error: 'illegalGeneration' }]);
    expect(run.facts('partitionsRevoked', { reason: 'lost' })).toEqual([]);
  });

  it('accepts the current generation while members are still rejoining', () => {
    const run = new StreamsRun(ONE_PHOTO).runTo('workStarted');
    run.act({ do: 'set', parameter: 'consumers', value: 2 }).runTo('offsetsCommitted');
    expect(run.group).toMatchObject({ isRebalancing: true, generation: 1, offsets: [{ partition: 0, offset: 1 }] });
  });
});
