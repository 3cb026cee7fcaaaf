import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { library } from '#worlds/streams/library/index.ts';
import { world } from '#worlds/streams/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const getPreset = (id: string) => library.find(({ preset }) => preset === id)!;

function play(id: string, changes: Parameters = {}): WorldRun {
  const { parameters, script, seed, untilMs } = getPreset(id);
  return new WorldRun(world, { ...parameters, ...changes }, script, seed).runUntil(untilMs);
}

const getBroken = (run: WorldRun) => world.checkers.flatMap(({ id }) => (run.verdict(id).kind === 'broken' ? id : []));
const getRepeated = (run: WorldRun) => run.facts('effectApplied', { times: 2 }).map(({ itemId }) => Number(itemId));
const getCustomer = (run: WorldRun, itemId: unknown) => run.facts('recordAppended', { itemId })[0]!.customer;

describe('what the texts say beyond their metrics', () => {
  it('crash-before-commit repeats the records since the last commit', () => {
    expect(getRepeated(play('crash-before-commit')).sort((a, b) => a - b)).toEqual([8, 10, 11, 13]);
  });

  it('six-consumers does exactly what three do, and three never work', () => {
    const six = play('six-consumers');
    expect(six.metric('completions')).toBe(play('six-consumers', { consumers: 3 }).metric('completions'));
    expect(new Set(six.facts('workStarted').map(({ address }) => address)).size).toBe(3);
  });

  it('hot-key gives all of Ada’s records to one consumer', () => {
    const run = play('hot-key');
    const hers = run.facts('workStarted').filter(({ itemId }) => getCustomer(run, itemId) === 'Ada');
    expect(new Set(hers.map(({ address }) => address)).size).toBe(1);
  });

  it('poison-record holds up Ben and Cleo, and nobody else', () => {
    const run = play('poison-record');
    const done = new Set(run.facts('effectApplied').map(({ itemId }) => itemId));
    const stuck = run.facts('recordAppended').filter(({ itemId, atMs }) => atMs < 50_000 && !done.has(itemId));
    expect(stuck[0]).toMatchObject({ itemId: 8, customer: 'Ben' });
    expect(new Set(stuck.map(({ customer }) => customer))).toEqual(new Set(['Ben', 'Cleo']));
  });

  it('retry-topic lets Ben’s record 14 overtake his record 8', () => {
    const run = play('retry-topic');
    const bens = run.facts('effectApplied').filter(({ itemId }) => getCustomer(run, itemId) === 'Ben');
    expect(bens.slice(0, 3).map(({ itemId }) => itemId)).toEqual([2, 14, 8]);
  });

  it('rebalance-loop keeps up without the stop, and with it overruns in batches of 4 × 1.4 s', () => {
    const calm = new WorldRun(world, getPreset('rebalance-loop').parameters).runUntil(60_000);
    expect([getBroken(calm), calm.metric('rebalances')]).toEqual([[], 0]);
    const run = play('rebalance-loop');
    expect(new Set(run.facts('pollIntervalExceeded').map(({ batchSize }) => batchSize))).toEqual(new Set([4]));
    const [first, second] = run
      .facts('workStarted')
      .filter(({ atMs, address }) => atMs > 11_000 && address === 'consumer-1');
    expect(second!.atMs - first!.atMs).toBeCloseTo(1_400);
  });

  it('zombie repeats record 8, and the refused commit is the paused consumer’s', () => {
    const run = play('zombie');
    expect(getRepeated(run)).toEqual([8]);
    expect(run.facts('commitRefused')).toMatchObject([{ consumer: 'consumer-1' }]);
  });

  it('overtaken loses 7 records with the offset reset “Earliest”', () => {
    expect(play('overtaken', { offsetReset: 'earliest' }).metric('lost')).toBe(7);
  });
});

/** `max` is the most that the metric may be at the end. `stillBroken` lists the invariants that are still violated. */
const FIXES: readonly { id: string; fix: Parameters; metric: string; max: number; stillBroken: string[] }[] = [
  { id: 'replay', fix: { idempotent: true }, metric: 'duplicates', max: 0, stillBroken: [] },
  { id: 'crash-before-commit', fix: { commit: 'withResult' }, metric: 'duplicates', max: 0, stillBroken: [] },
  { id: 'six-consumers', fix: { partitions: 6 }, metric: 'lag', max: 6, stillBroken: [] },
  { id: 'hot-key', fix: { key: 'photo' }, metric: 'lag', max: 6, stillBroken: ['customerOrderKept'] },
  { id: 'poison-record', fix: { onFailure: 'deadLetter' }, metric: 'lag', max: 2, stillBroken: [] },
  { id: 'retry-topic', fix: { onFailure: 'block' }, metric: 'lag', max: 2, stillBroken: [] },
  { id: 'one-more-joins', fix: { assignor: 'cooperativeSticky' }, metric: 'revocations', max: 1, stillBroken: [] },
  { id: 'rebalance-loop', fix: { maxPollRecords: 2 }, metric: 'refusedCommits', max: 0, stillBroken: [] },
  { id: 'rebalance-loop', fix: { maxPollIntervalMs: 10_000 }, metric: 'refusedCommits', max: 0, stillBroken: [] },
  {
    id: 'zombie',
    fix: { commit: 'withResult' },
    metric: 'duplicates',
    max: 0,
    stillBroken: ['oneConsumerPerPartition'],
  },
  { id: 'rolling-deploy', fix: { staticMembers: true }, metric: 'rebalances', max: 0, stillBroken: [] },
  { id: 'overtaken', fix: { retentionMs: 20_000 }, metric: 'lost', max: 0, stillBroken: [] },
];

describe('fixes', () => {
  it.each(FIXES)('$id is fixed by $fix', ({ id, fix, metric, max, stillBroken }) => {
    const run = play(id, fix);
    expect(run.metric(metric)).toBeLessThanOrEqual(max);
    expect(getBroken(run)).toEqual(stillBroken);
  });

  it.each([
    ['rebalance-loop', 'maxPollRecords', 2],
    ['rebalance-loop', 'maxPollIntervalMs', 10_000],
    ['poison-record', 'onFailure', 'deadLetter'],
    ['hot-key', 'key', 'photo'],
  ])('%s recovers when %s is changed while the trouble lasts', (id, parameter, value) => {
    const { parameters, script } = getPreset(id);
    const run = new WorldRun(world, parameters, [...script, { atMs: 25_000, do: 'set', parameter, value }]);
    expect(run.runUntil(25_000).metric('lag')).toBeGreaterThan(9);
    expect(run.runUntil(150_000).metric('lag')).toBeLessThanOrEqual(6);
  });
});
