import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const OUTBOX = { task: 'upload', publishing: 'outbox' } as const;

const crash = (target: string, atMs: number, restartMs = atMs + 2_000): ScenarioEntry[] => [
  { atMs, do: 'crash', target },
  { atMs: restartMs, do: 'restart', target },
];

const getJobIds = (run: WorldRun, kind: string) => run.facts(kind).map(({ itemId }) => itemId);

/** From before the first upload's arrival at 5 s until after its confirmation. A message takes 100 ms. */
const MOMENTS = Array.from({ length: 40 }, (_, index) => 4_975 + 50 * index);

it.each(['afterCommit', 'beforeCommit', 'outbox'])('%s confirms an upload only after its commit', (publishing) => {
  const run = new WorldRun(world, { task: 'upload', publishing, itemCount: 1 }).runUntil(10_000);
  const [commitMs] = run.times('rowCommitted', { table: 'photos' });
  // The reply to the commit, then the confirmation.
  expect(run.times('itemAcknowledged')).toEqual([commitMs! + 200]);
});

describe('with an outbox', () => {
  it('an upload that a crash interrupts before its commit is submitted again', () => {
    const run = new WorldRun(world, { ...OUTBOX, itemCount: 3 }, crash('web-app', 10_800, 16_000)).runUntil(60_000);
    expect(getJobIds(run, 'effectApplied').sort()).toEqual([1, 2, 3]);
  });

  it.each([
    { target: 'web-app', inbox: false },
    // This crash can also keep the relay from deleting a row that it has sent.
    { target: 'database', inbox: true },
  ])('the upload is confirmed and done once, whenever the $target crashes', ({ target, inbox }) => {
    for (const atMs of MOMENTS) {
      const run = new WorldRun(world, { ...OUTBOX, inbox, itemCount: 1 }, crash(target, atMs)).runUntil(25_000);
      expect([getJobIds(run, 'itemAcknowledged'), getJobIds(run, 'effectApplied')], `at ${atMs}`).toEqual([[1], [1]]);
    }
  });

  it('a confirmed upload is done even if the web app never restarts', () => {
    const runs = MOMENTS.map((atMs) =>
      new WorldRun(world, { ...OUTBOX, itemCount: 1 }, [{ atMs, do: 'crash', target: 'web-app' }]).runUntil(12_000),
    );
    const confirmed = runs.filter((run) => run.facts('itemAcknowledged').length > 0);
    expect(new Set(confirmed.map((run) => run.metric('jobsDone')))).toEqual(new Set([1]));
  });

  it('an upload that is repeated after its job is done gets no second job', () => {
    const run = new WorldRun(world, { ...OUTBOX, itemCount: 1 }, crash('web-app', 6_550, 15_000)).runUntil(30_000);
    expect(run.times('itemAcknowledged')[0]).toBeGreaterThan(run.times('effectApplied')[0]!);
    expect(getJobIds(run, 'jobQueued')).toEqual([1]);
  });
});

it('a lost confirmation is repeated, and the upload is not', () => {
  const script = [{ atMs: 1_000, do: 'drop', kind: 'submitted' }];
  const run = new WorldRun(world, { task: 'upload', itemCount: 1 }, script).runUntil(15_000);
  expect(['messageDropped', 'itemAcknowledged', 'uploadStarted'].map((kind) => run.facts(kind).length)).toEqual([
    1, 1, 1,
  ]);
});

it('a web app that loses its connection after the commit still sends the job', () => {
  const script = [{ atMs: 6_450, do: 'drop', from: 'database', to: 'web-app' }, ...crash('database', 6_700)];
  const run = new WorldRun(world, { task: 'upload', itemCount: 1 }, script).runUntil(30_000);
  expect(run.times('programRestarted', { itemId: 1 })[0]).toBeGreaterThan(run.times('rowCommitted')[0]!);
  expect(getJobIds(run, 'effectApplied')).toEqual([1]);
});

it('a worker with an inbox keeps up with the default load', () => {
  const run = new WorldRun(world, { ...OUTBOX, inbox: true }).runUntil(204_000);
  // Of the 40 uploads, only the one from 200 s is still under way.
  expect([run.metric('jobsDone'), run.metric('unfinished')]).toEqual([39, 1]);
});
