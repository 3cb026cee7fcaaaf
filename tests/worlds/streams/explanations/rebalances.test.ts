import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { library } from '#worlds/streams/library/index.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { StreamsRun, type StreamsScript } from '../../../support/streams.ts';

const longBatch: Scenario = JSON.parse(
  readFileSync(new URL('../../../cases/reports/cooperative-long-batch.json', import.meta.url), 'utf8'),
);

const start = ({ parameters, script }: Scenario, changes: Partial<Params> = {}) =>
  new StreamsRun({ ...parameters, ...changes }, script as StreamsScript);

describe('a third consumer joins during batches of 8 s, as observed with Kafka’s Java client', () => {
  const play = (changes: Partial<Params> = {}) => start(longBatch, changes).runUntil(longBatch.untilMs);

  it('with the cooperative assignor and a session of 6 s, the group never settles and repeats work', () => {
    const run = play();
    expect(run.metric('completions')).toBeLessThan(90);
    expect(run.metric('duplicates')).toBeGreaterThan(0);
    expect(run.times('memberRemoved', { reason: 'sessionTimeout' }).at(-1)).toBeGreaterThan(longBatch.untilMs - 20_000);
  });

  it.each<Partial<Params>>([{ sessionTimeoutMs: 20_000 }, { assignor: 'range' }])(
    'with %j, nobody is removed and each record is processed once',
    (changes) => {
      const run = play(changes);
      expect(run.facts('memberRemoved')).toEqual([]);
      expect([run.metric('completions'), run.metric('duplicates')]).toEqual([90, 0]);
    },
  );
});

describe('a cooperative member whose join is pending', () => {
  const A = 'consumer-1';

  it.each(['before', 'after', 'auto', 'background', 'withResult'] as const)(
    'works, but sends no heartbeat (AbstractCoordinator) and no commit (ConsumerCoordinator), with the commit mode %s',
    (commit) => {
      const run = start(longBatch, { commit, sessionTimeoutMs: 20_000 }).runUntil(10_000);
      const joinedMs = run.runTo('memberJoined', { consumer: A }).nowMs;
      const isPending = ({ address, atMicros }: { address: string; atMicros: number }) =>
        address === A && atMicros >= joinedMs * 1_000;
      run.runTo('assignmentDeferred').runUntil(joinedMs + 7_900);
      const sent = run.all('messageSent').filter(isPending);
      expect(new Set(sent.map(({ data }) => data.message.kind))).toEqual(new Set(['store']));
      run.runFor(1_000);
      expect(run.all('commitFailed').some(isPending)).toBe(commit !== 'auto' && commit !== 'background');
      expect(
        run.all('offsetsCommitted').some(({ atMicros, data }) => isPending({ address: data.consumer, atMicros })),
      ).toBe(true);
    },
  );

  it('is not held to the max poll interval, which the disabled HeartbeatThread checks', () => {
    const run = start(longBatch, { sessionTimeoutMs: 45_000, maxPollIntervalMs: 10_000 }).runTo('assignmentDeferred');
    run.act({ do: 'set', parameter: 'processingMs', value: 5_000 }).runFor(16_000);
    expect(run.facts('pollIntervalExceeded')).toEqual([]);
  });
});

describe('each rebalance begins one generation, as in GroupCoordinator.onCompleteJoin', () => {
  it.each([...library, longBatch])('throughout “$title”', (scenario) => {
    const run = start(scenario);
    for (let ms = 1_000; ms <= scenario.untilMs; ms += 500) {
      const { generation, isRebalancing } = run.runUntil(ms).group;
      // The metric leaves out the rebalance that forms the group, and counts one that is under way.
      expect(run.metric('rebalances'), `at ${ms} ms`).toBe(Math.max(0, generation - 1 + Number(isRebalancing)));
    }
  });

  it.each(['terminate', 'crash'] as const)('also when the only member goes by %s', (fault) => {
    const run = new StreamsRun({ consumers: 1 }, [{ atMs: 3_000, do: fault, target: 'consumer-1' }]).runUntil(12_000);
    expect(run.group).toMatchObject({ generation: 2, members: [], isRebalancing: false });
    expect(run.metric('rebalances')).toBe(1);
  });
});

it('the commit on a timer loses at most one record with batches of 1, like librdkafka’s enable.auto.offset.store', () => {
  const countLost = (maxPollRecords: number) => {
    const parameters = { commit: 'background', autoCommitMs: 200, consumers: 1, arrivalRatePerSecond: 100 } as const;
    const run = new StreamsRun({ ...parameters, itemCount: 20, processingMs: 2_000, maxPollRecords })
      .runUntil(3_000)
      .runTo('batchFetched');
    return run.runFor(400).act({ do: 'crash', target: 'consumer-1' }).runFor(1_000).metric('lost');
  };
  expect([countLost(1), countLost(4)]).toEqual([1, 4]);
});
