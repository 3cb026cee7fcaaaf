import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getAvailableActions } from '#page/features/details/Actions/availableActions.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const onDatabase = (atMs: number, ...verbs: string[]) => verbs.map((verb) => ({ atMs, do: verb, target: 'database' }));
const failover = (atMs: number) => ({ atMs, do: 'failover' });
const set = (atMs: number, parameter: string, value: string | number) => ({ atMs, do: 'set', parameter, value });

type Case = { name: string; settings?: object; script: ScenarioEntry[] };

describe('reads', () => {
  const UPLOADS = { task: 'upload', autoCommit: true, replicaLagMs: 3_000, itemCount: 8, processingMs: 500 };
  const runWith = (settings: object, script: ScenarioEntry[] = []) =>
    new WorldRun(world, { ...UPLOADS, ...settings }, script).runUntil(80_000);

  it.each([
    { settings: { readFrom: 'anyReplica' }, outcome: 'stale', done: 5 },
    { settings: { readFrom: 'anyReplica', waitForReplica: true }, outcome: 'fresh', done: 8 },
    { settings: { readFrom: 'session' }, outcome: 'retried', done: 8 },
    { settings: { readFrom: 'session', autoCommit: false }, outcome: 'retried', done: 8 },
    { settings: { readFrom: 'session', publishing: 'outbox', inbox: true }, outcome: 'retried', done: 8 },
  ])('2, 5 and 8 are $outcome with $settings', ({ settings, outcome, done }) => {
    const run = runWith(settings);
    expect(run.facts('replicaRead')).toMatchObject([2, 5, 8].map((itemId) => ({ itemId, outcome })));
    expect(run.metric('jobsDone')).toBe(done);
  });

  it('ignore the token of a queued job once any replica may answer', () => {
    const [queuedMs] = runWith({ readFrom: 'session' }).times('jobQueued', { itemId: 2 });
    const run = runWith({ readFrom: 'session' }, [set(queuedMs!, 'readFrom', 'anyReplica')]);
    expect(run.metric('staleReads')).toBe(3);
  });

  it('follow a single insert whose reply was lost with the connection', () => {
    const [savedMs] = runWith({}).times('rowCommitted');
    const loseReply = { atMs: savedMs! - 1, do: 'drop', from: 'database' };
    const run = runWith({}, [loseReply, ...onDatabase(savedMs! + 50, 'crash', 'restart')]);
    expect(run.facts('programRestarted')[0]).toMatchObject({ address: 'web-app', itemId: 1 });
    expect(run.metric('jobsDone')).toBe(8);
  });
});

describe('a failover', () => {
  /** The commit is at 1.6 s. It reaches the replica at 2.6 s, and the receipt is back at 3.6 s. */
  const LIKE = { task: 'count', counting: 'atomic', apps: 1, itemCount: 1, replicaLagMs: 1_000 };
  const WAITING = { waitForReplica: true };
  const LOST = { counted: 0, lost: 1, duplicates: 0 };
  const ONCE = { counted: 1, lost: 0, duplicates: 0 };
  const TWICE = { counted: 2, lost: 0, duplicates: 1 };

  it.each<Case & { likes: object }>([
    { name: 'before the copy', script: [failover(2_000)], likes: LOST },
    { name: 'with the reply in flight', script: [failover(1_650)], likes: LOST },
    { name: 'after the copy', script: [failover(2_700)], likes: ONCE },
    { name: 'after a restart', script: [...onDatabase(1_800, 'crash', 'restart'), failover(2_300)], likes: ONCE },
    {
      name: 'after a lost reply',
      script: [{ atMs: 1_550, do: 'drop', from: 'database' }, failover(2_000)],
      likes: ONCE,
    },
    {
      name: 'that overtakes the reply',
      script: [{ atMs: 1_550, do: 'delay', from: 'database', byMs: 9_000 }, failover(2_000)],
      likes: ONCE,
    },
    {
      name: 'that a crash interrupts',
      script: [failover(2_000), ...onDatabase(3_000, 'crash', 'restart')],
      likes: LOST,
    },
    {
      name: 'to a replica that a script added',
      settings: { replicaLagMs: 0 },
      script: [set(0, 'replicaLagMs', 1_000), failover(2_000)],
      likes: LOST,
    },
    { name: 'before an awaited copy', settings: WAITING, script: [failover(2_000)], likes: ONCE },
    { name: 'before an awaited receipt', settings: WAITING, script: [failover(3_500)], likes: TWICE },
    { name: 'after an awaited receipt', settings: WAITING, script: [failover(3_650)], likes: ONCE },
    { name: 'that drops a duplicate', settings: WAITING, script: [failover(3_300), failover(8_800)], likes: TWICE },
  ])('$name leaves $likes', ({ settings, script, likes }) => {
    const run = new WorldRun(world, { ...LIKE, ...settings }, script).runUntil(30_000);
    const [counted, lost, duplicates] = ['likesCounted', 'lostUpdates', 'duplicateLikes'].map((id) => run.metric(id));
    expect({ counted, lost, duplicates }).toEqual(likes);
  });

  it('violates the guarantee at its own moment', () => {
    const run = new WorldRun(world, LIKE, [failover(2_000)]).runUntil(9_000);
    expect(run.verdict('noLikeLost')).toMatchObject({ kind: 'broken', atMicros: 2_000_000 });
  });

  it.each<Case & { offers: number }>([
    { name: 'with a replica', script: [], offers: 1 },
    { name: 'after another', script: [failover(500)], offers: 1 },
    { name: 'during another', script: [failover(3_000)], offers: 0 },
    { name: 'without a replica', settings: { replicaLagMs: 0 }, script: [], offers: 0 },
    { name: 'for uploads', settings: { task: 'upload' }, script: [], offers: 0 },
    { name: 'after a crash', script: onDatabase(500, 'crash'), offers: 0 },
  ])('has $offers buttons and menu items $name', ({ settings, script, offers }) => {
    const { view } = new WorldRun(world, { ...LIKE, ...settings }, script).runUntil(4_000).simulation;
    for (const actions of [getAvailableActions(world, view), getNodeActions(world, view, 'database')])
      expect(actions.filter(({ label }) => label === 'Fail over')).toHaveLength(offers);
  });
});
