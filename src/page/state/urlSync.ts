import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { runOrDefer } from '../ui/deferredUpdates.ts';
import { getCurrentTitle } from './catalogues.ts';
import { createRunKey, saveDraft } from './drafts.ts';
import {
  backUpHiddenEntry,
  backUpHistoryEntry,
  deferEntryUpdate,
  discardEntryBackup,
  getSavedViewMs,
  hasPendingUpdate,
  isCurrentEntry,
  restoreHistoryEntry,
  updateHistoryEntry,
} from './historyEntries.ts';
import type { OpenLesson } from './lessonQuery.ts';
import { createLink, createTabLink, isTooLongForLink, toLessonLink } from './links.ts';
import { paintActionsFirst } from './paintFirst.ts';
import { trackPlaygroundTabs } from './playgroundTabs.ts';
import { getCardKeys } from './sidePanel/cardKeys.ts';
import { useSidePanel } from './sidePanel/sidePanel.ts';
import { getTabId } from './tabId.ts';
import { saveUndoHistory } from './undoStorage.ts';
import { findDareId, getViewKeys } from './viewLink.ts';
import { createWriteScheduler } from './writeScheduler.ts';

/** The current run's history entry, and the parts of the URL that don't come from the run. */
export type UrlContext = {
  /** The ID of the browser history entry. */
  readonly entry: string;
  /** The link's display options (`theme`, `ui`, and a set-up's `p=desk`), which are preserved when the run changes. */
  readonly displayOptions: LinkView;
  readonly lesson: OpenLesson | undefined;
};

export const SAVE_FAILED_NOTICE =
  'Your change could not be saved in this browser, because its storage is full or switched off. The address of this page still contains it.';

/** Each history update is work for the browser's own process. A pause, and leaving or hiding the page, save the exact time. */
const PLAYBACK_SAVE_INTERVAL_MS = 5_000;

const TOO_LONG_NOTICE = 'This run no longer fits into a link. To keep it, download its file under “Share”.';

/**
 * Persists the session: the run and its view to the URL, the playback time to the history entry, and edits to a draft.
 * A user's action is written after its paint, and the progress of playback in batches. Returns a function that stops syncing.
 */
export function startUrlSync(session: Session, getContext: () => UrlContext): () => void {
  const scheduler = createWriteScheduler(() => write(session.getState()));
  const tabs = trackPlaygroundTabs(session, () => getTabEntry(getContext()));
  let isWriteQueued = false;
  let writtenAtMs = Number.NEGATIVE_INFINITY;
  // Start from `opened`, because the user may have edited the run before syncing began.
  let lastWritten = session.getState().opened;
  let isViewStale = !isViewInUrl(session.getState()) || isDareMissing(session.getState());
  let hasReportedFailure = false;
  let isTooLong = false;
  let cardKeys = getCardKeys(session.getState());
  /** One draft per opened scenario, reused when the user returns from its paired scenario. */
  const draftKeys = new WeakMap<Scenario, string>();

  const persistDraft = (state: SessionState) => {
    if (!state.edited) return;
    const { opened, scenario } = state;
    const link = createLink(scenario, { ...getContext().displayOptions, ...getViewKeys(state), ...getTimeKeys(state) });
    // Such a link would replace a draft that still opens.
    if (link === undefined || isTooLongForLink(scenario)) return;
    // A playground has one draft in each browser tab, so that casual play doesn't evict the others.
    const key = isPlaygroundPreset(opened)
      ? `${opened.preset}.${getTabId()}`
      : (draftKeys.get(opened) ?? createRunKey());
    draftKeys.set(opened, key);
    const isSaved = saveDraft({ key, title: getCurrentTitle(scenario), link, savedAtMs: Date.now() });
    if (isSaved || hasReportedFailure) return;
    hasReportedFailure = true;
    const { notice } = session.getState();
    session.setState({ notice: notice === undefined ? SAVE_FAILED_NOTICE : `${notice} ${SAVE_FAILED_NOTICE}` });
  };

  /** Writes to the history entry that this state belongs to, even if the user has since left it. */
  const write = (state: SessionState) => {
    writtenAtMs = performance.now();
    const update = scheduler.beginWrite() ? updateHistoryEntry : deferEntryUpdate;
    const { scenario } = state;
    const { entry, displayOptions, lesson } = getContext();
    const writeEntry = (link: string | undefined) => {
      const fragment = link && toLessonLink(link, lesson?.id, lesson?.stage, lesson?.step, lesson?.plan);
      update(entry, {
        viewMs: getTargetMs(state),
        isPaused: state.isPlayground ? !state.playing : state.isPausedByUser,
        fragment,
      });
      if (isCurrentEntry(entry) && hasPendingUpdate(entry)) scheduler.writeLater();
    };
    // Leaving a run closes its card and its answer, but Back must find them in the entry.
    if (isCurrentEntry(entry) && state.opened === session.getState().opened) cardKeys = getCardKeys(state);
    const linkView = { ...displayOptions, ...getViewKeys(state), ...cardKeys };
    if (scenario === lastWritten) {
      isViewStale ||= isCurrentEntry(entry) && isDareMissing(state);
      const link = isViewStale ? createTabLink(scenario, linkView) : undefined;
      if (link !== undefined) isViewStale = false;
      // A run that is too long for a link keeps the URL that it came with.
      const fits = link !== undefined && !isTooLongForLink(scenario);
      return writeEntry(fits ? link : undefined);
    }
    isViewStale = false;
    lastWritten = scenario;
    // No link could reopen a longer run, which may come from a log.
    if (!isTooLongForLink(scenario)) saveUndoHistory(session);
    const link = createTabLink(scenario, linkView);
    if (link === undefined) return;
    const wasTooLong = isTooLong;
    isTooLong = isTooLongForLink(scenario);
    // The URL keeps the last link that opens.
    if (isTooLong) return wasTooLong ? undefined : session.setState({ notice: TOO_LONG_NOTICE });
    writeEntry(link);
    persistDraft(state);
  };

  const save = (state: SessionState) => {
    write(state);
    persistDraft(state);
  };
  const flush = () => {
    save(session.getState());
    tabs.flush();
  };
  const onLeaving = () => {
    flush();
    backUpHiddenEntry(getContext().entry);
  };
  const onVisibility = () => (document.hidden ? onLeaving() : discardEntryBackup(getContext().entry));
  // A reload ignores history updates made while the page unloads, so the last state also goes to `sessionStorage`.
  // This needs `pagehide`, because iOS doesn't fire `beforeunload`.
  const onPageHide = () => {
    flush();
    backUpHistoryEntry(getContext().entry);
  };

  /**
   * Waits for the action's paint, and for the end of the event handler, which may change the session several times, or
   * navigate. `onPageHide` covers a reload in between.
   */
  const writeAfterAction = () => {
    if (isWriteQueued) return;
    isWriteQueued = true;
    const { entry } = getContext();
    // On Back, Firefox can lose what later events store. A lasting listener could disable its back/forward cache.
    window.addEventListener('beforeunload', onLeaving);
    const writeIfCurrent = () => {
      window.removeEventListener('beforeunload', onLeaving);
      // A navigation brings its own URL, and its lesson may have yet to open the right run.
      if (isWriteQueued && isCurrentEntry(entry)) scheduler.writeNow();
      isWriteQueued = false;
    };
    runOrDefer(() => queueMicrotask(writeIfCurrent));
  };

  paintActionsFirst(session);
  const unsubscribe = session.subscribe((state, before) => {
    // Flush the previous run now: `PlayerPage.tsx` switches the context to the new entry only afterwards.
    if (state.opened !== before.opened) save(before);
    // With a card or an answer, the link also names the moment.
    const { card, why } = useSidePanel.getState();
    const hasCardMoved = (card ?? why) !== undefined && isTransportAction(state, before);
    const hasNewView = isViewChanged(state, before) || hasCardMoved;
    isViewStale ||= hasNewView;
    const isAction = hasNewView || state.scenario !== before.scenario || isTransportAction(state, before);
    const isSaveDue = performance.now() - writtenAtMs >= PLAYBACK_SAVE_INTERVAL_MS;
    if (isAction || (isSaveDue && getTargetMs(state) !== getTargetMs(before))) scheduler.writeLater();
    if (isAction) writeAfterAction();
  });
  const unsubscribeCard = useSidePanel.subscribe(({ card, why }, before) => {
    if (card === before.card && why?.id === before.why?.id) return;
    isViewStale = true;
    scheduler.writeLater();
    writeAfterAction();
  });
  const initial = session.getState();
  const hasMoved = getTargetMs(initial) !== (getSavedViewMs() ?? initial.scenario.opensAtMs ?? 0);
  if (initial.scenario !== lastWritten || hasMoved || isViewStale) scheduler.writeLater();
  if (initial.scenario !== lastWritten) writeAfterAction();
  window.addEventListener('pagehide', onPageHide);
  window.addEventListener('pageshow', restoreHistoryEntry);
  document.addEventListener('visibilitychange', onVisibility);
  return () => {
    unsubscribe();
    unsubscribeCard();
    window.removeEventListener('beforeunload', onLeaving);
    window.removeEventListener('pagehide', onPageHide);
    window.removeEventListener('pageshow', restoreHistoryEntry);
    document.removeEventListener('visibilitychange', onVisibility);
    flush();
    isWriteQueued = false;
    scheduler.stop();
    tabs.stop();
  };
}

/** A set-up belongs to its tab, except in a workshop, in an embed, or after *Keep playing*. */
const getTabEntry = ({ entry, lesson, displayOptions: { ui, panel } }: UrlContext): string | undefined =>
  lesson === undefined && ui !== 'stage' && panel === undefined ? entry : undefined;

const getUrlQuery = () => new URLSearchParams(location.hash.split('?')[1]);

/** Even an untouched run's URL gets its dare, unless rewriting it would drop the moment or the panel that it names. */
function isDareMissing(state: SessionState): boolean {
  const dare = findDareId(state);
  if (dare === undefined) return false;
  const query = getUrlQuery();
  return dare !== query.get('dare') && !query.has('t') && !query.has('p');
}

function isViewInUrl({ stageView, selectedSide, showsBoth }: SessionState): boolean {
  const query = getUrlQuery();
  const linkShowsBoth = query.has('both') ? query.get('both') === 'on' : undefined;
  const hasSides = selectedSide === (query.get('side') ?? 'first') && showsBoth === linkShowsBoth;
  return hasSides && stageView === (query.get('view') ?? 'picture');
}

/** Whether the view part of the link changed. Links to the picture name a card instead of the selection. */
const isViewChanged = (state: SessionState, before: SessionState): boolean =>
  state.stageView !== before.stageView ||
  state.selectedSide !== before.selectedSide ||
  state.showsBoth !== before.showsBoth ||
  state.isPlayground !== before.isPlayground ||
  (state.isDareSolved !== before.isDareSolved &&
    findDareId(state) !== findDareId(before) &&
    before.dareIndex !== undefined) ||
  (state.dareIndex !== before.dareIndex && (before.dareIndex !== undefined || isDareMissing(state))) ||
  (state.stageView !== 'picture' && state.selection !== before.selection);

/** Whether playback has started or stopped, or a paused run has moved. */
const isTransportAction = (state: SessionState, before: SessionState): boolean =>
  state.playing !== before.playing || (!state.playing && getTargetMs(state) !== getTargetMs(before));

/** The playback time, or the target of a seek in progress. */
function getTargetMs({ viewMicros, pendingSeekMicros }: SessionState): number {
  return microsToMs(pendingSeekMicros ?? viewMicros);
}

/** The link's `viewMs`, omitted if the scenario opens at that time anyway. */
function getTimeKeys(state: SessionState): LinkView {
  const viewMs = getTargetMs(state);
  return viewMs === (state.scenario.opensAtMs ?? 0) ? {} : { viewMs };
}
