import { File } from 'node:buffer';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';

/*
 * A stateful property test of programs, rules and lessons. Each tab has its own modules, `sessionStorage` and history
 * entry, and a reload keeps only the last two. A sequence is too short to reach the limit on versions.
 */

const KINDS = ['program', 'rule', 'lesson'] as const;
type Kind = (typeof KINDS)[number];

const toLesson = (say: string) => ({ format: 1 as const, title: 'Mine', cards: [{ say }] });

async function loadPage() {
  vi.resetModules();
  const { openDraft } = await import('#page/state/texts/draft.ts');
  const texts = await import('#page/state/texts/savedText.ts');
  const rules = await import('#page/features/exercises/savedRule.ts');
  const lessons = await import('#page/state/savedLessons.ts');
  const work = await import('#page/features/work/storedWork.ts');
  const program = openDraft({ key: 'lockstep.build.worker' });
  const rule = rules.getRuleDraft({ id: 'admit' });
  const lesson = lessons.getLessonDraft('mine');
  const toWords = (code: string | undefined) => (lessons.parseLesson(code)?.cards[0] as { say: string })?.say;
  const listCodes = (prefix: string) =>
    texts.listTextKeys(prefix).flatMap((key) => {
      const { code, versions } = texts.readSavedText(key);
      return [code, ...versions.map((version) => version.code)];
    });
  // As when the editors mount.
  for (const { key } of [program, rule, lesson]) texts.retrySavingText(key);
  return {
    drafts: { program, rule, lesson },
    importWork: work.importWork,
    read: (kind: Kind) => (kind === 'lesson' ? toWords(lesson.read()) : { program, rule }[kind].read()),
    type(kind: Kind, text: string): void {
      if (kind === 'lesson') lessons.saveLesson({ key: 'mine', lesson: toLesson(text) }, 'edit');
      else ({ program, rule })[kind].edit(text);
    },
    listReachable: (kind: Kind) =>
      kind === 'lesson' ? listCodes('lockstep.lesson.').map(toWords) : listCodes({ program, rule }[kind].key),
  };
}

type Tab = { page: Awaited<ReturnType<typeof loadPage>>; session: Record<string, string>; historyState: unknown };

/** Lends the window to one tab. */
async function inTab<T>(tab: Omit<Tab, 'page'>, act: () => T | Promise<T>): Promise<T> {
  sessionStorage.clear();
  for (const [key, text] of Object.entries(tab.session)) sessionStorage.setItem(key, text);
  history.replaceState(tab.historyState, '');
  const result = await act();
  tab.session = { ...sessionStorage };
  tab.historyState = history.state;
  return result;
}

async function openTab(): Promise<Tab> {
  const tab = { session: {}, historyState: null };
  return Object.assign(tab, { page: await inTab(tab, loadPage) });
}

/** The entries of 1.11.0, which are the same in its storage and in its work file. */
const toReleasedEntries = (text: string) => ({
  'lockstep.build.worker.code': text,
  'lockstep.rule.admit': { code: text, before: `before ${text}` },
  'lockstep.lessons': [{ key: 'mine', lesson: toLesson(text) }],
});

const toEntries = (text: string) => ({
  'lockstep.build.worker.code': text,
  'lockstep.rule.admit.code': text,
  'lockstep.rule.admit.versions': [{ code: `before ${text}`, savedAtMs: 1 }],
  'lockstep.lesson.mine.code': JSON.stringify(toLesson(text)),
});

const step = fc.record({
  do: fc.constantFrom(
    ...(['typeOn', 'typeOn', 'typeOver', 'run', 'reset', 'openFile', 'openOldFile', 'reload', 'fillOrFree'] as const),
  ),
  kind: fc.constantFrom(...KINDS),
  tab: fc.constantFrom(0, 1),
});

test('every text that was run or saved can still be reached', async () => {
  let quota = Number.POSITIVE_INFINITY;
  const countUsed = () => Object.entries(localStorage).flat().join('').length;
  const { setItem } = Storage.prototype;
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(function (this: Storage, key, value) {
    const growth = value.length - (this.getItem(key)?.length ?? -key.length);
    if (this === localStorage && countUsed() + growth > quota) throw new DOMException('full', 'QuotaExceededError');
    setItem.call(this, key, value);
  });

  const steps = fc.array(step, { minLength: 10, maxLength: 30 });
  const property = fc.property(fc.boolean(), steps, async (hasReleasedWork, steps) => {
    quota = Number.POSITIVE_INFINITY;
    localStorage.clear();
    /** `exact` has run. The others may have been typed on since, so a text that starts with one counts too. */
    const expected: { kind: Kind; text: string; isExact: boolean }[] = [];
    const expectEntries = (text: string) =>
      expected.push(...KINDS.map((kind) => ({ kind, text, isExact: true })), {
        kind: 'rule',
        text: `before ${text}`,
        isExact: true,
      });
    if (hasReleasedWork) {
      for (const [key, value] of Object.entries(toReleasedEntries('released')))
        localStorage.setItem(key, JSON.stringify(value));
      expectEntries('released');
    }
    const tabs = [await openTab(), await openTab()];

    for (const [index, { do: action, kind, tab: tabIndex }] of steps.entries()) {
      const tab = tabs[tabIndex]!;
      const { page } = tab;
      const fresh = `${String.fromCharCode(0x100 + index).repeat(30)}.`;
      await inTab(tab, async () => {
        const shown = page.read(kind);
        if (action === 'typeOn' || action === 'typeOver') {
          const text = action === 'typeOn' && shown !== undefined ? `${shown} ${index}` : fresh;
          page.type(kind, text);
          expect(page.read(kind)).toBe(text);
          expected.push({ kind, text, isExact: false });
        }
        if (action === 'run' && shown !== undefined && kind !== 'lesson') {
          page.drafts[kind].markRun(shown);
          expected.push({ kind, text: shown, isExact: true });
        }
        if (action === 'reset') page.drafts[kind].replace(undefined);
        if (action === 'openFile' || action === 'openOldFile') {
          const [version, work] = action === 'openFile' ? [4, toEntries(fresh)] : [3, toReleasedEntries(fresh)];
          const before = { ...localStorage };
          const file = new File([JSON.stringify({ format: 'lockstep-work', version, work })], 'work.json');
          const { ok } = await page.importWork(file);
          expect(ok || Number.isFinite(quota)).toBe(true);
          if (ok) expectEntries(fresh);
          else expect({ ...localStorage }).toEqual(before);
        }
        if (action === 'reload') {
          const shownTexts = KINDS.map(page.read);
          tab.page = await loadPage();
          expect(KINDS.map(tab.page.read)).toEqual(shownTexts);
        }
        if (action === 'fillOrFree')
          quota = Number.isFinite(quota) ? Number.POSITIVE_INFINITY : countUsed() + 10 * index;
      });

      const reachable = new Map<Kind, (string | undefined)[]>(KINDS.map((one) => [one, []]));
      for (const open of tabs)
        await inTab(open, () => KINDS.map((one) => reachable.get(one)!.push(...open.page.listReachable(one))));
      const lost = expected.filter(
        ({ kind, text, isExact }) =>
          !reachable.get(kind)!.some((found) => (isExact ? found === text : found?.startsWith(text))),
      );
      expect(lost, `after step ${index}`).toEqual([]);
    }
  });
  await fc.assert(property, { numRuns: Number(process.env.TEST_RUNS ?? 60), endOnFailure: true });
});
