import { describe, expect, test } from 'vitest';
import { migrateBeatId } from '#engine/simulation/scenarios/migrations/tourBeats.ts';
import { openBeat } from '#engine/tours/path.ts';
import { getNextScreen, type Screen } from '#engine/tours/screen.ts';
import { getApp, getApps, getCommittedLikes, getDatabase } from '#worlds/shared-state/model/queries.ts';
import { getRow } from '#worlds/shared-state/model/sql/tables.ts';
import type { SharedState } from '#worlds/shared-state/model/types.ts';
import { tour } from '#worlds/shared-state/teaching/tour/tour.ts';
import { type Evidence, testTour } from '../../../support/tours.ts';

type Run = Evidence<SharedState>;

const toName = (address: string) => address.replace('-', ' ');

/** What the database did with each read and write, such as "app 1 read 10" or "app 2 blocked". */
const listAccesses = (run: Run): string[] =>
  run.all('statementExecuted').flatMap(({ data: { by, statement, result } }) => {
    if (!('table' in statement)) return [];
    if (result.status !== 'ok') return `${toName(by)} ${result.status}`;
    const { row } = result;
    const value = row === undefined ? 'nothing' : (row.likes ?? `job ${row.id}`);
    return `${toName(by)} ${statement.kind === 'select' ? 'read' : 'wrote'} ${value}`;
  });

const listLocks = ({ view }: Run) => getDatabase(view).locks.map(({ holder, id }) => [holder, id]);
const listStarts = (run: Run) => run.all('workStarted').map(({ address, data }) => [address, data.itemId]);
const listStates = ({ view }: Run) => getApps(view).map(({ state }) => state);
const getStatus = ({ view }: Run, id: number) => getRow(getDatabase(view).committed, 'photos', id)?.status;
const getFrozen = ({ view }: Run) => getApps(view).find(({ status }) => status === 'paused')!;
const getNamedJob = ({ text }: Run) => Number(/job (\d)/i.exec(text)![1]);

const BOTH_READ = ['app 1 read 10', 'app 2 read 10'];
const DEFAULT_SETTINGS = { isolation: 'readCommitted', idleTimeoutMs: 0 };

/** The last four accesses are two reads of one count and two writes of the next. */
function expectLostUpdate(run: Run): void {
  const likes = getCommittedLikes(run.view);
  const actions = listAccesses(run).map((access) => access.replace(/app \d /, ''));
  expect(actions.slice(-4)).toEqual([`read ${likes - 1}`, `read ${likes - 1}`, `wrote ${likes}`, `wrote ${likes}`]);
  expect(likes).toBe(10 + run.all('rowCommitted').length - 1);
}

function expectTrueRaceStep(run: Run): void {
  const { text, view } = run;
  const accesses = listAccesses(run);
  if (accesses.length === 0) expect([getCommittedLikes(view), run.all('likeStarted').length]).toEqual([10, 2]);
  else if (text.includes('lost nothing')) expect([accesses.length, getCommittedLikes(view)]).toEqual([4, 12]);
  else expect(text.toLowerCase()).toContain(accesses.at(-1));
  if (text.includes('hasn’t read')) expect(accesses).toHaveLength(2);
  if (text.includes('includes')) expect(accesses.at(-2)).toMatch(/wrote 11/);
  if (text.includes('doesn’t know')) expect(accesses.at(-2)).toMatch(/read/);
  if (/\d too/.test(text)) expect(accesses.at(-2)).toContain(`read ${getCommittedLikes(view)}`);
  if (text.includes('going to')) expect(text).toContain(`write ${getCommittedLikes(view) + 1}`);
}

testTour<SharedState>(tour, {
  like: {
    ask: ({ view }) => expect(getCommittedLikes(view)).toBe(10),
    result(run) {
      expect(listAccesses(run)).toEqual(['app 1 read 10', 'app 1 wrote 11']);
      expect(run.drawn().join()).not.toMatch(/version|commit|row/i);
    },
  },
  race: {
    ask: expectTrueRaceStep,
    result(run) {
      expectLostUpdate(run);
      const [lost, last] = run.all('rowCommitted').slice(-2);
      expect(run.text).toContain(`read ${lost!.data.before!.likes}, so both wrote ${last!.data.row!.likes}`);
      expect(run.text).toContain(`${toName(lost!.data.by)}’s like`);
    },
  },
  'lost-update': { result: expectLostUpdate },
  transaction: {
    ask(run) {
      expect(listAccesses(run)).toEqual(BOTH_READ);
      expect(run.drawn().filter((text) => text === 'in a transaction')).toHaveLength(2);
    },
  },
  lock: { ask: (run) => expect([listLocks(run), getCommittedLikes(run.view)]).toEqual([[['app-1', 1]], 10]) },
  wait: {
    ask(run) {
      expect(listAccesses(run)).toEqual([...BOTH_READ, 'app 1 wrote 11', 'app 2 blocked']);
      expect(run.view.parameters).toMatchObject(DEFAULT_SETTINGS);
    },
    result: (run) => expect([listAccesses(run).at(-1), getCommittedLikes(run.view)]).toEqual(['app 2 wrote 11', 11]),
    outcome: (run) => listAccesses(run).at(-1)!.replace('app 2 wrote', 'Write').replace('app 2 error', 'Get an error'),
  },
  atomic: {
    ask: (run) => expect(getCommittedLikes(run.view)).toBe(run.text.includes('makes 11') ? 11 : 10),
    result: (run) => expect([listAccesses(run).length, getCommittedLikes(run.view)]).toEqual([2, 12]),
  },
  jobs: { result: (run) => expect([getStatus(run, 1), getStatus(run, 2)]).toEqual(['new', 'new']) },
  claim: { ask: (run) => expect(listAccesses(run)).toEqual(['app 1 read job 1', 'app 2 read job 1']) },
  'claim-twice': {
    ask: (run) => expect([getStatus(run, 1), listStarts(run)]).toEqual(['taken', []]),
    result(run) {
      expect(listStarts(run)).toEqual([
        ['app-1', 1],
        ['app-2', 1],
      ]);
      expect(listStates(run)).toEqual(['working', 'working']);
      expect(run.view.parameters.idempotent).toBe(false);
    },
    outcome: (run) => (listStarts(run).length === 2 ? 'Both' : 'Only app 1'),
  },
  blocked: {
    ask: (run) => expect([listLocks(run), getStatus(run, 2)]).toEqual([[['app-1', 1]], 'new']),
    result(run) {
      expect(run.all('statementExecuted').at(-1)!.data.result).toEqual({
        status: 'blocked',
        rowId: 1,
        holder: 'app-1',
      });
      expect(listStates(run)).toEqual(['working', 'waiting']);
    },
    outcome: (run) => listAccesses(run).at(-1)!.replace('app 2 read', 'Take').replace('app 2 blocked', 'Wait'),
  },
  'skip-locked': {
    result(run) {
      expect(listAccesses(run)).toEqual(['app 1 read job 1', 'app 2 read job 2']);
      expect(listStates(run)).toEqual(['working', 'working']);
    },
  },
  freeze: { ask: (run) => expect(listLocks(run)).toHaveLength(2) },
  'held-lock': {
    ask(run) {
      expect(listLocks(run)).toContainEqual([getFrozen(run).address, getNamedJob(run)]);
      expect(getApp(run.view, `app-${/app (\d)/.exec(run.text)![1]}`)!.status).toBe('up');
    },
    result(run) {
      expect(listLocks(run)).toEqual([[getFrozen(run).address, getNamedJob(run)]]);
      expect(listAccesses(run).at(-1)).toMatch(/read nothing/);
      // Stepping by hand would suspend any timeout.
      expect(run.view.parameters).toMatchObject({ ...DEFAULT_SETTINGS, byHand: false });
    },
    outcome: (run) => (run.inBeat('workStarted').length === 0 ? 'No, it won’t' : 'Yes, a bit later'),
  },
  conditional: {
    ask: (run) => expect([getStatus(run, 1), listStarts(run)]).toEqual(['taken', [['app-1', 1]]]),
    result(run) {
      expect(listAccesses(run)).toEqual([
        'app 1 read job 1',
        'app 2 read job 1',
        'app 1 wrote job 1',
        'app 2 wrote nothing',
      ]);
      expect([listLocks(run), listStates(run)[0]]).toEqual([[], 'working']);
      expect(run.drawn()).toEqual(expect.arrayContaining(['1 row', '0 rows', 'looks for a job']));
      expect(run.drawn().join()).toMatch(/UPDATE.*status = 'new'/);
    },
  },
  'choose-timeout': {
    trial(run, timeoutMs) {
      const results = run.all('effectApplied');
      const repeat = results.find(({ data }) => data.times > 1);
      const [crash] = run.all('crashed');
      expect(run.view.parameters.claimTimeoutMs).toBe(timeoutMs);
      expect(run.text.includes('twice')).toBe(repeat !== undefined);
      if (repeat !== undefined) {
        expect(crash).toBeUndefined();
        expect(run.all('claimExpired')[0]!.id).toBeLessThan(results[0]!.id);
        return false;
      }
      const orphan = run.all('workStarted').findLast(({ address }) => address === crash!.address)!.data.itemId;
      const rescue = results.find(({ data }) => data.itemId === orphan);
      const elapsedMs = run.view.nowMicros / 1_000 - run.screen.moment.scenario.opensAtMs!;
      expect(results).toHaveLength(rescue ? 4 : 3);
      if (rescue) expect(rescue.data.by).toBe('app-2');
      else expect([getStatus(run, orphan), elapsedMs >= 20_000]).toEqual(['taken', true]);
      return rescue !== undefined && elapsedMs <= 20_000;
    },
  },
  'at-work': { result: expectLostUpdate },
  checks: { result: (run) => expect(listAccesses(run)).toEqual(['app 1 wrote 11', 'app 2 wrote 12']) },
  end: { result: (run) => expect(run.view.parameters).toMatchObject({ task: 'claim', claiming: 'readThenWrite' }) },
});

describe('the race', () => {
  const first = openBeat(tour, 'race').at(-1)!;
  const listEndings = (screen: Screen): Screen[] =>
    screen.kind === 'result'
      ? [screen]
      : screen.targets.flatMap((target) => listEndings(getNextScreen(tour, screen, target)));

  test('loses a like in four taps by default', () => {
    const { story } = openBeat(tour, 'lost-update').at(-2)!;
    expect(story.tapped).toEqual(['app-1', 'app-2', 'app-1', 'app-2']);
  });

  test('loses a like in every order, by the second try at the latest', () => {
    const endings = listEndings(first);
    expect(new Set(endings.map(({ story }) => story.tapped.length))).toEqual(new Set([4, 8]));
    expect(new Set(endings.map(({ moment }) => tour.read(moment.instant).lostLikes))).toEqual(new Set([1]));
  });
});

test('still has every beat id of 1.11.0', () => {
  const released = `like two-apps race lost-update transaction lock wait isolation atomic jobs claim claim-twice
    for-update blocked skip-locked freeze held-lock at-work checks end`.split(/\s+/);
  const opened = released.map((id) => migrateBeatId('shared-state', id));
  expect(tour.beats.map(({ id }) => id)).toEqual(expect.arrayContaining(opened));
});
