import { describe, expect, it } from 'vitest';
import type { Fix } from '#engine/narration/fix.ts';
import { plainText } from '#engine/narration/wording.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { world } from '#worlds/streams/world.ts';
import { diagnose, getFixes, getFixReport, loadCase } from '../../../support/fixes.ts';

const TWICE = 'eachJobTakesEffectOnce';
const MINUTE_MS = 60_000;

const getFirstFix = (id: string, invariantId?: string) => getFixes(loadCase(id), invariantId)[0]!;
const getCause = (id: string) => plainText(diagnose(loadCase(id))[0]!.cause);
/** The shown and the folded fixes of all failures. */
const getOffered = (id: string, invariantId?: string) =>
  diagnose(loadCase(id), invariantId).flatMap(({ fixes, foldedFixes }) => [...fixes, ...foldedFixes]);
const getIds = (fixes: readonly Fix[]) => fixes.map(({ id }) => id);
const holds = ({ scenario }: Fix, invariantId: string) =>
  runScenario(scenario, world).promises.find(({ id }) => id === invariantId)!.kept !== false;

describe('a violated invariant', () => {
  const SLOW_ALBUM =
    's=six-consumers&set=consumers:2,arrivalRatePerSecond:1.5,processingMs:300,itemCount:20,idempotent:true&do=slowLink:consumer-1;result-store;2800@6000&until=90000';

  it.each([
    ['replay', TWICE, ['idempotent', 'offset-with-result']],
    ['crash-before-commit', TWICE, ['idempotent', 'offset-with-result']],
    ['poison-record', 'noLongWait', ['dead-letter-topic']],
    ['retry-topic', 'customerOrderKept', ['retry-in-place']],
    ['rebalance-loop', TWICE, ['smaller-batch', 'longer-poll-interval']],
    ['s=rebalance-loop&set=processingMs:1500,maxPollIntervalMs:4000', TWICE, ['smaller-batch', 'longer-poll-interval']],
    [SLOW_ALBUM, 'oneConsumerPerPartition', ['smaller-batch', 'longer-poll-interval']],
    ['zombie', TWICE, ['offset-with-result', 'idempotent']],
    ['overtaken', 'noJobLost', ['longer-retention']],
  ])('%s: %s holds after each of %j', (id, invariantId, fixIds) => {
    expect(getIds(getFixes(loadCase(id), invariantId).filter((fix) => holds(fix, invariantId)))).toEqual(fixIds);
  });

  // In this run, committing after each batch happens to remove the duplicates. A crash at another moment brings them back.
  it('“Commit after” is no cure for duplicates', () => {
    const changes = getOffered('crash-before-commit', TWICE).map((fix) => fix.changes);
    expect(changes).toEqual([{ idempotent: true }, { commit: 'withResult' }]);
  });

  it('“Commit after” comes with an idempotent write', () => {
    expect(getFirstFix('commit-first').changes).toEqual({ commit: 'after', idempotent: true });
  });

  it('a restart that makes the reset fail is no fix for a replay', () => {
    expect(getFixReport(loadCase('replay'), TWICE).actions).toEqual([]);
  });

  it('a fix that the user applied too late is still named', () => {
    const fixes = getOffered('s=rebalance-loop&do=set:maxPollRecords=2@27000', 'noLongWait');
    expect(getIds(fixes)).toEqual(['smaller-batch', 'longer-poll-interval']);
  });

  it('a scale-in that overloads the group is taken back', () => {
    const id = 's=six-consumers&set=consumers:3,processingMs:500&do=set:consumers=1@8000&until=40000';
    expect(getFirstFix(id, 'noLongWait').scenario.parameters.consumers).toBeGreaterThanOrEqual(3);
  });

  it('a longer retention is named although the records then wait longer, and says so', () => {
    const fix = getFirstFix('s=overtaken&do=stopAll@15500,startAll@35000', 'noJobLost');
    expect(fix.id).toBe('longer-retention');
    expect(fix.effect).toMatch(/wait/);
  });
});

describe('a run that violates no invariant', () => {
  it('a deploy is fixed by the kind of membership or rebalance, not by fewer consumers or rarer heartbeats', () => {
    const names = getOffered('rolling-deploy').flatMap(({ changes }) => Object.keys(changes));
    expect(['staticMembers', 'assignor']).toEqual(expect.arrayContaining(names));
  });

  it('a static member needs a session that outlasts its restart', () => {
    const fix = getFirstFix('s=static-members&set=sessionTimeoutMs:1500,heartbeatMs:300');
    expect(fix.changes).toEqual({ sessionTimeoutMs: 6_000 });
  });

  it('the partitions of a static member wait for it, unless it is an ordinary member', () => {
    const id =
      's=hot-key&set=hotKey:false,staticMembers:true,arrivalRatePerSecond:1.5&do=terminate:consumer-1;forMs=10000@5000';
    expect(getFirstFix(id).changes).toEqual({ staticMembers: false });
  });

  it.each([
    ['quick', 's=hot-key&set=hotKey:false'],
    [
      'slow',
      's=hot-key&set=hotKey:false,processingMs:1m,arrivalRatePerSecond:0.02,maxPollIntervalMs:5m,maxWaitMs:10m&until=600000',
    ],
  ])('a calm run with %s records has no failure', (_, id) => {
    expect(diagnose(loadCase(id))).toEqual([]);
  });
});

it('a fault that is still going on is not said to be over', () => {
  expect(getCause('s=hot-key&set=hotKey:false&do=crash:coordinator@10000')).toContain('has not ended after 30 s');
});

describe('the values and prices of fixes', () => {
  it('a batch of 500 six-minute records shrinks to one, and the max poll interval fits that one', () => {
    const id =
      's=hot-key&set=hotKey:false,processingMs:6m,maxPollRecords:500,maxPollIntervalMs:5m,arrivalRatePerSecond:0.01,itemCount:3&until=1500000';
    const { changes, price } = getFirstFix(id);
    expect(changes).toEqual({ maxPollRecords: 1, maxPollIntervalMs: 15 * MINUTE_MS });
    expect(price).toMatch(/rebalance timeout/);
  });

  it('a batch of 500 quick records shrinks, and the max poll interval stays', () => {
    const id =
      's=rebalance-loop&set=consumers:1,maxPollRecords:500,maxPollIntervalMs:1m,processingMs:1s,arrivalRatePerSecond:100,itemCount:100&until=150000';
    expect(getOffered(id).map(({ changes }) => changes)).toEqual([{ maxPollRecords: 20 }]);
  });

  it('a heartbeat that is rarer than a usual session is shortened', () => {
    const id =
      's=hot-key&set=hotKey:false,arrivalRatePerSecond:0.5,sessionTimeoutMs:45s,heartbeatMs:20m,maxPollIntervalMs:5m,commit:auto,autoCommitMs:1m&until=200000';
    expect(getOffered(id).map(({ changes }) => changes)).toEqual([{ heartbeatMs: 3_000 }]);
  });

  it('a very long session goes back to Kafka’s default', () => {
    const id = 's=idempotent-consumer&set=sessionTimeoutMs:5m,heartbeatMs:100s,maxPollIntervalMs:5m&until=400000';
    expect(getFirstFix(id).changes).toEqual({ sessionTimeoutMs: 45_000, heartbeatMs: 3_000 });
  });

  it.each([
    ['six-consumers', /never be removed.*Keys move/],
    ['s=six-consumers&set=consumers:3', /never remove.*order/],
    ['hot-key', /order/],
    ['overtaken', /new group replays/],
    ['poison-record', /outage turns healthy records/],
    ['commit-after', /same transaction/],
    ['rolling-deploy', /wait/],
  ])('the first fix of %s names its danger', (id, danger) => {
    expect(getFirstFix(id).price).toMatch(danger);
  });

  it('idle partitions get a consumer each before any partition is added', () => {
    expect(getFirstFix('s=six-consumers&set=consumers:2').changes).toEqual({ consumers: 3 });
  });

  it('consumers are added without partitions while there are enough of those', () => {
    expect(getFirstFix('s=six-consumers&set=consumers:2,partitions:6,processingMs:700').changes).toEqual({
      consumers: 6,
    });
  });
});

describe('public reports', () => {
  it('a record that outlasts the max poll interval gets a longer one, and never larger batches', () => {
    const fixes = getOffered('reports/k1-max-poll-dotnet-1228');
    expect(fixes[0]!.changes.maxPollIntervalMs).toBeGreaterThan(40_000);
    expect(fixes.filter(({ changes }) => 'maxPollRecords' in changes)).toEqual([]);
  });

  it.each(['reports/k2-rolling-deploy-109', 'reports/rebalance-waits'])('%s gets static members first', (id) => {
    expect(getOffered(id)[0]!.changes).toEqual({ staticMembers: true });
  });

  it('a hot key gets a finer key, and never more partitions', () => {
    expect(getOffered('reports/k3-hot-key-lago-6258').map(({ changes }) => changes)).toEqual([{ key: 'photo' }]);
  });

  it('a lag of uncommitted offsets is not blamed on the heartbeat', () => {
    const id = 'reports/scale-out-duplicates';
    expect(getOffered(id).map(({ changes }) => Object.keys(changes))).toEqual([['autoCommitMs']]);
    expect(getCause(id)).toMatch(/commit only every 30 s/);
  });
});
