import { describe, expect, it } from 'vitest';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { range, StreamsRun, type StreamsScript } from '../../../support/streams.ts';

const [A, B, C] = ['consumer-1', 'consumer-2', 'consumer-3'];
const PHOTOS = 24;
const ADD_THIRD = { do: 'set', parameter: 'consumers', value: 3 } as const;

const start = (parameters: Partial<Params> = {}, script: StreamsScript = []) =>
  new StreamsRun({ itemCount: PHOTOS, ...parameters }, script);

/** Runs on, and expects a stable group that has done and committed everything. */
function expectDrained(run: StreamsRun): void {
  run.runFor(60_000);
  expect(run.group.isRebalancing).toBe(false);
  expect(Object.values(run.assignment).flat().sort()).toEqual(range(0, run.view.parameters.partitions - 1));
  expect(['completions', 'lost', 'lag'].map((id) => run.metric(id))).toEqual([PHOTOS, 0, 0]);
}

const getRemovals = (run: StreamsRun) => run.all('memberRemoved').map(({ data }) => [data.consumer, data.reason]);

describe('polls', () => {
  it('take a batch partition by partition, and begin each with the next partition', () => {
    const run = start({ consumers: 1, itemCount: 9, arrivalRatePerSecond: 100 });
    run.act({ do: 'pause', target: A, forMs: 1_000 }).runUntil(10_000);
    const batches = run.all('batchFetched').map(({ data }) => data.records.map((r) => `${r.partition}:${r.offset}`));
    expect(batches).toEqual([['0:0', '0:1', '0:2', '1:0'], ['1:1', '1:2', '2:0', '2:1'], ['2:2']]);
  });

  it('never hand out a partition that was given up while the fetch was on its way', () => {
    const run = start({ assignor: 'cooperativeSticky', consumers: 1, arrivalRatePerSecond: 0 }).runUntil(2_000);
    run.act({ do: 'delay', kind: 'joined', to: A, byMs: 700 }, ADD_THIRD).runTo('rebalanceCompleted');
    // On resuming, it gets an empty answer and its new assignment at once, and fetches after each.
    run.act({ do: 'pause', target: A, forMs: 1_500 }).runFor(900);
    run.act(...range(1, 3).map(() => ({ do: 'submit' }) as const)).runFor(10_000);
    const workers = run.all('workStarted').map(({ address, data }) => [address, data.partition]);
    expect(workers.sort()).toEqual([
      [A, 0],
      [B, 1],
      [C, 2],
    ]);
  });
});

describe('clean stops', () => {
  const modes = ['before', 'after', 'auto', 'background', 'withResult'] as const;

  it.each(modes)('repeat and lose nothing with the commit mode %s', (commit) => {
    const run = start({ commit, consumers: 3, arrivalRatePerSecond: 3 }, [{ atMs: 3_000, do: 'deploy' }]);
    expectDrained(run);
    expect(run.broken).toEqual([]);
  });

  it.each([
    { staticMembers: false, count: 6 },
    { staticMembers: true, count: 0 },
  ])('of three consumers, static: $staticMembers, take $count rebalances', ({ staticMembers, count }) => {
    const run = start({ consumers: 3, staticMembers }, [{ atMs: 3_000, do: 'deploy', downMs: 2_000, gapMs: 3_000 }]);
    expectDrained(run);
    expect(run.metric('rebalances')).toBe(count);
  });
});

it('a clean stop takes back a background commit that is on its way past a failed record', () => {
  const parameters = { commit: 'background', autoCommitMs: 200, processingMs: 100, maxPollRecords: 1 } as const;
  const run = start({ ...parameters, consumers: 1, partitions: 1, poisonItems: [3] });
  run.runUntil(2_299.999).act({ do: 'terminate', target: A }).runUntil(5_000);
  expect([run.committed(), run.metric('lost')]).toEqual([2, 0]);
});

describe('a consumer that is back within its session timeout', () => {
  const RESTART: StreamsScript = [
    { atMs: 5_000, do: 'crash', target: A },
    { atMs: 6_000, do: 'restart', target: A },
  ];

  it('is a new member if dynamic, and the rebalance waits for its old session to end', () => {
    const run = start({}, RESTART).runUntil(9_000);
    expect(Object.keys(run.assignment)).toEqual([A, `${A}.2`, B]);
    expect(run.group.isRebalancing).toBe(true);
    expectDrained(run);
    expect(getRemovals(run)).toEqual([[A, 'sessionTimeout']]);
    expect(run.metric('rebalances')).toBe(1);
  });

  it('gets its partitions in the same generation if static', () => {
    const run = start({ staticMembers: true }, RESTART);
    expectDrained(run);
    expect(run.facts('memberReturned')).toMatchObject([{ consumer: A, partitions: [0, 1] }]);
    expect(run.group.generation).toBe(1);
  });
});

describe('a static member', () => {
  it('is removed only by the session timeout, even after a clean stop', () => {
    const run = start({ staticMembers: true }, [{ atMs: 5_000, do: 'terminate', target: A }]);
    expectDrained(run);
    expect(getRemovals(run)).toEqual([[A, 'sessionTimeout']]);
  });

  it('that misses the max poll interval can’t commit either, and repeats its batch', () => {
    const slow = {
      consumers: 1,
      partitions: 1,
      arrivalRatePerSecond: 100,
      processingMs: 1_200,
      maxPollIntervalMs: 5_000,
    };
    const run = start({ ...slow, staticMembers: true }).runTo('commitRefused');
    const committed = run.committed();
    run.runTo('commitRefused').runTo('commitRefused');
    expect([run.committed(), run.metric('duplicates'), run.metric('rebalances')]).toEqual([committed, 8, 0]);
  });

  it('that misses an eager rebalance stays in the group, and holds up only its new share', () => {
    const script: StreamsScript = [
      { atMs: 2_000, do: 'crash', target: A },
      { atMs: 3_000, ...ADD_THIRD },
    ];
    const run = start({ staticMembers: true, sessionTimeoutMs: 45_000 }, script).runUntil(14_000);
    expect(run.assignment).toEqual({ [A]: [0], [B]: [1], [C]: [2] });
    expectDrained(run.act({ do: 'restart', target: A }));
  });
});

it('a rebalance ends after the max poll interval without a dynamic member that has not rejoined', () => {
  const script: StreamsScript = [
    { atMs: 2_000, do: 'crash', target: A },
    { atMs: 3_000, ...ADD_THIRD },
  ];
  const run = start({ sessionTimeoutMs: 45_000 }, script);
  expectDrained(run);
  expect(run.facts('memberRemoved')).toMatchObject([{ consumer: A, reason: 'rebalanceTimeout', atMs: 13_100 }]);
});

describe('between the two rounds of a cooperative rebalance', () => {
  it.each([A, B, C, 'coordinator'].flatMap((target) => [false, true].map((isStatic) => [target, isStatic] as const)))(
    'a crash of %s (static: %s) leaves no partition without an owner',
    (target, staticMembers) => {
      const run = start({ assignor: 'cooperativeSticky', staticMembers }).runUntil(4_000);
      run.act(ADD_THIRD).runTo('rebalanceCompleted');
      expect(run.all('rebalanceCompleted').at(-1)?.data.withheld).toEqual([2]);
      expectDrained(run.act({ do: 'crash', target }).runFor(1_000).act({ do: 'restart', target }));
      expect(run.verdict('oneConsumerPerPartition').kind).toBe('kept');
    },
  );
});

describe('messages', () => {
  const SCRIPT: StreamsScript = [
    { atMs: 4_000, ...ADD_THIRD },
    { atMs: 12_000, do: 'terminate', target: B },
  ];
  const kinds = ['submit', 'submitted', 'fetch', 'records', 'join', 'heartbeat', 'commit', 'ok', 'leave'] as const;

  describe.each(['range', 'cooperativeSticky'] as const)('with %s', (assignor) => {
    it.each(kinds)('a lost or late %s repeats nothing', (kind) => {
      for (const fault of [{ do: 'drop' }, { do: 'delay', byMs: 4_500 }] as const) {
        const run = start({ assignor }, [{ atMs: 3_900, kind, ...fault }, ...SCRIPT]);
        expectDrained(run);
        expect([run.broken, run.metric('arrivals')]).toEqual([[], PHOTOS]);
      }
    });
  });

  it.each([
    ['range', false],
    ['cooperativeSticky', true],
  ] as const)('a lost assignment is asked for again; with %s, commits fail meanwhile: %s', (assignor, fails) => {
    const run = start({ assignor }, [{ atMs: 3_900, do: 'drop', kind: 'joined' }, ...SCRIPT]);
    expectDrained(run);
    expect(run.facts('commitRefused')).toEqual([]);
    expect(run.facts('commitFailed').length > 0).toBe(fails);
  });

  it('a lost leave costs the session timeout', () => {
    const run = start({}, [{ atMs: 0, do: 'drop', kind: 'leave' }, ...SCRIPT]);
    expectDrained(run);
    expect(getRemovals(run)).toEqual([[B, 'sessionTimeout']]);
  });

  it('a commit that a later one has overtaken does not move the offset back', () => {
    const run = start({ partitions: 1, itemCount: 4 }, [{ atMs: 0, do: 'delay', kind: 'commit', byMs: 9_000 }]);
    expect(run.runUntil(15_000).committed()).toBe(4);
  });

  it('a join that a later one has overtaken starts no rebalance', () => {
    const run = start({}, [{ atMs: 0, do: 'delay', kind: 'join', from: C, byMs: 15_000 }, ...SCRIPT]);
    expectDrained(run);
    expect(run.metric('rebalances')).toBe(2);
  });

  it('a leave that arrives after its sender has rejoined removes nobody', () => {
    const run = start({ consumers: 1, itemCount: 1, processingMs: 3_000, maxPollIntervalMs: 2_000 });
    run.act({ do: 'delay', kind: 'leave', byMs: 5_000 }).runUntil(20_000);
    expect([run.facts('pollIntervalExceeded').length, getRemovals(run)]).toEqual([1, []]);
  });

  it.each([
    ['after', 1],
    ['withResult', 0],
  ] as const)('a lost answer from the album, with %s, makes %i duplicates', (commit, count) => {
    const run = start({ commit }, [{ atMs: 3_000, do: 'drop', kind: 'stored' }]);
    expectDrained(run);
    expect(run.metric('duplicates')).toBe(count);
  });
});

describe('an outage of 4 s', () => {
  it.each(['broker', 'coordinator', 'result-store'])('of the %s loses nothing, and removes nobody', (target) => {
    const run = start({}, [
      { atMs: 4_050, do: 'crash', target },
      { atMs: 8_050, do: 'restart', target },
    ]);
    expectDrained(run);
    expect([run.broken, run.metric('rebalances')]).toEqual([[], 0]);
  });
});

describe('after a restart', () => {
  const restart = (target: string, atMs: number): StreamsScript => [
    { atMs, do: 'crash', target },
    { atMs: atMs + 500, do: 'restart', target },
  ];

  it('the coordinator removes a member that never reports again, one session timeout later', () => {
    const script: StreamsScript = [{ atMs: 3_000, do: 'crash', target: A }, ...restart('coordinator', 4_000)];
    const run = start({ sessionTimeoutMs: 6_000 }, script);
    expectDrained(run);
    expect(run.facts('memberRemoved')).toMatchObject([{ consumer: A, reason: 'sessionTimeout', atMs: 10_500 }]);
  });

  it('the coordinator ends a rebalance that was in progress, one max poll interval later', () => {
    const script: StreamsScript = [
      { atMs: 2_000, do: 'crash', target: A },
      { atMs: 3_000, ...ADD_THIRD },
      ...restart('coordinator', 4_000),
    ];
    const run = start({ sessionTimeoutMs: 45_000, maxPollIntervalMs: 8_000 }, script);
    expectDrained(run);
    expect(run.facts('memberRemoved')).toMatchObject([{ consumer: A, reason: 'rebalanceTimeout', atMs: 12_500 }]);
  });

  it('the broker still deletes the records that are past the retention', () => {
    const script: StreamsScript = [{ atMs: 0, do: 'crash', target: A }, ...restart('broker', 3_000)];
    const run = start({ consumers: 1, itemCount: 2, retentionMs: 5_000 }, script).runUntil(10_000);
    expect(run.all('recordsExpired').flatMap(({ data }) => data.itemIds)).toEqual([1, 2]);
  });
});

describe('a request that is resent because its reply was lost', () => {
  const loseReply = (kind: 'forwarded' | 'submitted' | 'joined') => ({ atMs: 0, do: 'drop', kind }) as const;
  const countSent = (run: StreamsRun, kind: string) =>
    run.all('messageSent').filter(({ data }) => data.message.kind === kind).length;

  it.each([
    { onFailure: 'deadLetter', to: 'deadLetters' },
    { onFailure: 'retryTopic', to: 'retryTopic' },
  ] as const)('forwards a failed record to $to only once', ({ onFailure, to }) => {
    const run = start({ onFailure, poisonItems: [8], poisonFailures: 1 }, [loseReply('forwarded')]).runUntil(40_000);
    expect(countSent(run, 'forward')).toBe(2);
    expect(run.facts('recordForwarded')).toMatchObject([{ itemId: 8, to }]);
  });

  it('makes one dead letter even if the broker restarts in between', () => {
    const run = start({ onFailure: 'deadLetter', poisonItems: [8] }, [loseReply('forwarded')]).runTo('recordForwarded');
    run.runFor(200).act({ do: 'crash', target: 'broker' }, { do: 'restart', target: 'broker' }).runFor(20_000);
    expect(countSent(run, 'forward')).toBe(2);
    expect(run.facts('recordForwarded')).toHaveLength(1);
  });

  it.each(['deadLetter', 'retryTopic'] as const)(
    'with %s, ignores a forward that a later one overtook',
    (onFailure) => {
      const parameters = { onFailure, consumers: 1, poisonItems: [2, 3], poisonFailures: 1 };
      const run = start(parameters, [{ atMs: 0, do: 'delay', kind: 'forward', byMs: 20_000 }]).runUntil(40_000);
      expect(countSent(run, 'forward')).toBe(3);
      expect(run.facts('recordForwarded')).toMatchObject([{ itemId: 2 }, { itemId: 3 }]);
    },
  );

  it('appends a submitted record only once', () => {
    const run = start({ itemCount: 1 }, [loseReply('submitted')]).runUntil(20_000);
    expect(countSent(run, 'submit')).toBe(2);
    expect(run.facts('recordAppended')).toHaveLength(1);
  });

  it('gets a member its assignment without another rebalance', () => {
    const run = start({ consumers: 1 }, [loseReply('joined')]);
    expectDrained(run);
    expect(countSent(run, 'join')).toBe(2);
    expect(run.group.generation).toBe(1);
  });
});

describe('while the coordinator is down for 16 s', () => {
  const outage: StreamsScript = [
    { atMs: 1_000, do: 'crash', target: 'coordinator' },
    { atMs: 17_000, do: 'restart', target: 'coordinator' },
  ];

  it.each(['auto', 'background'] as const)('the work goes on with the commit mode %s', (commit) => {
    const run = start({ commit }, outage).runUntil(17_000);
    expect(run.metric('completions')).toBeGreaterThanOrEqual(20);
    expectDrained(run);
    expect([run.broken, run.metric('rebalances')]).toEqual([[], 0]);
  });

  it('a consumer that commits after each batch waits', () => {
    expect(start({ commit: 'after' }, outage).runUntil(17_000).metric('completions')).toBe(2);
  });

  it('a consumer that is told to stop still waits for its last automatic commit', () => {
    const run = start({ commit: 'auto' }, outage).runUntil(4_000).act({ do: 'terminate', target: A });
    expectDrained(run);
    expect(run.metric('duplicates')).toBe(0);
  });
});

it('a consumer that can’t reach the coordinator goes on fetching, and is named as the one too many', () => {
  const run = start({ commit: 'background', partitions: 1 }, [{ atMs: 2_000, do: 'cut', from: A, to: 'coordinator' }]);
  expect(run.runUntil(30_000).verdict('oneConsumerPerPartition')).toMatchObject({
    because: expect.stringContaining(`Although ${B} had taken over partition 0, ${A} worked`),
  });
});

it('wiping the broker’s disk loses the records that were waiting', () => {
  const run = start({ consumers: 1, itemCount: 5 }, [{ atMs: 0, do: 'crash', target: A }]).runUntil(5_000);
  run.act({ do: 'crash', target: 'broker' }, { do: 'wipeDisk', target: 'broker' });
  expect([run.metric('lost'), run.metric('lag')]).toEqual([5, 0]);
});

describe('resetOffsets', () => {
  const stopAll = (parameters: Partial<Params>) =>
    start(parameters)
      .runUntil(20_000)
      .act({ do: 'terminate', target: A, forMs: 3_000 }, { do: 'terminate', target: B })
      .runFor(1_000);

  it('is refused while the group has members', () => {
    const run = start().runUntil(20_000).act({ do: 'resetOffsets' });
    expect([run.facts('commandMissed').length, run.metric('lag')]).toEqual([1, 0]);
  });

  it.each<[Partial<Params>, number]>([
    [{}, PHOTOS],
    [{ idempotent: true }, 0],
    [{ commit: 'withResult' }, 0],
  ])('replays the log, with %j as %i duplicates', (parameters, duplicates) => {
    const run = stopAll(parameters).act({ do: 'resetOffsets' });
    expect(run.metric('lag')).toBe(PHOTOS);
    expectDrained(run);
    expect([run.facts('workFinished').length, run.metric('duplicates')]).toEqual([2 * PHOTOS, duplicates]);
  });

  it('stays within each log', () => {
    expect(stopAll({}).act({ do: 'resetOffsets', offset: 1_000 }).committed()).toBe(PHOTOS / 3);
    const run = stopAll({ retentionMs: 10_000 }).act({ do: 'resetOffsets' });
    expect(run.committed()).toBe(run.all('recordsExpired').findLast(({ data }) => data.partition === 0)?.data.start);
  });

  it('brings back a record that was skipped', () => {
    const run = stopAll({ poisonItems: [8], onFailure: 'skip' });
    expect(run.metric('lost')).toBe(1);
    expectDrained(run.act({ do: 'set', parameter: 'poisonItems', value: [] }, { do: 'resetOffsets' }));
  });
});

describe('when record 8 fails', () => {
  const fail = (parameters: Partial<Params>) => start({ poisonItems: [8], ...parameters }).runUntil(40_000);

  const NOTHING = { lost: 0, lag: 0, retries: 0, deadLetters: 0 };

  it.each<[Partial<Params>, { completions: number; broken: string[] } & Partial<typeof NOTHING>]>([
    [{ onFailure: 'block' }, { completions: 18, lag: 6, broken: ['noLongWait'] }],
    [
      { onFailure: 'block', commit: 'before' },
      { completions: 18, lag: 6, broken: ['noLongWait'] },
    ],
    [
      { onFailure: 'block', poisonFailures: 2 },
      { completions: 24, broken: [] },
    ],
    [{ onFailure: 'skip' }, { completions: 23, lost: 1, broken: ['noJobLost'] }],
    [{ onFailure: 'deadLetter' }, { completions: 23, deadLetters: 1, broken: [] }],
    [{ onFailure: 'retryTopic' }, { completions: 23, retries: 2, deadLetters: 1, broken: [] }],
    [
      { onFailure: 'retryTopic', poisonFailures: 1 },
      { completions: 24, retries: 1, broken: ['customerOrderKept'] },
    ],
  ])('with %j', (parameters, { broken, ...counts }) => {
    const run = fail(parameters);
    if (parameters.commit === 'before') run.runTo('partitionBlocked').runTo('offsetsCommitted');
    for (const [id, count] of Object.entries({ ...NOTHING, ...counts })) expect(run.metric(id), id).toBe(count);
    expect(run.broken).toEqual(broken);
  });

  it('the first member reads it from the retry topic after 4 s', () => {
    const run = fail({ onFailure: 'retryTopic', poisonFailures: 1, consumers: 3 });
    const [first, second] = run.facts('workStarted', { itemId: 8 });
    expect([first, second]).toMatchObject([{ address: B }, { address: A, partition: 'retry' }]);
    expect(second!.atMs - run.times('recordForwarded')[0]!).toBeGreaterThanOrEqual(4_000);
  });
});
