import { File } from 'node:buffer';
import { beforeEach, expect, test, vi } from 'vitest';
import { programLoaders } from '#worlds/registry/programLoaders.ts';

const CHROME = 'Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0.0.0 Safari/537.36';
const SAFARI = 'Mozilla/5.0 (Macintosh) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.0 Safari/605.1.15';
const FIREFOX = 'Mozilla/5.0 (Windows NT 10.0; rv:128.0) Gecko/20100101 Firefox/128.0';

const LESSON = { format: 1, title: 'Retries', cards: [] } as const;

/** Without a `state`, the browser doesn't know the permission. */
function stubBrowser(userAgent: string, state?: PermissionState) {
  const persist = vi.fn(async () => false);
  const query = async () => (state ? { state } : Promise.reject(new TypeError('unknown permission')));
  vi.stubGlobal('navigator', { userAgent, storage: { persist }, permissions: { query } });
  return persist;
}

/** Each test is a new page load. */
beforeEach(() => {
  vi.resetModules();
  localStorage.clear();
});

const request = async () => (await import('#page/state/persistentStorage.ts')).requestPersistentStorage();
const settle = () => new Promise((resolve) => setTimeout(resolve));

test.each([
  { browser: 'Chrome', userAgent: CHROME, state: 'prompt', calls: 1 },
  { browser: 'Safari', userAgent: SAFARI, state: undefined, calls: 1 },
  { browser: 'Firefox', userAgent: FIREFOX, state: 'prompt', calls: 0 },
  { browser: 'Firefox', userAgent: FIREFOX, state: 'denied', calls: 0 },
  { browser: 'Firefox', userAgent: FIREFOX, state: 'granted', calls: 1 },
  { browser: 'an unknown browser', userAgent: 'Other/1.0', state: undefined, calls: 0 },
] as const)('asks $browser with the permission $state $calls times', async ({ userAgent, state, calls }) => {
  const persist = stubBrowser(userAgent, state);
  await request();
  await request();
  expect(persist).toHaveBeenCalledTimes(calls);
});

test.each([undefined, { persist: () => Promise.reject(new TypeError('blocked')) }])(
  'ignores a missing or failing API: %o',
  async (storage) => {
    vi.stubGlobal('navigator', { userAgent: CHROME, storage });
    await expect(request()).resolves.toBeUndefined();
  },
);

test('asks only once the user has saved code of their own', async () => {
  const persist = stubBrowser(CHROME, 'prompt');
  const program = await programLoaders.worker();
  const { openProgramDraft } = await import('#page/features/programs/draft.ts');
  const draft = openProgramDraft(program);
  for (const code of [draft.read(), program.levels[0]!.solution, '']) draft.edit(code);
  openProgramDraft(program, '// from a link', 'entry').edit('// from a link');
  await settle();
  expect(persist).not.toHaveBeenCalled();
  draft.edit('// mine');
  await expect.poll(() => persist).toHaveBeenCalledOnce();
});

test('asks for the user’s own lesson, but not for one that a link opened', async () => {
  const persist = stubBrowser(CHROME, 'prompt');
  const { createLessonKey, getSiteLessonKey, saveLesson } = await import('#page/state/savedLessons.ts');
  saveLesson({ key: getSiteLessonKey('retries'), lesson: LESSON });
  await settle();
  expect(persist).not.toHaveBeenCalled();
  saveLesson({ key: createLessonKey(), lesson: LESSON });
  await expect.poll(() => persist).toHaveBeenCalledOnce();
});

test.each([
  { work: { 'lockstep.guess.your-limit': 'Five attempts' }, calls: 0 },
  { work: { 'lockstep.build.worker.code': '// mine' }, calls: 1 },
])('a work file with $work asks $calls times', async ({ work, calls }) => {
  const persist = stubBrowser(CHROME, 'prompt');
  const { importWork } = await import('#page/features/work/storedWork.ts');
  const text = JSON.stringify({ format: 'lockstep-work', version: 1, work });
  expect((await importWork(new File([text], 'work.json'))).ok).toBe(true);
  await settle();
  expect(persist).toHaveBeenCalledTimes(calls);
});
