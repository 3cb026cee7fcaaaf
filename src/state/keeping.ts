import type { Session } from '../playback/session.ts';
import type { SessionState } from '../playback/types.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import { type LinkView, MAX_LINK_LENGTH } from '../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { inLesson, linkOf } from './address.ts';
import { keepDraft, newDraftKey } from './drafts.ts';
import { keepPlace, savedMomentMs } from './entries.ts';
import type { OpenLesson } from './lessonOf.ts';
import { keepSteps } from './steps.ts';
import { getViewKeys } from './viewLink.ts';

/** Where the run on the stage stands, and what stands in the address beside it. */
export type Surroundings = {
  /** The entry of the browser's history. */
  readonly entry: string;
  /** How the page looks: what of the link's view stays when the run changes. */
  readonly looks: LinkView;
  readonly lesson: OpenLesson | undefined;
};

/** So long after a change it is written, with all that came meanwhile: a drag makes one address. */
const SETTLED_MS = 400;

export const NOT_KEPT =
  'Your change could not be saved in this browser, because its storage is full or switched off. The address of this page still contains it.';

/**
 * Keeps what a visit leaves behind: the page's address says the run and its view, the browser's history the moment, and what was
 * changed is a draft. All three follow within half a second, playing or not, and at once when the page is hidden or
 * left. Answers how to stop.
 */
export function followVisit(session: Session, around: () => Surroundings): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Somebody may have done something before this was here.
  let written = session.getState().opened;
  let isViewStale =
    session.getState().stageView !== (new URLSearchParams(location.hash.split('?')[1]).get('view') ?? 'picture');
  let isRefusalSaid = false;
  /** By the scenario that was opened: each has a draft of its own, also on return from its twin. */
  const draftKeys = new WeakMap<Scenario, string>();

  const keep = (state: SessionState) => {
    if (!state.edited) return;
    const { opened, scenario } = state;
    const link = linkOf(scenario, { ...around().looks, ...getViewKeys(state), ...momentOf(state) });
    if (link === undefined) return;
    const key = draftKeys.get(opened) ?? newDraftKey();
    draftKeys.set(opened, key);
    const isKept = keepDraft({ key, title: scenario.title, link, savedAtMs: Date.now() });
    if (isKept || isRefusalSaid) return;
    isRefusalSaid = true;
    const { notice } = session.getState();
    session.setState({ notice: notice === undefined ? NOT_KEPT : `${notice} ${NOT_KEPT}` });
  };

  /** Into the entry where this state stands now, also if somebody has left the entry by then. */
  const write = (state: SessionState) => {
    clearTimeout(timer);
    timer = undefined;
    const { scenario } = state;
    const { entry, looks, lesson } = around();
    const viewMs = placeMsOf(state);
    const linkView = { ...looks, ...getViewKeys(state) };
    if (scenario === written) {
      const link = isViewStale ? linkOf(scenario, linkView) : undefined;
      if (link !== undefined) isViewStale = false;
      // A run that is too long for a link keeps the URL that it came with.
      const fits = link !== undefined && link.length <= MAX_LINK_LENGTH;
      return keepPlace(entry, { viewMs, fragment: fits ? inLesson(link, lesson?.id, lesson?.stage) : undefined });
    }
    isViewStale = false;
    written = scenario;
    keepSteps(session);
    const link = linkOf(scenario, linkView);
    if (link === undefined) return;
    keepPlace(entry, { viewMs, fragment: inLesson(link, lesson?.id, lesson?.stage) });
    keep(state);
  };

  const save = (state: SessionState) => {
    write(state);
    keep(state);
  };
  const leave = () => save(session.getState());
  const onVisibility = () => {
    if (document.hidden) leave();
  };

  const stop = session.subscribe((state, before) => {
    // Its entry is told only afterwards that another run stands here (`Playground.tsx`).
    if (state.opened !== before.opened) save(before);
    const hasNewView = isViewChanged(state, before);
    isViewStale ||= hasNewView;
    if (state.scenario !== before.scenario || state.viewMicros !== before.viewMicros || hasNewView)
      timer ??= setTimeout(() => write(session.getState()), SETTLED_MS);
  });
  const now = session.getState();
  const hasMoved = placeMsOf(now) !== (savedMomentMs() ?? now.scenario.opensAtMs ?? 0);
  if (now.scenario !== written || hasMoved || isViewStale)
    timer = setTimeout(() => write(session.getState()), SETTLED_MS);
  window.addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', onVisibility);
  return () => {
    stop();
    window.removeEventListener('pagehide', leave);
    document.removeEventListener('visibilitychange', onVisibility);
    leave();
  };
}

/** Whether a link would name another view. The picture's link names no selection. */
const isViewChanged = (state: SessionState, before: SessionState): boolean =>
  state.stageView !== before.stageView || (state.stageView !== 'picture' && state.selection !== before.selection);

/** Where the view stands or is going, in milliseconds. */
function placeMsOf({ viewMicros, goingMicros }: SessionState): number {
  return microsToMs(goingMicros ?? viewMicros);
}

/** The moment for a link; nothing where the scenario opens there by itself. */
function momentOf(state: SessionState): LinkView {
  const viewMs = placeMsOf(state);
  return viewMs === (state.scenario.opensAtMs ?? 0) ? {} : { viewMs };
}
