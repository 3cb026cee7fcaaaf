import {
  type ComponentType,
  type ReactNode,
  type RefObject,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from 'react';
import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { LinkView, OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives } from '#engine/simulation/scenarios/validation.ts';
import { canBePlayground } from '#runs/playback/playground.ts';
import { afterSeek, createSession, type Session } from '#runs/playback/session.ts';
import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { isUnanswered } from '../../state/bets.ts';
import { getCurrentTitle, getLoadedPreset, getLoadedWorld } from '../../state/catalogues.ts';
import { getHistoryEntryId, getSavedViewMs, wasLeftPaused } from '../../state/historyEntries.ts';
import { getLessonState } from '../../state/lessonPosition.ts';
import { type OpenLesson, parseLessonQuery, validateLessonQuery } from '../../state/lessonQuery.ts';
import { openTabLink, toLessonLink } from '../../state/links.ts';
import { useFollowing, useLiveSession } from '../../state/liveSession.ts';
import { LONG_RUN_KEY } from '../../state/longRuns.ts';
import { getMissingSelectionNotice } from '../../state/missingSelection.ts';
import { openLongRun } from '../../state/openLink.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { findTabRun, type TabRun } from '../../state/playgroundTabs.ts';
import { queryToLink } from '../../state/queryLink.ts';
import { closeWhy, discardCard } from '../../state/sidePanel/sidePanel.ts';
import { loadUndoHistory } from '../../state/undoStorage.ts';
import type { UrlContext } from '../../state/urlSync.ts';
import { getViewKeys, listDareIds } from '../../state/viewLink.ts';
import { ErrorBoundary, Lazy, lazyComponent, lazyModule, useUpdateForLink } from '../../ui/index.ts';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { showLinkedCard } from '../cards/linkedCard.ts';
import { counterfactualModule } from '../session/counterfactual/useCounterfactual.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { SessionContext, useSession } from '../session/useSession.ts';
import { Player, type PlayerProps } from './Player.tsx';
import { StartupError } from './StartupError.tsx';

// Lazy, because it imports every world to suggest a scenario.
const BadLink = lazyComponent('what is wrong with this link', () => import('../share/BadLink.tsx'));

const linkedWhy = lazyModule(() => import('./linkedWhy.ts'));

export type PlayerPageProps = {
  readonly query: URLSearchParams;
  /** The site's navigation menu. */
  readonly siteMenu?: ReactNode;
  /** The layout component. Defaults to `Player`. */
  readonly Layout?: ComponentType<PlayerProps>;
};

/** Opens the scenario in the URL, with its lesson if the URL names one. */
export default function PlayerPage(props: PlayerPageProps) {
  const session = useRef<Session>(undefined);
  return (
    <ErrorBoundary
      fallback={(error, retry) => (
        <StartupError
          error={error}
          query={props.query}
          previousScenario={session.current?.getState().scenario}
          onNavigate={retry}
        />
      )}
    >
      <PlayerPageContent {...props} session={session} />
    </ErrorBoundary>
  );
}

function PlayerPageContent({
  query,
  siteMenu,
  Layout = Player,
  session,
}: PlayerPageProps & {
  /** The session outlives the error boundary, so it survives a run that fails to start. */
  readonly session: RefObject<Session | undefined>;
}) {
  const live = useLiveSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new query signals a navigation, after which `history.state` must be read again.
  const entry = useMemo(getHistoryEntryId, [query]);
  const lesson = useMemo(() => parseLessonQuery(query), [query]);
  const text = queryToLink(query, lesson?.defaultPreset);
  const [visit, setVisit] = useState<Visit>();
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const longRunId = query.get(LONG_RUN_KEY);
  const open = () => (longRunId === null ? openTabLink(text) : openLongRun(longRunId));
  // Within one history entry, URL changes come from the player itself and need no reopening.
  const opening = entry === visit?.entry ? undefined : open();
  if (opening?.ok !== undefined) {
    const opened = withDareNotice(opening);
    const isPlayground = opensPlayground(opened, lesson);
    const tabRun = opened.ok && isPlayground ? findTabRun(opened.value) : undefined;
    setVisit({ text, entry, lesson, opened, isPlayground, tabRun, viewMicros: getInitialViewMicros(opened, tabRun) });
  }
  const urlContext = useRef<UrlContext>({ entry, lesson, displayOptions: {} });

  const opened = visit?.opened;
  // The link opens, but it has keys that this version ignores, or was made by another version.
  useUpdateForLink(opened?.ok && opened.value.notice !== undefined ? visit?.text : undefined);
  const viewMicros = visit?.viewMicros;
  // A projector shows the dares of a workshop's playground, instead of its controls.
  const isLessonProjector = useIsProjected() && visit?.lesson !== undefined;
  const isPlayground = visit?.isPlayground === true && !isLessonProjector;
  const activeSession = useMemo(() => {
    if (!opened?.ok) return undefined;
    const { scenario } = opened.value;
    const world = getLoadedWorld(scenario.world);
    if (world === undefined) return undefined;
    session.current ??= createSession({
      world,
      scenario,
      isPlayground,
      worldOf: getLoadedWorld,
      getPreset: getLoadedPreset,
      viewMicros,
      steps: loadUndoHistory(world, scenario),
      hash: live !== undefined,
    });
    return session.current;
  }, [opened, viewMicros, isPlayground, session, live]);

  const { isFollowing } = useFollowing();
  // For a participant who follows the presenter, the link names only the run. The presenter sends the view separately.
  const showView = useEffectEvent((target: Session, { stageView, selectedSide, showsBoth, tried }: LinkView) => {
    const { setStageView, selectSide, setShowsBoth } = target.getState();
    if (stageView !== undefined || !isFollowing) setStageView(stageView ?? 'picture');
    if (isFollowing) return;
    closeWhy();
    discardCard();
    selectSide(selectedSide ?? 'first');
    setShowsBoth(showsBoth);
    target.restoreTriedMove(tried);
  });

  // The presenter also decides what is open and whether it plays, so the link only mirrors that.
  const isLinkInControl = useEffectEvent(() => !isFollowing);

  const opensAsPlayground = useEffectEvent(() => isPlayground);

  useLayoutEffect(() => {
    if (!visit?.opened.ok || activeSession === undefined) return;
    const { scenario, view } = visit.opened.value;
    const { viewMicros, tabRun } = visit;
    const isPlayground = opensAsPlayground();
    const state = activeSession.getState();
    const steps = activeSession.steps();
    if (state.linkedDare) activeSession.setState({ linkedDare: undefined });
    // Steps may share a run, so Back, Forward and links reopen it for its phases to start again. A participant's run is the projector's.
    const isOtherStep =
      visit.lesson !== undefined && visit.entry !== urlContext.current.entry && live?.role !== 'participant';
    // A link to the current scenario may still point to a different time.
    const isOtherRun = isOtherStep || isPlayground !== state.isPlayground || !isSameScenario(state.scenario, scenario);
    if ((isOtherRun || tabRun !== undefined) && isLinkInControl()) {
      try {
        state.open(scenario, { viewMicros, isPlayground, isUrlNavigation: true, edits: tabRun });
        if (tabRun !== undefined) state.setSpeed(tabRun.speed);
      } catch (error) {
        // Restore the previous run as the user left it.
        const { world, scenario: before } = state;
        session.current = createSession({
          world,
          scenario: before,
          isPlayground: state.isPlayground,
          worldOf: getLoadedWorld,
          getPreset: getLoadedPreset,
          viewMicros: state.viewMicros,
          steps,
          hash: live !== undefined,
        });
        throw error;
      }
    } else if (
      isLinkInControl() &&
      viewMicros !== undefined &&
      viewMicros !== (state.pendingSeekMicros ?? state.viewMicros)
    )
      state.seek(viewMicros);
    const { theme, ui } = view;
    // Only `p=desk` tells a set-up that *Keep playing* has opened from its tab's run.
    const panel = isPlaygroundPreset(scenario) && view.panel === PLAYGROUND_PANEL_ID ? view.panel : undefined;
    urlContext.current = { entry: visit.entry, lesson: visit.lesson, displayOptions: { theme, ui, panel } };
    const shownView = { ...view, ...tabRun?.view };
    showView(activeSession, shownView);
    if (isLinkInControl()) showLinkedDare(activeSession, scenario, shownView, tabRun === undefined);
    if (wasLeftPaused() && !activeSession.getState().playing) activeSession.setState({ isPausedByUser: true });
    const isAsked = autoplayRequest.take() && !isUnanswered(scenario, live);
    if (isAsked || (isPlayground && isLinkInControl() && playsOnOpening(view))) activeSession.getState().play();
    const { selection } = shownView;
    // Wait for the seek to finish: the selected item may not exist before then.
    return afterSeek(activeSession, () => {
      const notice = selection && getMissingSelectionNotice(activeSession.getState(), selection);
      if (notice !== undefined) activeSession.setState({ notice });
      else if (selection !== undefined) activeSession.getState().select(selection);
      if (!isLinkInControl()) return;
      showLinkedCard(activeSession, shownView, () => {
        const { why } = view;
        if (why === undefined) return;
        // Without its code, the run still opens at the link's moment.
        void Promise.all([linkedWhy.load(), counterfactualModule.load()]).then(([{ showLinkedWhy }]) => {
          if (getHistoryEntryId() === visit.entry) showLinkedWhy(activeSession, why);
        }, console.error);
      });
    });
  }, [visit, activeSession, session, live]);

  // A change of theme can turn the playground's step into a projector, or back. The run stays as the user left it.
  const updatePlayground = useEffectEvent((wantsPlayground: boolean) => {
    const state = activeSession?.getState();
    if (!opened?.ok || state === undefined || state.isPlayground === wantsPlayground || isFollowing) return;
    const atMicros = state.pendingSeekMicros ?? state.viewMicros;
    state.open(state.scenario, { viewMicros: atMicros, isPlayground: wantsPlayground, isUrlNavigation: true });
    if (wantsPlayground && playsOnOpening(opened.value.view)) state.play();
  });
  useLayoutEffect(() => updatePlayground(isPlayground), [isPlayground]);

  const lessonProblem = validateLessonQuery(query);
  if (lessonProblem)
    return (
      <BadLink
        text={toLessonLink(text, query.get('lesson') ?? undefined, query.get('stage') ?? undefined)}
        problem={lessonProblem}
        lessonId={lesson?.id ?? lessonDefaults[0]?.id}
      />
    );
  if (opening !== undefined && opening.ok === undefined)
    return (
      <Lazy key={text} name={opening.missingWorld.name} module={opening.missingWorld}>
        {() => <OnMount run={rerender} />}
      </Lazy>
    );
  if (visit === undefined || opened === undefined) return null;
  if (!opened.ok) {
    const before = session.current?.getState();
    return (
      <BadLink
        text={visit.text}
        problem={opened.problem}
        previousScenario={before?.scenario}
        previousView={before && getViewKeys(before)}
      />
    );
  }
  if (activeSession === undefined) return null;
  return (
    <SessionContext value={activeSession}>
      {visit.lesson === undefined && <PageTitle />}
      <Layout
        session={activeSession}
        link={opened.value}
        lesson={visit.lesson}
        siteMenu={siteMenu}
        urlContext={urlContext}
      />
    </SessionContext>
  );
}

function PageTitle() {
  usePageTitle(useSession(({ scenario }) => getCurrentTitle(scenario)));
  return null;
}

function OnMount({ run }: { readonly run: () => void }) {
  useLayoutEffect(run, [run]);
  return null;
}

type Visit = {
  readonly text: string;
  /** The ID of the browser history entry. */
  readonly entry: string;
  /** As the link named it. The player rewrites the URL, even before `hashchange` has fired. */
  readonly lesson: OpenLesson | undefined;
  readonly opened: Checked<OpenedLink>;
  /** The initial playback time. Undefined if neither the link nor the history entry has one. */
  readonly viewMicros: Micros | undefined;
  readonly isPlayground: boolean;
  /** The playground's remembered run, if this visit continues it. */
  readonly tabRun: TabRun | undefined;
};

/** A lesson keeps its panel, also if one of its steps plays a set-up's preset. Only a workshop's last step is a playground. */
function opensPlayground(opened: Checked<OpenedLink>, lesson: OpenLesson | undefined): boolean {
  if (!opened.ok) return false;
  const { scenario, view } = opened.value;
  if (lesson !== undefined) return lesson.step === PLAYGROUND_STEP_ID && isPlaygroundPreset(scenario);
  if (getLessonState().step !== undefined) return false;
  return (isPlaygroundPreset(scenario) || view.panel === PLAYGROUND_PANEL_ID) && canBePlayground(scenario);
}

/** A playground is already running, unless its link names a moment, or the user paused it or prefers reduced motion. */
const playsOnOpening = ({ viewMs }: OpenedLink['view']): boolean =>
  viewMs === undefined && !wasLeftPaused() && !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;

function showLinkedDare(session: Session, scenario: Scenario, { dare }: LinkView, isNewRun: boolean): void {
  const index = dare === undefined ? -1 : listDareIds(scenario).indexOf(dare);
  const isNew = isNewRun && getSavedViewMs() === undefined;
  if (index >= 0) session.setState({ dareIndex: index, linkedDare: { index, isNew } });
}

/** Another version may have other dares, so an unknown one doesn't keep the run from opening. */
function withDareNotice(opened: Checked<OpenedLink>): Checked<OpenedLink> {
  if (!opened.ok) return opened;
  const { scenario, view, notice } = opened.value;
  const ids = listDareIds(scenario);
  if (view.dare === undefined || ids.includes(view.dare)) return opened;
  const known = ids.length > 0 ? `expected ${formatAlternatives(ids)}` : 'only a playground’s setup has dares';
  const sentence = `This link names the dare ${describeValue(view.dare)}, which this run doesn’t have: ${known}.`;
  return accept({ ...opened.value, notice: notice ? `${notice} ${sentence}` : sentence });
}

/** Returns the time saved in the history entry (after a reload or Back), or else the tab's or the link's. */
function getInitialViewMicros(opened: Checked<OpenedLink>, tabRun: TabRun | undefined): Micros | undefined {
  const viewMs = opened.ok ? (getSavedViewMs() ?? tabRun?.view.viewMs ?? opened.value.view.viewMs) : undefined;
  return viewMs === undefined ? undefined : msToMicros(viewMs);
}
