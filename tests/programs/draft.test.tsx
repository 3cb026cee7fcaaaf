import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openProgramDraft as openDraft } from '#page/features/programs/draft.ts';
import { deleteVersions, MAX_MINOR_VERSIONS, MAX_VERSION_CHARACTERS, MAX_VERSIONS } from '#page/state/texts/draft.ts';
import { isTextUnsaved, readSavedText, retrySavingText } from '#page/state/texts/savedText.ts';
import { workerProgram as program } from '#worlds/work-queue/teaching/program/program.ts';

const KEY = 'lockstep.build.worker';
const listVersions = () => readSavedText(KEY).versions.map(({ code }) => code);

function refuseWrites(isRefused: (key: string) => boolean): void {
  const { setItem } = Storage.prototype;
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(function (this: Storage, key, value) {
    if (isRefused(key)) throw new DOMException('full', 'QuotaExceededError');
    setItem.call(this, key, value);
  });
}

beforeEach(() => localStorage.clear());
afterEach(() => {
  vi.restoreAllMocks();
  retrySavingText(KEY);
  localStorage.clear();
});

test('typing is saved, and adds no versions', () => {
  const draft = openDraft(program);
  for (const code of ['a', 'ab', 'abc']) draft.edit(code);
  expect(openDraft(program).read()).toBe('abc');
  expect(listVersions()).toEqual([]);
});

test('replaced code outlasts any number of solutions and fresh starts', () => {
  const draft = openDraft(program);
  draft.edit('mine');
  for (let round = 0; round < MAX_VERSIONS; round++)
    for (const code of [program.levels[0]!.solution, program.starter]) draft.replace(code);
  expect(listVersions()).toEqual(['mine']);
});

test('two tabs keep each other’s code', () => {
  const [first, second] = [openDraft(program), openDraft(program)];
  first.edit('first');
  second.edit('second');
  first.edit('first again');
  expect(listVersions()).toEqual(['second', 'first']);
});

test('edits to a link’s code survive a reload, and leave the draft alone', () => {
  openDraft(program).edit('mine');
  const linked = openDraft(program, 'theirs');
  linked.edit('theirs, e');
  linked.edit('theirs, edited');
  expect(openDraft(program, 'theirs').read()).toBe('theirs, edited');
  expect(openDraft(program).read()).toBe('mine');
  history.pushState(null, '');
  expect(openDraft(program, 'theirs').read()).toBe('theirs');
  expect(listVersions()).toEqual(['theirs, edited', 'theirs']);
});

test('a full storage keeps its draft if there is no room for the version', () => {
  const draft = openDraft(program);
  draft.edit('mine');
  refuseWrites((key) => key.endsWith('.versions'));
  draft.replace(program.starter);
  expect(localStorage.getItem('lockstep.build.worker.code')).toBe('"mine"');
  expect([isTextUnsaved(KEY), listVersions()]).toEqual([true, ['mine']]);
});

test('unsaved code asks before leaving, and is saved beside another tab’s once there is room', () => {
  const mayLeave = () => window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  refuseWrites(() => true);
  openDraft(program).edit('mine');
  expect(mayLeave()).toBe(false);
  vi.restoreAllMocks();
  localStorage.setItem('lockstep.build.worker.code', '"other tab"');
  retrySavingText(KEY);
  expect(mayLeave()).toBe(true);
  expect([openDraft(program).read(), ...listVersions()]).toEqual(['mine', 'other tab']);
});

test('a damaged version doesn’t hide the others', () => {
  localStorage.setItem('lockstep.build.worker.versions', '[null,{"code":7},{"code":"mine","savedAtMs":1}]');
  expect(listVersions()).toEqual(['mine']);
});

test('adopting a link’s code keeps the draft until it is deleted, and evicts nothing from a full list', () => {
  const draft = openDraft(program);
  const fillList = (name: string) => {
    for (let round = 0; round <= MAX_VERSIONS; round++) draft.replace(`${name} ${round}`);
  };
  fillList('mine');
  const [replaced, before] = [draft.read(), listVersions()];
  openDraft(program, 'theirs').adopt('theirs');
  expect([draft.read(), ...listVersions()]).toEqual(['theirs', replaced, ...before]);
  fillList('later');
  expect(listVersions().slice(MAX_VERSIONS)).toEqual([replaced]);
  deleteVersions(KEY, ({ code }) => code === replaced);
  expect(listVersions()).toHaveLength(MAX_VERSIONS);
});

const CODE = 'const attempts = 3;\nconst delayMs = 1_000;\nconst limitMs = 30_000;';

test('code that has run outlasts the next keystroke, from any tab', () => {
  const [typing, running] = [openDraft(program), openDraft(program)];
  typing.edit(CODE);
  running.markRun(CODE);
  typing.edit(`${CODE};`);
  expect(listVersions()).toEqual([CODE]);
});

test('typing over a selection keeps what was selected', () => {
  const draft = openDraft(program);
  draft.edit(CODE);
  draft.edit('x');
  expect(listVersions()).toEqual([CODE]);
});

test('removed lines never push out code that has run', () => {
  const draft = openDraft(program);
  draft.edit(CODE);
  draft.markRun(CODE);
  for (let round = 0; round <= MAX_VERSIONS; round++)
    for (const code of [`${CODE}\n// A line to remove in round ${round}`, CODE]) draft.edit(code);
  expect(listVersions()).toHaveLength(MAX_MINOR_VERSIONS + 1);
  expect(listVersions()).toContain(CODE);
});

test('code that has run on a full storage is kept in the tab', () => {
  openDraft(program).edit(CODE);
  refuseWrites(() => true);
  openDraft(program).markRun(CODE);
  vi.restoreAllMocks();
  localStorage.setItem(`${KEY}.code`, '"other tab"');
  expect([openDraft(program).read(), ...listVersions()]).toContain(CODE);
});

test('a deleted version can be brought back', () => {
  const draft = openDraft(program);
  for (const code of ['first', 'second', 'third']) draft.replace(code);
  const undo = deleteVersions(KEY, ({ code }) => code === 'first');
  expect(listVersions()).toEqual(['second']);
  undo();
  expect(listVersions().sort()).toEqual(['first', 'second']);
});

test('deleting a version frees its space, although newer ones still don’t fit', () => {
  const draft = openDraft(program);
  for (const code of ['first', 'second']) draft.replace(code);
  refuseWrites((key) => key.endsWith('.versions'));
  draft.replace('third');
  deleteVersions(KEY, ({ code }) => code === 'first');
  expect(listVersions()).toEqual(['second']);
  expect(localStorage.getItem(`${KEY}.versions`)).toBeNull();
});

test('a long text’s versions leave room for other work', () => {
  const draft = openDraft(program);
  for (const letter of 'abcdefghij') draft.replace(letter.repeat(MAX_VERSION_CHARACTERS * 0.4));
  expect(listVersions().map(([letter]) => letter)).toEqual(['i', 'h', 'g']);
});

test('code that passes again at each pause in typing doesn’t push out earlier versions', () => {
  const draft = openDraft(program);
  for (const code of ['earlier', CODE]) draft.replace(code);
  for (let length = 1; length <= 2 * MAX_VERSIONS; length++) {
    draft.edit(CODE + '/'.repeat(length));
    draft.markRun(draft.read(), { isMinor: true });
  }
  expect(listVersions()).toContain('earlier');
});
