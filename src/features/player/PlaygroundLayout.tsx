import {
  type CSSProperties,
  type ReactNode,
  type RefObject,
  startTransition,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { SANDBOX_STEP_ID } from '../../curriculum/lesson.ts';
import { getComparison } from '../../playback/comparison.ts';
import { createPlayer } from '../../playback/player.ts';
import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import type { OpenedLink } from '../../simulation/scenarios/linkFormat.ts';
import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import { hasBet } from '../../state/bets.ts';
import { useLessonPosition, usePlayedCustomLesson, useStepState } from '../../state/lessonPosition.ts';
import type { OpenLesson } from '../../state/lessonQuery.ts';
import { useFollowing, useLiveSession } from '../../state/liveSession.ts';
import { isAnswerRevealed } from '../../state/runProgress.ts';
import { startUrlSync, type UrlContext } from '../../state/urlSync.ts';
import { afterPaint } from '../../ui/afterPaint.ts';
import { cx, useIsPhone } from '../../ui/index.ts';
import { DareList } from '../desk/Hint.tsx';
import { Pane, usePaneAddress } from '../desk/Pane.tsx';
import { usePanelHasActions, usePanelStore } from '../lessons/sidebarStore.ts';
import { PlainWallContext } from '../lessons/wallContext.ts';
import { CanRevealAnswersContext } from '../panels/answerReveal.ts';
import { type OpenDrawer, setOpenDrawer } from '../panels/drawerStore.ts';
import { SideSwitch } from '../panels/parts/SideSwitch.tsx';
import { closeRunAnalysis } from '../panels/RunAnalysis/runAnalysisQueries.ts';
import { useRunAnalysisQuery } from '../panels/RunAnalysis/runAnalysisStore.ts';
import { useToolReset } from '../panels/toolStore.ts';
import { CanSwipeByTouchContext } from '../panels/touchSwipe.ts';
import { useSecondSession, useSelectedSession } from '../panels/useSecondSession.ts';
import { SessionContext, useSession } from '../panels/useSession.ts';
import { closeWhy, useWhyQuery } from '../panels/whyStore.ts';
import { WallHost } from '../presenter/lazyWall.ts';
import { FileDropHandler } from '../share/FileDropHandler.tsx';
import { Announcer } from './Announcer.tsx';
import { Drawers, ExploreButton } from './Drawers.tsx';
import { DeskBar } from './desk/DeskBar.tsx';
import { DeskPanel } from './desk/DeskPanel.tsx';
import { ToolRow } from './desk/ToolRow.tsx';
import { useResumeAfterAnswer } from './desk/useResumeAfterAnswer.ts';
import { CustomLesson, Workshop } from './lazyLesson.ts';
import { RunAnalysis } from './lazyRunAnalysis.ts';
import { ExploreMode, FollowingMode, GameMode, OnCallMode } from './modes.tsx';
import { NavigationContext } from './navigationContext.ts';
import { ActionRow } from './overlay/ActionRow.tsx';
import { Why } from './overlay/lazyWhy.ts';
import { OnStage } from './overlay/StageOverlay.tsx';
import styles from './PlaygroundLayout.module.css';
import { Readout } from './readout/Readout.tsx';
import { type ShareDialogHandle, ShareDialogHost } from './ShareDialogHost.tsx';
import { StageContent, useStageView } from './StageContent.tsx';
import { ScenarioPanel } from './sidebar/ScenarioPanel.tsx';
import { Sidebar } from './sidebar/Sidebar.tsx';
import { Bar, LessonBar } from './TopBar.tsx';
import { useClosePanels } from './useClosePanels.ts';
import { useCommands } from './useCommands.ts';
import { useDrawer } from './useDrawer.ts';
import { useFocusManagement } from './useFocusManagement.ts';
import { useFontScale } from './useFontScale.ts';
import { useIsProjected } from './useIsProjected.ts';
import { useMode } from './useMode.ts';
import { useNavigation } from './useNavigation.ts';
import { useWall } from './useWall.ts';

export type PlaygroundLayoutProps = {
  readonly session: Session;
  readonly link: OpenedLink;
  readonly lesson: OpenLesson | undefined;
  readonly siteMenu: ReactNode;
  /** The browser history entry that the current run belongs to. */
  readonly urlContext: RefObject<UrlContext>;
};

/**
 * The playground's grid: the top bar, the stage, the panel or the desk, the drawers and the current mode's controls.
 *
 * The mode components are children of the layout, not wrappers around it. So the stage, its overlay, the bar and the drawers stay
 * mounted, and keep their state and focus, when the mode changes.
 */
export function PlaygroundLayout({ session, link, lesson, siteMenu, urlContext }: PlaygroundLayoutProps) {
  const root = useRef<HTMLDivElement>(null);
  const shareDialog = useRef<ShareDialogHandle>(null);
  const isPhone = useIsPhone();
  const fontScale = useFontScale();
  const { isFollowing, canAct } = useFollowing();
  const isProjected = useIsProjected();
  // The live session's badge needs room in a phone's bar.
  const hasBadge = useLiveSession() !== undefined && !isFollowing;
  const hasDesk = useSession((state) => state.hasDesk);
  // The desk is rendered with the stage: its run is already playing, which would starve a transition.
  const hasPainted = useHasPainted() || hasDesk;

  const drawer = useDrawer(link);
  // A drawer may show the selected process too, and a laptop has no room for both.
  const selectedAddress = usePaneAddress();
  const paneAddress = drawer === undefined ? selectedAddress : undefined;
  const whyQuery = useWhyQuery();
  const isSheetOpen = isPhone && drawer !== undefined;
  const custom = usePlayedCustomLesson();
  const isInLesson = lesson !== undefined || custom !== undefined;
  useToolReset(session, isInLesson);
  const { mode, dismiss, resume, deferGame } = useMode(isSheetOpen, isInLesson);
  const isGame = mode === 'game';
  const analysis = useRunAnalysisQuery();
  // *Why?* and a drawer cover the fixes, which return when they close.
  const isOverFixes = whyQuery !== undefined || (drawer !== undefined && !isPhone);
  const fixQuery = analysis?.question === 'fixes' && !isGame && !isOverFixes ? analysis : undefined;
  const isCovered = isOverFixes || fixQuery !== undefined;
  const [menuSlot, setMenuSlot] = useState<HTMLElement | null>(null);
  const [drawerSlot, setDrawerSlot] = useState<HTMLElement | null>(null);
  // A phone has room for either the panel's text or the run's caption and timeline.
  const isGoalRun = usePanelStore(({ layout }) => isPhone && layout === 'goal');
  const hasRunLayout = usePanelStore(({ layout }) => layout === 'run') || isGoalRun;
  const showsRun = !isPhone || (hasRunLayout && !isCovered && !hasDesk);
  const isPage = usePanelStore(({ layout }) => layout === 'page') && !isCovered && !isSheetOpen;
  const panelHasActions = usePanelHasActions();
  const stepId = useStepState()?.id ?? lesson?.step;
  const isDeskStep = hasDesk && lesson !== undefined && stepId === SANDBOX_STEP_ID;
  const hasLessonBar = isPhone && isInLesson;
  const isWall = isProjected && isInLesson && !isPhone && !hasDesk;
  const wall = useWall(isWall, drawer !== undefined);
  // The action row holds a vote's card, and records a rule's decisions again after an edit.
  const hasRule = useSession((state) => state.opened.rule !== undefined);
  const needsActions = hasRule || mode === 'onCall';

  const secondSession = useSecondSession(session);
  const sessions = secondSession ? ([session, secondSession] as const) : ([session] as const);
  const selectedSession = useSelectedSession(session);
  const { side: selectedSide, selectSide } = selectedSession.getState();
  const view = useStageView(isGame);

  useClosePanels(session);
  usePlayback(session);
  useResumeAfterAnswer(session);
  // An author's script is the lesson, so the user's faults never replace it.
  const isAuthored = useLessonPosition() !== undefined || drawer?.drawer === 'editor';
  useEffect(() => session.setState({ keepsScript: isAuthored }), [session, isAuthored]);
  // Sync the URL and the drafts. The presenter's run is not a participant's draft.
  useEffect(() => {
    if (hasPainted && !isFollowing) return startUrlSync(session, () => urlContext.current);
  }, [hasPainted, isFollowing, session, urlContext]);

  const toggleDrawerFocus = useFocusManagement(root);
  const commands = useCommands({ session, mode, root, shareDialog, nextView: view.selectNext, toggleDrawerFocus });
  const navigate = useNavigation(session, link, lesson, urlContext, resume);
  const navigation = useMemo(
    () => ({ ...navigate, deferGame, resumeGame: resume, isGameShown: isGame }),
    [navigate, deferGame, resume, isGame],
  );
  const { openScenario } = navigate;
  const canRevealAnswers = useCallback(() => isOutcomeKnown(session.getState()), [session]);
  const gameProps = { onOpen: openScenario, onShare: commands.showQrCode, onClose: dismiss };
  const openDrawer = (next: OpenDrawer | undefined) => {
    closeWhy();
    if (next === undefined && drawer === undefined && fixQuery) closeRunAnalysis();
    setOpenDrawer(next);
  };
  const uncover = () => {
    openDrawer(undefined);
    if (analysis?.question === 'fixes') closeRunAnalysis();
  };

  function getPanelContent(): ReactNode {
    const slot = isPhone ? menuSlot : undefined;
    if (custom) return <CustomLesson position={custom} menuSlot={slot} />;
    return lesson ? <Workshop link={lesson} menuSlot={slot} /> : <ScenarioPanel />;
  }

  function getBar(): ReactNode {
    const bar = {
      isPhone,
      siteMenu,
      onOpen: openScenario,
      onShare: commands.share,
      onFullscreen: commands.toggleFullscreen,
    };
    if (hasDesk) {
      const step = isDeskStep ? <Workshop link={lesson} menuSlot={undefined} /> : undefined;
      return <DeskBar {...bar} theme={link.view.theme} step={step} />;
    }
    if (!hasLessonBar || isSheetOpen || isGame) return <Bar {...bar} view={view} />;
    const hidesLabel = showsRun || hasBadge || view.offered.includes('result');
    return (
      <LessonBar
        siteMenu={siteMenu}
        menuSlotRef={setMenuSlot}
        view={view}
        isRunning={showsRun && !hasBadge}
        explore={<ExploreButton sessions={sessions} onOpen={openDrawer} hideLabel={hidesLabel} />}
      />
    );
  }

  const cover = (
    <>
      <div ref={setDrawerSlot} className={styles.drawerSlot} hidden={whyQuery !== undefined} />
      {whyQuery && <Why query={whyQuery} place="panel" onOpen={openScenario} />}
      {fixQuery && <RunAnalysis query={fixQuery} onOpen={openScenario} />}
    </>
  );
  const pane = paneAddress !== undefined && (
    <Pane address={paneAddress} className={isPhone ? undefined : styles.pane} />
  );
  const hasTransport = (showsRun || hasDesk) && !isGoalRun && !wall.hidesPlayback;
  const modeControls = (
    <>
      {mode === 'explore' && hasTransport && <ExploreMode hasPlayButton={!(isPhone && hasDesk)} />}
      {mode === 'onCall' && <OnCallMode {...gameProps} />}
      {mode === 'following' && <FollowingMode />}
    </>
  );
  const phoneControls = (
    <>
      {showsRun && <Readout hasStatus figure="headline" hasLines />}
      {canAct && !panelHasActions && (showsRun || (!isInLesson && !isCovered)) && (
        <div className={styles.actions}>
          <ActionRow place="bottom" />
        </div>
      )}
      {modeControls}
    </>
  );

  const page = (
    <CanRevealAnswersContext value={canRevealAnswers}>
      <NavigationContext value={navigation}>
        <div
          ref={root}
          className={cx(
            styles.layout,
            isPhone && styles.phone,
            isGame && styles.game,
            hasDesk && styles.desk,
            isInLesson && styles.lesson,
            isWall && styles.wall,
            secondSession && styles.comparison,
            showsRun && styles.withCaption,
            isPage && styles.page,
          )}
          data-wall={wall.isPlain || undefined}
          style={{ '--unit': fontScale } as CSSProperties}
        >
          {hasPainted && getBar()}
          {isDeskStep && !isPhone && <DareList className={styles.dares} />}
          {hasPainted && hasDesk && !isPhone && <ToolRow hasDare={!isDeskStep} />}

          <div className={cx(styles.stage, isSheetOpen && styles.covered)}>
            <CanSwipeByTouchContext value={true}>
              <StageContent mode={mode} hasCaption={showsRun} view={view} secondSession={secondSession} />
            </CanSwipeByTouchContext>
            {hasPainted && isGame && <GameMode {...gameProps} />}
            {hasPainted && !isGame && (
              <OnStage
                isPhone={isPhone}
                link={link}
                isInLesson={isInLesson}
                hasPicture={view.current === 'picture'}
                hasCaption={showsRun && !wall.hidesPlayback}
                hasActions={!wall.isPlain || needsActions}
              />
            )}
          </div>

          {!isGame && analysis?.question === 'vulnerabilities' && (
            <div className={cx(!isPhone && styles.sweep)}>
              <RunAnalysis query={analysis} onOpen={openScenario} />
            </div>
          )}

          {hasPainted && !isPhone && !isGame && (
            <div className={styles.sweep}>
              <Readout
                hasStatus={!wall.isPlain}
                figure={hasDesk ? 'meters' : secondSession ? 'none' : 'headline'}
                hasLines
              />
            </div>
          )}
          {!isPhone && pane}
          {hasDesk ? (
            <DeskPanel
              isPhone={isPhone}
              cover={cover}
              isCovered={isCovered}
              onUncover={uncover}
              pane={isPhone && pane}
              transport={modeControls}
              listsDares={isDeskStep}
            />
          ) : (
            <Sidebar
              isPhone={isPhone}
              isHidden={isGame && !isCovered}
              cover={cover}
              isCovered={isCovered}
              onUncover={uncover}
              onToggleTools={isWall ? wall.toggleTools : undefined}
              hasPrimary={mode !== 'onCall'}
              controls={isPhone && !isGame && phoneControls}
              tools={
                isPhone &&
                !hasLessonBar && <ExploreButton sessions={sessions} onOpen={openDrawer} hideLabel kind="quiet" />
              }
            >
              {getPanelContent()}
            </Sidebar>
          )}

          {hasPainted && !isPhone && modeControls}
          {hasPainted && (
            <SessionContext value={selectedSession}>
              <Drawers
                isPhone={isPhone}
                opened={drawer}
                onOpen={openDrawer}
                slot={drawerSlot}
                sessions={sessions}
                panelsHeader={<SideSwitch session={session} value={selectedSide} onChange={selectSide} />}
              />
            </SessionContext>
          )}

          {isProjected && <WallHost />}
          {hasPainted && <Announcer />}
          {hasPainted && <FileDropHandler />}
          <ShareDialogHost ref={shareDialog} session={session} />
        </div>
      </NavigationContext>
    </CanRevealAnswersContext>
  );
  return <PlainWallContext value={wall.isPlain}>{page}</PlainWallContext>;
}

/** False until after the first paint, so that the stage appears before everything else is rendered. */
function useHasPainted(): boolean {
  const [hasPainted, setHasPainted] = useState(false);
  useLayoutEffect(() => afterPaint(() => startTransition(() => setHasPainted(true))), []);
  return hasPainted;
}

/** Advances the run with the browser's frames. A live session does that itself. */
function usePlayback(session: Session): void {
  const live = useLiveSession();
  useEffect(() => {
    if (live) return live.attach(session);
    const player = createPlayer(getComparison(session).playable);
    return () => player.destroy();
  }, [session, live]);
}

/** False while an explanation would give away the answer to a bet or to an on-call round. */
function isOutcomeKnown(state: SessionState): boolean {
  const { opened, scenario, viewMicros, untilMicros } = state;
  if (isOnCall(opened)) return viewMicros >= untilMicros || isAnswerRevealed(opened, state);
  return !hasBet(opened, scenario) || isAnswerRevealed(opened, state);
}
