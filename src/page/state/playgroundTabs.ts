import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { LinkView, OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { EditableScenario } from '#runs/playback/editableScenario.ts';
import type { Session } from '#runs/playback/session.ts';
import { EMPTY_UNDO_HISTORY, type UndoHistory } from '#runs/playback/undoStack.ts';
import type { WorldTab } from '#worlds/registry/playgrounds.ts';
import { getLoadedWorld } from './catalogues.ts';
import { getSavedViewMs, isCurrentEntry } from './historyEntries.ts';
import { createLink, createVerifiedLink, isTooLongForLink, toPlaygroundLink } from './links.ts';
import { navigate, saveLastSetup, setOpenSetupGetter } from './navigation.ts';
import { writeTabValue } from './tabStorage.ts';
import {
  decodeEditState,
  decodeUndoHistory,
  encodeEditState,
  encodeUndoHistory,
  isValidEditState,
  type SavedEditState,
  type SavedHistory,
} from './undoStorage.ts';
import { getViewKeys } from './viewLink.ts';

/* Remembers the latest run of each playground, by preset, so that the playground's tab can reopen it. */

export type TabRun = {
  /** The ID of the browser history entry that last showed the run. */
  readonly entry: string;
  readonly state: EditableScenario;
  readonly steps: UndoHistory;
  readonly view: LinkView;
  readonly speed: number | 'auto';
};

type SavedTabRun = Omit<TabRun, 'state' | 'steps'> & {
  readonly state: SavedEditState;
  readonly steps: SavedHistory['steps'];
};

/** The runs left since the page loaded. Only a reload needs their copies in `sessionStorage`. */
export const tabRuns = new Map<string, TabRun>();

const getStorageKey = (preset: string | undefined) => `lockstep.tab.${preset}`;

/** Opens a playground as the user left it, in a new history entry. Does nothing if it is already open. */
export const openPlaygroundTab = (preset: string, theme: string | undefined): void =>
  navigate(toPlaygroundLink(preset, theme));

/** Opens the world's set-up that this browser tab used last, or else its first. */
export const openWorldTab = (tab: WorldTab, theme: string | undefined): void =>
  navigate(toPlaygroundLink(tab.preset, theme), 'world');

/** Follows a session's playgrounds. `getEntry` returns the run's history entry, or undefined if it belongs to no tab. */
export function trackPlaygroundTabs(session: Session, getEntry: () => string | undefined) {
  /** By opened scenario, because subscribers hear of a new run only after the old one's undo history has gone. */
  const latest = new WeakMap<Scenario, Omit<TabRun, 'entry'>>();
  const unsaved = new Set<string>();

  function capture(): void {
    // A participant's session gets the presenter's run before tracking stops.
    if (session.isRemoteControlled()) return;
    const run = session.getState();
    if (!run.isPlayground || !isPlaygroundPreset(run.scenario)) return;
    latest.set(run.opened, {
      state: session.getEditableScenario(),
      steps: session.steps(),
      view: { ...getViewKeys(run), viewMs: microsToMs(run.pendingSeekMicros ?? run.viewMicros) },
      speed: run.isAutoSpeed ? 'auto' : run.speed,
    });
  }

  function remember(opened: Scenario): void {
    const run = latest.get(opened);
    const entry = getEntry();
    if (run === undefined || entry === undefined) return;
    tabRuns.set(opened.preset!, { ...run, entry });
    unsaved.add(opened.preset!);
    saveLastSetup(opened.preset!);
  }

  capture();
  const unsubscribe = session.subscribe(({ opened }, before) => {
    if (opened !== before.opened) remember(before.opened);
    capture();
  });
  setOpenSetupGetter(() => {
    const { opened } = session.getState();
    const entry = getEntry();
    return latest.has(opened) && entry !== undefined && isCurrentEntry(entry) ? opened.preset : undefined;
  });

  return {
    /** Remembers the open run too, and writes to storage. */
    flush(): void {
      remember(session.getState().opened);
      for (const [preset, run] of tabRuns) if (unsaved.delete(preset)) storeTabRun(preset, run);
    },
    stop(): void {
      unsubscribe();
      setOpenSetupGetter(undefined);
    },
  };
}

/** A full storage may still have room for the run without its undo history. It never keeps an outdated run. */
function storeTabRun(preset: string, run: TabRun): void {
  const key = getStorageKey(preset);
  writeTabValue(key, undefined);
  const saved: SavedTabRun = { ...run, state: encodeEditState(run.state), steps: encodeUndoHistory(run.steps) };
  const isStored = writeTabValue(key, saved);
  if (!isStored) writeTabValue(key, { ...saved, steps: EMPTY_UNDO_HISTORY });
}

/** Undefined if the stored run is missing or invalid. */
function loadTabRun(linked: Scenario): TabRun | undefined {
  try {
    const run: SavedTabRun | null = JSON.parse(sessionStorage.getItem(getStorageKey(linked.preset)) ?? 'null');
    if (run === null) return undefined;
    const { view, speed } = run;
    const world = getLoadedWorld(linked.world)!;
    const state = decodeEditState(world, run.state);
    const isValidRun = isValidEditState(world, state) && createLink(state.scenario) !== undefined;
    const isValidView = createVerifiedLink(linked, { ...view }) !== undefined && (speed === 'auto' || speed > 0);
    if (!isValidRun || !isValidView || state.scenario.preset !== linked.preset) return undefined;
    return { ...run, state, view: { ...view }, steps: decodeUndoHistory(world, run.steps) ?? EMPTY_UNDO_HISTORY };
  } catch {
    return undefined;
  }
}

/**
 * The remembered run that the current history entry opens, whose URL names `linked`. An entry that `navigate` has just
 * added gets the set-up's run. After a reload or Back, an entry gets only what its URL can't hold.
 */
export function findTabRun({ scenario: linked, view }: OpenedLink): TabRun | undefined {
  const isNewEntry = getSavedViewMs() === undefined;
  if (!isPlaygroundPreset(linked) || (isNewEntry && history.state?.opensTab !== true)) return undefined;
  const run = tabRuns.get(linked.preset!) ?? loadTabRun(linked);
  if (run === undefined) return undefined;
  if (isNewEntry) return { ...run, view: { ...run.view, stageView: view.stageView ?? run.view.stageView } };
  if (!isCurrentEntry(run.entry)) return undefined;
  if (isSameScenario(run.state.scenario, linked))
    return { ...run, state: { ...run.state, scenario: linked }, view: {} };
  return isTooLongForLink(run.state.scenario) ? run : undefined;
}
