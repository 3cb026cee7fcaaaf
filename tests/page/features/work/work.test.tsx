import { File } from 'node:buffer';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readScenario } from '#cli/input.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { IS_WORK_FILE } from '#engine/simulation/scenarios/workFileFormat.ts';
import { openProgramDraft } from '#page/features/programs/draft.ts';
import { findEntryKind } from '#page/features/work/entries.ts';
import { collectWork, importWork } from '#page/features/work/storedWork.ts';
import { formatWorkFile, MAX_WORK_BYTES, MAX_WORK_ITEMS } from '#page/features/work/workFile.ts';
import { isDraft, readSavedRuns } from '#page/state/drafts.ts';
import { readHeldCode } from '#page/state/heldCode.ts';
import { MAX_OWN_TESTS } from '#page/state/ownTests.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';
import { listStoredKeys, writeStored } from '#page/state/storage.ts';
import { MAX_VERSIONS } from '#page/state/texts/draft.ts';
import { listTextKeys, readSavedText, retrySavingText } from '#page/state/texts/savedText.ts';
import { decodeConfig } from '#tools/config-check/reader/decode.ts';
import { isLog } from '#tools/log-parser/file/isLog.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';
import { readPins } from '../../../../scripts/pins/store.ts';
import { createPlan } from '../../../support/faultPlans.ts';

type Values = { readonly [key: string]: unknown };

const createLesson = (title: string) => ({ format: 1 as const, title, cards: [{ say: 'Hello' }] });
const createVersions = (name: string, length: number) =>
  Array.from({ length }, (_, index) => ({ code: `${name} ${index}`, savedAtMs: index }));

const createWork = (name: string): Values => ({
  'lockstep.build.worker.code': `// ${name}`,
  'lockstep.build.worker.versions': createVersions(name, 2),
  'lockstep.build.worker.passed': [name],
  'lockstep.build.raft.revealed': [name],
  'lockstep.rule.admit.code': `// rule ${name}`,
  'lockstep.guess.only-once': `Zoë 🙂 at 10:30 in the ${name}`,
  'lockstep.bet.naive': name === 'room' ? 0 : 1,
  'lockstep.dares': [`sandbox-raft/${name}`],
  'lockstep.place.05-streams': { stage: 'observe', step: name, isFinished: name === 'room', savedAtMs: 1 },
  'lockstep.lesson.same.code': JSON.stringify(createLesson(name)),
  'lockstep.drafts': [{ key: 'sandbox-raft', title: name, link: '#/play?s=sandbox-raft', savedAtMs: 1 }],
});
const [ROOM, HOME] = [createWork('room'), createWork('home')];
const { 'lockstep.rule.admit.code': _rule, 'lockstep.lesson.same.code': _lesson, ...WITHOUT_TEXTS } = ROOM;

const toText = (work: unknown, version: unknown = 1) =>
  JSON.stringify({ format: 'lockstep-work', version, work }, null, 2);
const TEXT = toText(ROOM);
const open = (content: string | Uint8Array) => importWork(new File([Buffer.from(content)], 'work.json'));
const snapshot = (): Values =>
  Object.fromEntries(Object.keys(localStorage).map((key) => [key, JSON.parse(localStorage.getItem(key)!)]));
const download = () => unwrap(formatWorkFile(collectWork()));

function unwrap<T>(result: Checked<T>): T {
  if (!result.ok) throw new Error(result.problem.sentence);
  return result.value;
}

function store(values: Values): void {
  for (const [key, value] of Object.entries(values)) writeStored(key, value);
}

function clear(): void {
  vi.restoreAllMocks();
  retrySavingText('lockstep.build.worker');
  for (const key of listStoredKeys('')) writeStored(key, undefined);
}
beforeEach(clear);
afterEach(clear);

test('a file’s program takes the place of an unchanged starter', async () => {
  store({ 'lockstep.build.worker.code': workerProgram.starter });
  expect(unwrap(await open(TEXT)).conflicts).toEqual([]);
  expect(readSavedText('lockstep.build.worker').code).toBe('// room');
});

test('work arrives in an empty browser, with its code held', async () => {
  store(ROOM);
  const text = download();
  clear();
  const { added } = unwrap(await open(text));
  const { 'lockstep.drafts': _, ...rest } = ROOM;
  expect(snapshot()).toMatchObject(rest);
  expect(added).toMatchObject({ code: 1, versions: 2, passed: 1, dares: 1, lessonCode: 1, copy: 1 });
  expect(readHeldCode()).toEqual(['// room', '// rule room']);
});

test('only a file with finished tours has version 3, and they join the browser’s', async () => {
  store({ ...WITHOUT_TEXTS, 'lockstep.tours': ['raft', 'queues'] });
  const text = download();
  expect(JSON.parse(text).version).toBe(3);
  clear();
  store({ 'lockstep.tours': ['streams', 'raft'] });
  expect(unwrap(await open(text)).added.tours).toBe(1);
  expect(snapshot()['lockstep.tours']).toEqual(['streams', 'raft', 'queues']);
});

test('finished shifts need version 6, and join the browser’s once, without their room', async () => {
  const key = 'lockstep.shifts.finished';
  const play = { tries: [['aside']], screen: 'result', isRepeat: false };
  const old = { shift: '1_stream-1.1', play, savedAtMs: 1 };
  const hard = { shift: 'hard-1_stream-1.1', play: { ...play, playId: 'x7' }, savedAtMs: 2 };
  store({ [key]: [old, { ...hard, play: { ...hard.play, room: 'workshop' } }] });
  const text = download();
  expect(JSON.parse(text).version).toBe(6);
  clear();
  store({ [key]: [old] });
  expect(unwrap(await open(text)).added.shifts).toBe(1);
  expect(unwrap(await open(text)).added).toEqual({});
  expect(snapshot()[key]).toEqual([old, hard]);
});

const TESTS_KEY = 'lockstep.build.raft.tests';
const createTests = (from: number, length: number) =>
  Array.from({ length }, (_, index) => ({ plan: createPlan(from + index), sentence: 'Two leaders.' }));

test('only a file with tests has version 2, and they arrive', async () => {
  store(WITHOUT_TEXTS);
  expect(JSON.parse(download()).version).toBe(1);
  store({ [TESTS_KEY]: createTests(1, 2) });
  const text = download();
  expect(JSON.parse(text).version).toBe(2);
  clear();
  unwrap(await open(text));
  expect(snapshot()[TESTS_KEY]).toEqual(createTests(1, 2));
});

test('a file’s tests join the browser’s, and those beyond the limit are reported', async () => {
  store({ [TESTS_KEY]: createTests(1, MAX_OWN_TESTS - 1) });
  const { conflicts } = unwrap(await open(toText({ [TESTS_KEY]: createTests(MAX_OWN_TESTS - 1, 4) }, 2)));
  expect(snapshot()[TESTS_KEY]).toEqual(createTests(1, MAX_OWN_TESTS));
  expect(conflicts).toMatchObject([{ kind: 'tests' }, { kind: 'tests' }]);
});

test.each([
  { fault: 'an invalid plan', key: TESTS_KEY, tests: createTests(-1, 1) },
  { fault: 'too many tests', key: TESTS_KEY, tests: createTests(1, MAX_OWN_TESTS + 1) },
  { fault: 'a program without a search', key: 'lockstep.build.worker.tests', tests: createTests(1, 1) },
])('a file with $fault changes nothing', async ({ key, tests }) => {
  expect(await open(toText({ ...ROOM, [key]: tests }, 2))).toMatchObject({ problem: { where: key } });
  expect(snapshot()).toEqual({});
});

const releases = readPins<{ readonly stored: { readonly [key: string]: string } }>('surface');

test.each(releases)('the work that %s stored is exported and opens', async (_, { stored }) => {
  for (const [key, text] of Object.entries(stored)) localStorage.setItem(key, text);
  const text = download();
  const isMigrated = (key: string) => /^lockstep\.(rule|lesson)\..+\./.test(key) && !(key in stored);
  const exported = Object.keys(JSON.parse(text).work).filter((key) => !isMigrated(key));
  expect(exported).toEqual(Object.keys(stored).filter(findEntryKind).sort());
  const readTexts = () => [
    listTextKeys('lockstep.rule.')
      .toSorted()
      .map((key) => readSavedText(key).code),
    new Set(readLessons().map(({ lesson }) => lesson)),
  ];
  const texts = readTexts();
  expect(unwrap(await open(text))).toMatchObject({ writes: new Map(), conflicts: [] });
  clear();
  expect((await open(text)).ok).toBe(true);
  expect(readTexts()).toEqual(texts);
});

test('no room’s key is exported, even inside an allowed entry', () => {
  store({
    'lockstep.lead.room': 'SECRET',
    'lockstep.phone': 'SECRET',
    'lockstep.build.worker.file': { program: 'worker', name: 'W.cs', language: 'csharp', results: {}, token: 'SECRET' },
    'lockstep.build.worker.versions': [{ code: 'mine', savedAtMs: 1, linkEntry: 'SECRET' }, null],
    'lockstep.copy.a': { key: 'a', title: 'A', link: '#lead=SECRET', savedAtMs: 1 },
  });
  expect(download()).not.toContain('SECRET');
  expect(collectWork().map(({ kind }) => kind)).toEqual(['file', 'versions']);
});

test('conflicts keep both sides, or report the file’s', async () => {
  store(HOME);
  const { conflicts } = unwrap(await open(TEXT));
  expect(snapshot()).toMatchObject({
    ...HOME,
    'lockstep.build.worker.versions': ['home 0', 'home 1', '// room', 'room 0', 'room 1'].map((code) => ({ code })),
    'lockstep.build.worker.passed': ['home', 'room'],
    'lockstep.build.raft.revealed': ['home', 'room'],
    'lockstep.rule.admit.versions': [{ code: '// rule room' }],
    'lockstep.dares': ['sandbox-raft/home', 'sandbox-raft/room'],
    'lockstep.place.05-streams': { step: 'home', isFinished: true },
    'lockstep.lesson.same-2.code': ROOM['lockstep.lesson.same.code'],
  });
  expect(readSavedRuns().filter((run) => !isDraft(run))).toMatchObject([{ title: 'room' }]);
  expect(readHeldCode()).toEqual([]);
  expect(conflicts.map(({ kind }) => kind)).toEqual(['code', 'ruleCode', 'place', 'bet', 'guess']);
  expect(conflicts.at(-1)!.text).toBe(ROOM['lockstep.guess.only-once']);
});

const toLegacyWork = (name: string) => ({
  'lockstep.rule.admit': { code: `// rule ${name}`, before: `// before ${name}`, hasPassed: name === 'room' },
  'lockstep.lessons': [
    { key: 'same', lesson: createLesson(name) },
    { key: `link-${name}`, lesson: createLesson(`linked ${name}`) },
  ],
});

test('a file of version 3 joins what 1.11.0 stored, and both keep all their texts', async () => {
  store(toLegacyWork('home'));
  unwrap(await open(toText(toLegacyWork('room'), 3)));
  const { code, versions } = readSavedText('lockstep.rule.admit');
  expect(code).toBe('// rule home');
  expect(versions.map((version) => version.code).sort()).toEqual(['// before home', '// before room', '// rule room']);
  expect(snapshot()['lockstep.rule.admit']).toEqual({ hasPassed: false });
  const titles = readLessons().map(({ lesson }) => lesson.title);
  expect(titles.sort()).toEqual(['home', 'linked home', 'linked room', 'room']);
  expect(JSON.parse(download()).version).toBe(4);
});

test('a lesson’s versions follow it to its new key', async () => {
  store(HOME);
  const versions = [{ code: JSON.stringify(createLesson('earlier')), savedAtMs: 1 }];
  unwrap(await open(toText({ ...ROOM, 'lockstep.lesson.same.versions': versions }, 4)));
  expect(readSavedText('lockstep.lesson.same-2').versions).toMatchObject(versions);
  expect(readSavedText('lockstep.lesson.same').versions).toEqual([]);
});

test('full lists lose nothing, even at their next save', async () => {
  const createLinked = (name: string) =>
    Array.from({ length: 20 }, (_, index) => ({ key: `link-${index}`, lesson: createLesson(name + index) }));
  const createLists = (name: string) => ({
    'lockstep.build.worker.versions': createVersions(name, MAX_VERSIONS),
    'lockstep.lessons': createLinked(name),
  });
  store(createLists('home'));
  const draft = openProgramDraft(workerProgram);
  await open(toText(createLists('room')));
  draft.edit('typed');
  saveLesson({ key: 'own', lesson: createLesson('own') });
  expect(readSavedText('lockstep.build.worker').versions).toHaveLength(2 * MAX_VERSIONS);
  expect(readLessons()).toHaveLength(41);
});

test('a storage that fills up midway is left as it was', async () => {
  store(HOME);
  const lessons = [{ key: 'x'.repeat(6_000_000), lesson: createLesson('Large') }];
  expect(await open(toText({ ...ROOM, 'lockstep.lessons': lessons }))).toMatchObject({ problem: { where: 'storage' } });
  expect(snapshot()).toEqual(HOME);
});

test('work that the browser refused to store is downloaded too', () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  openProgramDraft(workerProgram).edit('unsaved');
  store({ 'lockstep.guess.a': 'answer' });
  expect(JSON.parse(download()).work).toMatchObject({
    'lockstep.build.worker.code': 'unsaved',
    'lockstep.guess.a': 'answer',
  });
});

test('a nearly full storage of three-byte characters opens again', async () => {
  store({ 'lockstep.guess.a': '語'.repeat(4_900_000) });
  const text = download();
  clear();
  expect(unwrap(await open(text)).added).toEqual({ guess: 1 });
});

const withEntry = (where: string, value: unknown) => ({ where, text: toText({ ...ROOM, [where]: value }) });

test.each([
  { name: 'an empty file', text: '', where: 'format' },
  { name: 'a scenario', text: '{"format":1,"preset":"naive"}', where: 'format' },
  { name: 'a file that is cut off', text: TEXT.slice(0, -20), where: 'syntax' },
  { name: 'a newer version', text: toText(ROOM, 7), where: 'version' },
  { name: 'too many bytes', text: TEXT.padEnd(MAX_WORK_BYTES + 1), where: 'size' },
  { name: 'too many items', text: toText({ 'lockstep.dares': Array(MAX_WORK_ITEMS).fill('a') }), where: 'size' },
  { name: 'a room’s key', ...withEntry('lockstep.lead.room', 'key') },
  { name: 'a list of held code', ...withEntry('lockstep.heldCode', []) },
  { name: 'an invalid lesson', ...withEntry('lockstep.lessons', [{ key: 'a', lesson: {} }]) },
  { name: 'an invalid lesson of one’s own', ...withEntry('lockstep.lesson.a.code', '{}') },
  {
    name: 'a link that leaves the site',
    ...withEntry('lockstep.copy.a', { key: 'a', title: 'A', link: 'javascript:1', savedAtMs: 1 }),
  },
])('refuses $name, and changes nothing', async ({ text, where }) => {
  store(HOME);
  expect(await open(text)).toMatchObject({ problem: { where } });
  expect(snapshot()).toEqual(HOME);
});

test.each([
  { name: 'a byte order mark and CRLF', bytes: Buffer.from(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`) },
  { name: 'UTF-16', bytes: Buffer.from(`\ufeff${TEXT}`, 'utf16le') },
  { name: 'big-endian UTF-16', bytes: Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16() },
  {
    name: 'one line and another order',
    bytes: Buffer.from(JSON.stringify({ work: ROOM, version: 1, format: 'lockstep-work' })),
  },
])('a file with $name opens, and the other readers say what it is', async ({ bytes }) => {
  await open(bytes);
  expect(snapshot()['lockstep.guess.only-once']).toBe(ROOM['lockstep.guess.only-once']);
  const problem = { sentence: expect.stringContaining(IS_WORK_FILE) };
  expect(isLog('work.json.txt', bytes)).toBe(false);
  expect(decodeConfig('work.json', bytes)).toMatchObject(problem);
  expect(await readScenario('-', { worlds: [], presets: [] }, Readable.from([bytes]))).toMatchObject({ problem });
});

test('a mutated file either changes nothing, or merges once and can be downloaded again', async () => {
  const spliced = fc
    .tuple(fc.nat(TEXT.length), fc.nat(4), fc.string({ maxLength: 2 }))
    .map(([at, length, text]) => TEXT.slice(0, at) + text + TEXT.slice(at + length));
  const replaced = fc
    .tuple(fc.constantFrom(...Object.keys(ROOM)), fc.jsonValue({ maxDepth: 2 }))
    .map(([key, value]) => toText({ ...ROOM, [key]: value }));
  const property = fc.property(fc.oneof(spliced, replaced), fc.constantFrom<Values>(HOME, {}), async (text, own) => {
    clear();
    store(own);
    if (!(await open(text)).ok) return void expect(snapshot()).toEqual(own);
    const merged = snapshot();
    for (const [key, value] of Object.entries(own)) {
      if (Array.isArray(value)) expect(merged[key]).toEqual(expect.arrayContaining(value));
      else if (typeof value !== 'object') expect(merged[key]).toBe(value);
    }
    for (const again of [text, download()]) expect(unwrap(await open(again)).writes.size).toBe(0);
  });
  await fc.assert(property, { numRuns: 300 });
});
