import { isFreePlay, type Level, type Program } from '#worlds/common/programs/program.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { isCodeHeld, releaseCode } from '../../state/heldCode.ts';
import { addOwnTest } from '../../state/ownTests.ts';
import type { LinkedRun, OpenedProgramLink } from '../../state/programLink.ts';
import {
  addPassedLevels,
  addRevealedLevel,
  readOpenLevel,
  readPassedLevels,
  readRevealedLevels,
  saveOpenLevel,
} from '../../state/programProgress.ts';
import { reportWork } from '../../state/savedWork.ts';
import { subscribeToStorage } from '../../state/storage.ts';
import { openProgramDraft, openProjectorDraft } from './draft.ts';
import { areRulesHidden } from './opening.ts';
import { trackOwnFaults } from './ownFaults.ts';
import { findAddressedLevel, findLevel, getPassedInOrder, getPlanTest, hasStopped } from './programStore.ts';
import { readReloadedRun } from './reloadedRun.ts';
import { createWorkerClients } from './search/planClients.ts';
import { createSearchStore } from './search/searchStore.ts';
import { createWebWorkerStore } from './webWorkerStore.ts';

export type BrowserStore = ReturnType<typeof createBrowserStore>;

/**
 * Runs the user's draft, a link's code or a projector's in a Web Worker. Only the draft counts as the user's progress.
 * A projector has `projectorCode` until the trainer edits it.
 */
export function createBrowserStore(
  program: Program,
  levelId: string | null,
  link: OpenedProgramLink | undefined,
  projectorCode?: string,
) {
  const isOwn = link === undefined && projectorCode === undefined;
  const reloadedRun = readReloadedRun(program);
  const draft =
    projectorCode === undefined ? openProgramDraft(program, link?.code) : openProjectorDraft(program, projectorCode);

  const revealedLevels = projectorCode === undefined ? readRevealedLevels(program.id) : [];

  const store = createWebWorkerStore(program, {
    level: link?.level ?? findAddressedLevel(program, levelId) ?? findLevel(program, readOpenLevel(program.id)),
    code: draft.read(),
    isFromWorkFile: isOwn && isCodeHeld(draft.read()),
    passedLevels: isOwn ? readPassedLevels(program.id) : [],
    // A link is sent to show its own run, with the explanation.
    revealedLevels: link ? [...revealedLevels, link.level.id] : revealedLevels,
    savesRevealed: isOwn,
    link,
    linkProblem: link?.problem,
  });
  const { getState: get, setState: set } = store;
  const bugSearch = createSearchStore(store, createWorkerClients(store), isOwn);

  /** Shows the level's first run at once, and its first failing run as soon as that is known. */
  function runAll(hasLeadIn = false, ownRun?: LinkedRun): void {
    const { code, level, ranCode, session } = get();
    // A link's run stays on the stage, with its faults. Changed code gets new ones from a level's director.
    const fitsLink = level.direct === undefined || code === link?.code;
    const linkedRun = ranCode === undefined && fitsLink ? link : undefined;
    const keepsFaults = !hasLeadIn && store.hasFaultsToKeep();
    allowCode(code);
    if (isOwn) releaseCode(code);
    // Opening the page stores nothing, and the first edit keeps that code anyway.
    if (ranCode !== undefined) draft.markRun(code);
    session?.getState().autoPause();
    set({ ranCode: code, results: {}, mistake: undefined, isMistakeDismissed: false, linkProblem: undefined });
    if (ownRun) store.showOwnRun(ownRun);
    else if (linkedRun) store.showLinkedRun(linkedRun);
    else store.showLevel(hasLeadIn);
    void bugSearch.retest(!hasLeadIn);
    store.grade(code, ownRun?.level ?? level, (event) => {
      if (event.kind === 'mistake') set({ mistake: event.mistake });
      if (event.kind !== 'graded') return;
      const { failedSeed, harm } = event;
      if (harm) set({ failures: { ...get().failures, [event.level]: harm.sentence } });
      store.setResults(
        { ...get().results, [event.level]: failedSeed ?? 'passed' },
        { ...get().warnings, [event.level]: event.warnings },
      );
      if (isOwn) addPassedLevels(program.id, get().passedLevels);
      if (linkedRun || event.level === ownRun?.level.id || event.level !== get().level.id) return;
      if (failedSeed === undefined || get().isOpening) return;
      if (failedSeed > 1 || keepsFaults) store.showLevel(hasLeadIn && !areRulesHidden(get()));
    });
  }

  function showCode(code: string): void {
    set({ code, mistake: undefined, isMistakeDismissed: hasStopped(get()) });
  }

  function setCode(code: string, save: (code: string) => void): void {
    showCode(code);
    save(code);
    if (isOwn) reportWork();
  }

  /** Another tab, the user's own editor or a work file may have added to the user's progress. */
  function showStoredProgress(): void {
    const { passedLevels, revealedLevels = [] } = get();
    set({
      passedLevels: [...new Set([...passedLevels, ...readPassedLevels(program.id)])],
      revealedLevels: [...new Set([...revealedLevels, ...readRevealedLevels(program.id)])],
    });
  }

  /** Follows another tab's edits, as if they were typed here. */
  function showStoredCode(): void {
    const code = draft.read();
    if (code === get().code) return;
    if (!isCodeHeld(code)) return showCode(code);
    // A work file has brought a draft, which takes the starter's place.
    store.cancelRecording();
    store.cancelGrading();
    get().session?.getState().autoPause();
    set({
      code,
      isFromWorkFile: true,
      ranCode: undefined,
      results: {},
      planMistake: undefined,
      run: undefined,
      session: undefined,
      stagedLevel: undefined,
    });
  }

  return Object.assign(store, {
    kind: 'browser' as const,
    bugSearch,
    draft,
    run(): void {
      if (get().ranCode === undefined) runAll(link === undefined, reloadedRun);
      else runAll();
    },
    /** Returns a function that stops all work. */
    start(): () => void {
      const stopSearching = bugSearch.start();
      if (link === undefined && !get().isFromWorkFile) runAll(true, reloadedRun);
      else if (link?.scenario.rule !== undefined) store.showLinkedRun(link);
      const unsubscribe = subscribeToStorage(() => {
        if (!isOwn) return;
        showStoredProgress();
        showStoredCode();
      });
      const stopTracking = isOwn ? trackOwnFaults(store) : undefined;
      return () => {
        unsubscribe();
        stopSearching();
        stopTracking?.();
        store.cancelRecording();
        store.cancelGrading();
      };
    },
    /** For typing. */
    edit: (code: string) => setCode(code, draft.edit),
    /** Replaces the whole program, and runs it. The code before becomes an earlier version. */
    replaceCode(code: string): void {
      setCode(code, draft.replace);
      runAll();
    },
    /** Makes the editor's code the user's draft, and a plan their test. Only grades from this browser count, never the link's recording. */
    adopt(): void {
      const { code, ranCode, results, level, revealedLevels = [] } = get();
      draft.adopt(code);
      releaseCode(code);
      if (code === ranCode) addPassedLevels(program.id, getPassedInOrder(program, results));
      for (const id of revealedLevels) addRevealedLevel(program.id, id);
      if (!isFreePlay(level)) saveOpenLevel(program.id, level.id);
      const test = getPlanTest(get());
      if (test !== undefined) addOwnTest(program, test);
    },
    selectLevel(level: Level): void {
      const { code, ranCode, isMistakeDismissed } = get();
      if (ranCode === undefined) return;
      set({ level, isHarmShown: false });
      if (isOwn && !isFreePlay(level)) saveOpenLevel(program.id, level.id);
      if (code !== ranCode || isMistakeDismissed) runAll(true);
      else store.showLevel(true);
    },
  });
}
