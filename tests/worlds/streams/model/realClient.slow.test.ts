import { describe, expect, it } from 'vitest';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { range, StreamsRun } from '../../../support/streams.ts';

/*
 * What real consumers did: librdkafka 2.14.1 against its mock broker, with the classic protocol, the range assignor, a session
 * timeout of 6 s and a heartbeat every second. Counts and order are compared, never the length of a rebalance.
 */

const [A, B] = ['consumer-1', 'consumer-2'];

/** One partition that has all its records when the consumers start. */
function startWithBacklog(itemCount: number, parameters: Partial<Params>): StreamsRun {
  const targets = [A, B].slice(0, parameters.consumers ?? 2);
  const run = new StreamsRun({ partitions: 1, arrivalRatePerSecond: 100, itemCount, ...parameters });
  run.act(...targets.map((target) => ({ do: 'pause', target, forMs: 2_000 }) as const));
  return run;
}

/** The offsets of the results, in order. */
function getResults(run: StreamsRun, by?: string): number[] {
  const offsets = new Map(run.all('recordAppended').map(({ data }) => [data.itemId, data.offset]));
  const results = run.all('effectApplied').filter(({ data }) => by === undefined || data.by === by);
  return results.map(({ data }) => offsets.get(data.itemId)!);
}

const runToResult = (run: StreamsRun, offset: number) => run.runTo('effectApplied', { itemId: offset + 1 });

const getRevocations = (run: StreamsRun) =>
  run.all('partitionsRevoked').map(({ address, data }) => [address, data.reason, data.partitions]);

describe('a crash right after the result of offset 7', () => {
  it.each<[string, { parameters: Partial<Params>; start: number; twice: number[]; never: number[] }]>([
    ['before the batch', { parameters: { commit: 'before' }, start: 10, twice: [], never: [8, 9] }],
    ['after the batch', { parameters: { commit: 'after' }, start: 5, twice: [5, 6, 7], never: [] }],
    ['after each record', { parameters: { commit: 'after', maxPollRecords: 1 }, start: 7, twice: [7], never: [] }],
    [
      'in the background every 60 s',
      { parameters: { commit: 'background', autoCommitMs: 60_000 }, start: 0, twice: range(0, 7), never: [] },
    ],
    [
      'in a poll every 60 s',
      { parameters: { commit: 'auto', autoCommitMs: 60_000 }, start: 0, twice: range(0, 7), never: [] },
    ],
    [
      'in the background every 0.2 s',
      { parameters: { commit: 'background', autoCommitMs: 200 }, start: 10, twice: [], never: [8, 9] },
    ],
    [
      'every 0.2 s, of finished records only',
      { parameters: { commit: 'auto', autoCommitMs: 200, maxPollRecords: 1 }, start: 7, twice: [7], never: [] },
    ],
  ])('with commits %s', (_, { parameters, start, twice, never }) => {
    const run = runToResult(startWithBacklog(20, { maxPollRecords: 5, ...parameters }), 7);
    run.act({ do: 'crash', target: A }).runFor(30_000);
    const results = getResults(run);
    expect(getResults(run, B)).toEqual(range(start, 19));
    expect(results.filter((offset, index) => results.indexOf(offset) < index)).toEqual(twice);
    expect(range(0, 19).filter((offset) => !results.includes(offset))).toEqual(never);
    expect([run.metric('duplicates'), run.metric('lost')]).toEqual([twice.length, never.length]);
  });

  it('with offsets kept beside the results, repeats work but no effect', () => {
    const run = runToResult(startWithBacklog(20, { maxPollRecords: 5, commit: 'withResult' }), 7);
    run.act({ do: 'crash', target: A }).runFor(30_000);
    expect(getResults(run)).toEqual(range(0, 19));
    expect(run.metric('duplicatesIgnored')).toBe(3);
  });
});

describe('a third consumer joins two', () => {
  const join = (assignor: Params['assignor']) =>
    new StreamsRun({ assignor }, [{ atMs: 8_000, do: 'set', parameter: 'consumers', value: 3 }]).runUntil(20_000);

  it('with range, both give up everything', () => {
    const run = join('range');
    expect(getRevocations(run).sort()).toEqual([
      [A, 'rebalance', [0, 1]],
      [B, 'rebalance', [2]],
    ]);
    expect(Object.values(run.assignment)).toEqual([[0], [1], [2]]);
    expect(run.metric('rebalances')).toBe(1);
  });

  it('with cooperative sticky, one partition is given up, and assigned in a second rebalance', () => {
    const run = join('cooperativeSticky');
    expect(getRevocations(run)).toEqual([[A, 'moved', [2]]]);
    expect(run.all('rebalanceCompleted').map(({ data }) => data.assignment[2]?.partitions)).toEqual([
      undefined,
      [],
      [2],
    ]);
    expect(run.broken).toEqual([]);
  });
});

describe('one of two consumers goes', () => {
  const go = (how: 'crash' | 'terminate', assignor: Params['assignor']) =>
    new StreamsRun({ assignor, itemCount: 6 }, [{ atMs: 8_000, do: how, target: B }]).runUntil(20_000);

  it('killed: the other gives up its partitions after the session timeout, and gets all three', () => {
    const run = go('crash', 'range');
    expect(run.facts('memberRemoved')).toMatchObject([{ consumer: B, reason: 'sessionTimeout' }]);
    expect(getRevocations(run)).toEqual([[A, 'rebalance', [0, 1]]]);
    expect(run.times('partitionsRevoked')[0]).toBeGreaterThan(13_000);
    expect(run.assignment).toEqual({ [A]: [0, 1, 2] });
  });

  it('closed: the other hears of it at its next heartbeat', () => {
    const run = go('terminate', 'range');
    expect(getRevocations(run)).toEqual([
      [B, 'closed', [2]],
      [A, 'rebalance', [0, 1]],
    ]);
    expect(run.times('partitionsRevoked')[1]).toBeLessThanOrEqual(9_300);
    expect(run.assignment).toEqual({ [A]: [0, 1, 2] });
  });

  it('killed, with cooperative sticky: the survivor gives up nothing', () => {
    const run = go('crash', 'cooperativeSticky');
    expect(getRevocations(run)).toEqual([]);
    expect(run.assignment).toEqual({ [A]: [0, 1, 2] });
  });
});

describe('records of 1.5 s each', () => {
  const work = (parameters: Partial<Params>) =>
    startWithBacklog(12, {
      consumers: 1,
      processingMs: 1_300,
      maxPollRecords: 6,
      maxPollIntervalMs: 7_000,
      ...parameters,
    });

  it('loop for ever if a batch outlasts the poll interval', () => {
    const run = work({}).runTo('commitRefused').runTo('commitRefused').runTo('commitRefused').runFor(200);
    expect(getResults(run)).toEqual([...range(0, 5), ...range(0, 5), ...range(0, 5)]);
    expect(run.facts('commitRefused').map(({ error }) => error)).toEqual(Array(3).fill('unknownMember'));
    expect(getRevocations(run)).toEqual(Array(3).fill([A, 'lost', [0]]));
    expect(run.committed()).toBe(0);
  });

  it.each([{ maxPollRecords: 2 }, { maxPollIntervalMs: 20_000 }])(
    'are processed once, with no rebalance, with %j',
    (fix) => {
      const run = work(fix).runUntil(40_000);
      expect(getResults(run)).toEqual(range(0, 11));
      expect(run.metric('rebalances')).toBe(0);
    },
  );

  it('don’t loop with background commits, although the consumer is thrown out after each batch', () => {
    const run = work({ commit: 'background' }).runUntil(40_000);
    expect(getResults(run)).toEqual(range(0, 11));
    expect(run.facts('memberRemoved').map(({ reason }) => reason)).toEqual(['pollTimeout', 'pollTimeout']);
  });
});

it('a zombie finishes its batch, is refused, and only then learns that it has lost the partition', () => {
  const run = runToResult(startWithBacklog(15, { maxPollRecords: 5 }), 6).act({ do: 'pause', target: A });
  while (run.committed() < 15) run.runTo('offsetsCommitted');
  run.act({ do: 'resume', target: A }).runFor(10_000);
  expect(getResults(run)).toEqual([...range(0, 6), ...range(5, 14), 7, 8, 9]);
  expect(getResults(run, B)).toEqual(range(5, 14));
  expect(run.facts('commitRefused')).toMatchObject([
    { consumer: A, error: 'unknownMember', offsets: [{ offset: 10 }] },
  ]);
  expect(run.committed()).toBe(15);
  expect(run.times('partitionsRevoked', { reason: 'lost' })[0]).toBeGreaterThan(run.times('effectApplied').at(-1)!);
  expect(run.verdict('oneConsumerPerPartition').kind).toBe('broken');
});

it('a record that kills the process makes each life repeat the start of its batch', () => {
  const run = startWithBacklog(8, { consumers: 1, maxPollRecords: 5 });
  for (let life = 0; life < 3; life++)
    run.runTo('workStarted', { offset: 7 }).act({ do: 'crash', target: A }, { do: 'restart', target: A });
  expect(getResults(run)).toEqual([...range(0, 6), 5, 6, 5, 6]);
  expect(run.committed()).toBe(5);
});

describe('the committed offset is 5, and the log holds 28 to 79', () => {
  function overtake(offsetReset: Params['offsetReset']): StreamsRun {
    const run = new StreamsRun({ consumers: 1, partitions: 1, arrivalRatePerSecond: 0, processingMs: 1, offsetReset });
    const upload = (count: number) => run.act(...range(1, count).map(() => ({ do: 'submit' }) as const));
    upload(5).runUntil(5_000).act({ do: 'terminate', target: A }).runUntil(6_000);
    upload(23).runUntil(20_000);
    upload(52).act({ do: 'set', parameter: 'retentionMs', value: 10_000 }).runUntil(22_000);
    run.act({ do: 'set', parameter: 'retentionMs', value: 0 }, { do: 'restart', target: A }).runUntil(25_000);
    return upload(2).runUntil(60_000);
  }

  it.each([
    { to: 'latest', start: 80, lost: 75 },
    { to: 'earliest', start: 28, lost: 23 },
  ] as const)('$to starts at $start, and loses $lost without an error', ({ to, start, lost }) => {
    const run = overtake(to);
    expect(getResults(run)).toEqual([...range(0, 4), ...range(start, 81)]);
    expect([run.metric('lost'), run.metric('lag')]).toEqual([lost, 0]);
    expect(run.facts('pollFailed')).toEqual([]);
  });

  it('none reads nothing, and reports the error', () => {
    const run = overtake('none');
    expect(getResults(run)).toEqual(range(0, 4));
    expect(run.facts('pollFailed')[0]).toMatchObject({ partition: 0, offset: 5 });
  });
});
