import { type ServedFile, withGuide } from '#runs/grader/programs/servedFile.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { getProgramKey, readRevealedLevels } from '../../state/programProgress.ts';
import { isString } from '../../state/storage.ts';
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts';
import { fetchPlan, fetchRun } from './buildClient.ts';
import { areRulesHidden } from './opening.ts';
import { createProgramStore, findAddressedLevel, findLevel, getShownSeed, type Recorder } from './programStore.ts';
import { readReloadedRun } from './reloadedRun.ts';
import { createServedClients } from './search/planClients.ts';
import { createSearchStore } from './search/searchStore.ts';

export type ServedStore = ReturnType<typeof createServedStore>;

/** Shows the file that `lockstep build --watch` runs. It stores which questions are done, and for this tab, the open level. */
export function createServedStore(
  original: Program,
  levelId: string | null,
  first: ServedFile,
  requestRun = fetchRun,
  requestPlan = fetchPlan,
  earlyLevel?: string,
) {
  const program = withEarlyLevel(first.guide ? withGuide(original, first.guide) : original, earlyLevel);
  const reloadedRun = readReloadedRun(program);
  const levelKey = `${getProgramKey(program.id, 'level')}.${first.name}`;
  const chosenLevel = findAddressedLevel(program, levelId) ?? findLevel(program, readTabValue(levelKey, isString));
  /** Until the user acts or the file has been graded once, the tab goes to the first level that fails. */
  let isLevelFixed = chosenLevel !== undefined;

  const record: Recorder = (level, of, onRun) => {
    const { version, mistake } = get().file!;
    if (mistake !== undefined) return () => {};
    if (typeof of !== 'number' || level.plan !== undefined) fixLevel();
    const wanted = typeof of === 'number' ? { seed: of } : { seed: of.seed, actions: of.script };
    const request = new AbortController();
    void requestRun({ version, level: level.id, plan: level.plan, ...wanted }, request.signal).then((response) => {
      if (response === undefined || request.signal.aborted) return;
      if ('mistake' in response) return store.showMistake(level, of, response.mistake);
      const { run } = response;
      // Undo takes back a mistake that only a click has led to.
      set({ mistake: undefined });
      onRun({ ...run, harms: run.harms.map((harm) => harm ?? undefined) });
    });
    return () => request.abort();
  };

  const initial = { level: chosenLevel, revealedLevels: readRevealedLevels(program.id), savesRevealed: true };
  const store = createProgramStore(program, record, initial, original);
  const { getState: get, setState: set } = store;
  const bugSearch = createSearchStore(store, createServedClients(store, requestPlan), true);

  function fixLevel(): void {
    isLevelFixed = true;
    writeTabValue(levelKey, get().level.id);
  }

  /** Returns whether the stage needs another run. */
  function applyFile(file: ServedFile): boolean {
    const { code, mistake, results, status, version } = file;
    const before = get();
    const hasOrHadMistake = mistake !== undefined || before.file?.mistake !== undefined;
    // Further files are added to the code while its version compiles.
    const isOutdated = version !== before.file?.version || code !== before.file.code || hasOrHadMistake;
    if (isOutdated) {
      allowCode(code);
      before.session?.getState().autoPause();
      set({ code, ranCode: code, mistake, planMistake: undefined, stagedLevel: undefined });
    }
    // Ticks beside a program that can't run would read as its grade.
    if (mistake !== undefined) set({ passedLevels: [] });
    const failing = isLevelFixed ? undefined : program.levels.find(({ id }) => typeof results[id] === 'number');
    set({ file, isDisconnected: false, level: failing ?? before.level });
    store.setResults(results, file.warnings);
    if (status === 'done' && mistake === undefined) fixLevel();
    const hasOtherSeed = !before.isOpening && getShownSeed(get()) !== getShownSeed(before);
    return isOutdated || get().level !== before.level || hasOtherSeed;
  }

  applyFile(first);
  return Object.assign(store, {
    kind: 'served' as const,
    bugSearch,
    /** Returns a function that stops all work. */
    start(): () => void {
      const stopSearching = bugSearch.start();
      if (reloadedRun) store.showOwnRun(reloadedRun);
      else store.showLevel(true);
      void bugSearch.retest(false);
      return () => {
        stopSearching();
        store.cancelRecording();
      };
    },
    /** Takes the file's next revision, or undefined if the server doesn't answer. */
    update(file: ServedFile | undefined): void {
      if (file === undefined) return set({ isDisconnected: true });
      const { level, session, file: before, isDisconnected } = get();
      if (applyFile(file)) {
        const reachesQuestion = get().level !== level && areRulesHidden(get());
        store.showLevel(session === undefined || reachesQuestion);
      }
      const isSaved = file.version !== before?.version || file.code !== before.code;
      if (isSaved || isDisconnected) void bugSearch.retest(isSaved);
    },
    selectLevel(level: Level): void {
      set({ level, isHarmShown: false });
      fixLevel();
      store.showLevel(true);
    },
  });
}
