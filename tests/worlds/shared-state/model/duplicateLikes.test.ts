import { expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { playgrounds } from '#worlds/shared-state/picture/playground.ts';
import { world } from '#worlds/shared-state/world.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const ONCE = 'eachJobTakesEffectOnce';

/** The commit at 1.6 s gets no reply, and the database crashes. */
const scenario = loadCase('cases/cloud/like-counts-twice');

const runWith = (settings: object, script: readonly ScenarioEntry[] = scenario.script) =>
  new WorldRun(world, { ...scenario.parameters, ...settings }, script).runUntil(30_000);

const wipe = (target: string, atMs: number) =>
  ['crash', 'wipeDisk', 'restart'].map((verb) => ({ atMs, do: verb, target }));

it('a like that is retried after its commit counts twice, which violates the guarantee', () => {
  const run = runWith({});
  expect(['likesStarted', 'likesCounted', 'duplicateLikes'].map((id) => run.metric(id))).toEqual([1, 2, 1]);
  expect(run.verdict(ONCE)).toMatchObject({ kind: 'broken', atMicros: 7_300_000 });
});

it('its failure is the unknown commit, and its fix a key', () => {
  expect(diagnose(scenario)).toMatchObject([{ failure: { id: 'unknown-commit' }, fixes: [{ id: 'request-key' }] }]);
});

it('the next like of an app that crashed before its reply is no duplicate', () => {
  const run = runWith({ itemCount: 2 }, [
    { atMs: 1_650, do: 'crash', target: 'app-1' },
    { atMs: 2_000, do: 'restart', target: 'app-1' },
  ]);
  expect([run.metric('likesCounted'), run.verdict(ONCE).kind]).toEqual([2, 'kept']);
});

it('the retry of a commit on a wiped disk is no duplicate', () => {
  const run = runWith({}, [scenario.script[0]!, ...wipe('database', 1_650), scenario.script[2]!]);
  expect([run.metric('likesCommitted'), run.metric('likesCounted'), run.verdict(ONCE).kind]).toEqual([2, 1, 'kept']);
});

it.each(['inTransaction', 'afterCommit'])(
  'with a key, a retry repeats neither the like nor its email %s',
  (notifying) => {
    const settings = { likeKeys: true, notifying };
    const [commitMs] = runWith(settings, []).times('rowCommitted');
    const script = scenario.script.map((entry) => ({ ...entry, atMs: entry.atMs + commitMs! - 1_600 }));
    const run = runWith(settings, script);
    expect(['duplicatesSkipped', 'likesCounted', 'jobsDone', 'duplicates'].map((id) => run.metric(id))).toEqual([
      1, 1, 1, 0,
    ]);
  },
);

it('an app with a wiped disk gives its next like a new key', () => {
  const run = runWith({ likeKeys: true }, wipe('app-1', 5_000));
  expect([run.metric('likesStarted'), run.metric('likesCounted')]).toEqual([2, 2]);
});

it('the counter’s playground traces a duplicate like to the second commit', () => {
  const { simulation, entries } = runWith({});
  const playground = playgrounds.find(({ preset }) => preset === 'sandbox-counter')!;
  const moment = { view: simulation.view, fold: (id: string) => simulation.foldState(id) };
  const commit = entries.findLast(({ kind }) => kind === 'rowCommitted')!;
  expect(playground.caseFinders.duplicateLikes!([], moment as never)).toEqual({ kind: 'entry', id: commit.id });
});
