import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { watchFile } from '#page/features/programs/buildClient.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { listRuleWarnings } from '#page/features/programs/programStore.ts';
import { createServedStore } from '#page/features/programs/servedStore.ts';
import type { ServedFile } from '#runs/grader/programs/servedFile.ts';

const program = await programModules.get('worker')!.load();
const FILE: ServedFile = {
  revision: 1,
  version: 1,
  program: 'worker',
  name: 'Worker.cs',
  language: 'csharp',
  code: '',
  status: 'grading',
  results: {},
  gradedRuns: 0,
};
const AT_POISON = { status: 'done', results: { failures: 'passed', poison: 3, outage: 1 } } as const;
const AT_OUTAGE = { version: 2, results: { failures: 'passed', poison: 'passed', outage: 1 } } as const;
const BROKEN = { status: 'done', mistake: { sentence: '; expected', line: 3 } } as const;

let requests: RequestInit[];
const getOpenRequests = () => requests.filter(({ signal }) => !signal!.aborted);

beforeEach(() => {
  sessionStorage.clear();
  requests = [];
  vi.stubGlobal('fetch', (_: string, request: RequestInit) => new Promise(() => requests.push(request)));
  return () => vi.unstubAllGlobals();
});

function openTab([first, ...later]: readonly Partial<ServedFile>[], levelId: string | null = null) {
  const store = createServedStore(program, levelId, { ...FILE, ...first });
  onTestFinished(store.start());
  for (const changes of later) store.update({ ...FILE, ...changes });
  return store;
}

test.each([
  ['the first level before any result', [{}], [{ version: 1, level: 'failures', seed: 1 }]],
  ['the first failure', [{}, AT_POISON], [{ version: 1, level: 'poison', seed: 3 }]],
  ['the first failure once the file compiles', [BROKEN, AT_OUTAGE], [{ version: 2, level: 'outage', seed: 1 }]],
  ['the level that a save has passed', [AT_POISON, AT_OUTAGE], [{ version: 2, level: 'poison', seed: 1 }]],
  ['no run of a file with a mistake', [{}, BROKEN], []],
])('the tab waits for %s', (_, revisions, expected) => {
  openTab(revisions);
  expect(getOpenRequests().map(({ body }) => JSON.parse(body as string))).toEqual(expected);
});

test('progress does not restart the run', () => {
  openTab([{}, { gradedRuns: 1 }, { results: { failures: 1 } }]);
  expect(requests).toHaveLength(1);
});

test('a reload keeps the level, unless the address or the file differs', () => {
  openTab([AT_POISON]).selectLevel(program.levels[0]!);
  expect(openTab([AT_POISON]).getState().level.id).toBe('failures');
  expect(openTab([AT_POISON], 'outage').getState().level.id).toBe('outage');
  expect(openTab([{ ...AT_POISON, name: 'Other.cs' }]).getState().level.id).toBe('poison');
});

test('only a visible tab holds a connection', () => {
  const hidden = vi.spyOn(document, 'hidden', 'get');
  onTestFinished(() => hidden.mockRestore());
  onTestFinished(watchFile(() => {}));
  for (const isHidden of [false, true, false]) {
    hidden.mockReturnValue(isHidden);
    document.dispatchEvent(new Event('visibilitychange'));
    expect(getOpenRequests()).toHaveLength(isHidden ? 0 : 1);
  }
});

test('the tab has the warnings of the levels passed in order, until the next save', () => {
  const warning = { rule: 'first', line: 3, sentence: '' };
  const warnings = { failures: [warning], outage: [{ ...warning, rule: 'later' }] };
  const store = openTab([{ results: { failures: 'passed', poison: 1, outage: 'passed' }, warnings }]);
  expect(listRuleWarnings(program, store.getState())).toEqual([warning]);
  store.update({ ...FILE, version: 2, results: { failures: 'passed' } });
  expect(listRuleWarnings(program, store.getState())).toEqual([]);
});
