import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Session } from '#runs/playback/session.ts';
import { useLessonPosition, usePlayedCustomLesson } from '../../state/lessonPosition.ts';
import type { OpenLesson } from '../../state/lessonQuery.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { isNewStory } from '../../state/navigation.ts';
import { startUrlSync, type UrlContext } from '../../state/urlSync.ts';
import { useAfterPaint } from '../../ui/afterPaint.ts';
import { lazyComponent, useIsPhone } from '../../ui/index.ts';
import { markSentJobs } from '../cards/markSentJobs.ts';
import type { GameProps } from '../game/Game.tsx';
import { listenToClicker } from '../presenter/clicker.ts';
import { ProjectorHost } from '../presenter/lazyProjector.ts';
import { PlayerLayout } from '../session/layout/PlayerLayout.tsx';
import { ProgramSlot } from '../session/layout/ProgramSlot.tsx';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { PasteHandler } from '../share/PasteHandler.tsx';
import { ToolPicker } from '../stage/tools/ToolPicker.tsx';
import { useToolReset } from '../stage/tools/toolStore.ts';
import { Dock } from '../timeline/index.ts';
import { Announcer } from './Announcer.tsx';
import { TopBar } from './bar/TopBar.tsx';
import { useDetails } from './details/useDetails.ts';
import { MoreToggle } from './guide/MoreToggle.tsx';
import { PlayerProviders } from './PlayerProviders.tsx';
import { ControlsToggle } from './panel/ControlsSheet.tsx';
import { Details, useCover } from './panel/Cover.tsx';
import { PanelContent } from './panel/PanelContent.tsx';
import { SidePanel } from './panel/SidePanel.tsx';
import { getPlayerParts } from './playerParts.ts';
import { Readout } from './readout/Readout.tsx';
import { type ShareDialogHandle, ShareDialogHost } from './ShareDialogHost.tsx';
import { Notice } from './stage/Notice.tsx';
import { StageArea } from './stage/StageArea.tsx';
import { StageOverlay } from './stage/StageOverlay.tsx';
import { useStageView } from './stage/useStageView.ts';
import { TimeRow } from './TimeRow.tsx';
import { ToolRow } from './tools/ToolRow.tsx';
import { useClosePanels } from './useClosePanels.ts';
import { useCommands } from './useCommands.ts';
import { useGame } from './useGame.ts';
import { useNavigation } from './useNavigation.ts';
import { usePlayback } from './usePlayback.ts';
import { useSituation } from './useSituation.ts';

const Game = lazyComponent<GameProps>('the game', () => import('../game/Game.tsx'), { silent: true });

export type PlayerProps = {
  readonly session: Session;
  readonly link: OpenedLink;
  readonly lesson: OpenLesson | undefined;
  readonly siteMenu: ReactNode;
  /** The browser history entry that the current run belongs to. */
  readonly urlContext: RefObject<UrlContext>;
};

/** Plays the session's run, and fills the layout's slots with what `getPlayerParts` chooses. */
export function Player({ session, link, lesson, siteMenu, urlContext }: PlayerProps) {
  const root = useRef<HTMLDivElement>(null);
  const shareDialog = useRef<ShareDialogHandle>(null);
  const isProjected = useIsProjected();
  const isInLesson = usePlayedCustomLesson() !== undefined || lesson !== undefined;
  const details = useDetails(link, isInLesson);
  const isPhone = useIsPhone();
  const isSheetOpen = isPhone && details !== undefined;
  const { isShown: isGame, dismiss, resume, deferGame } = useGame(isSheetOpen, isInLesson);
  const cover = useCover(details, isGame);
  const { situation, toggleTools } = useSituation({
    isGame,
    isInLesson,
    isCovered: cover !== undefined,
    isDetailsOpen: details !== undefined,
  });
  const parts = getPlayerParts(situation);
  const hasPainted = useAfterPaint() || parts.isInteractiveAtOnce;
  const hasProgram = situation.mode === 'build';
  const canInjectFaults = parts.tools !== 'none';
  const view = useStageView(parts.views);

  useClosePanels(session);
  useEffect(() => markSentJobs(session), [session]);
  usePlayback(session);
  useToolReset(session, isInLesson, hasProgram);
  useUrlSync(session, urlContext, hasPainted);
  useAuthoredScript(session, details?.tab === 'editor');
  // Not in the lazy `ProjectorHost`: a clicker must work as soon as the panel shows its buttons.
  useLayoutEffect(() => (isProjected ? listenToClicker() : undefined), [isProjected]);
  const commands = useCommands({
    session,
    isGame,
    canInjectFaults,
    hasProgram,
    root,
    shareDialog,
    nextView: view.selectNext,
  });
  const navigate = useNavigation(session, link, lesson, urlContext, resume);
  const navigation = useMemo(
    () => ({ ...navigate, deferGame, resumeGame: resume, isGameShown: isGame }),
    [navigate, deferGame, resume, isGame],
  );

  const { title, hasMenus, toolRow, tools, hasCaption, hasStatus, figure, time, panel } = parts;
  const { hasScenarioList, hasNextWorkshop, hasPlaygroundProjector } = parts;
  const barParts = { title, hasProgram, hasMenus, hasScenarioList, hasNextWorkshop, hasPlaygroundProjector };
  const isPlainProjector = situation.role === 'projector';
  const game = <Game onOpen={navigate.openScenario} onShare={commands.showQrCode} onClose={dismiss} />;
  // A phone has its notices above the picture, because they would cover too much of it.
  const notice = <Notice link={link} isInLesson={isInLesson} />;
  const overlay = <StageOverlay>{!isPhone && notice}</StageOverlay>;
  const controlsToggle = panel === 'controls' && <ControlsToggle isCovered={situation.isCovered === true} />;
  const runParts = {
    tools: hasPainted && !isGame && (
      <ToolRow {...{ toolRow, tools, hasCaption, hasMenus, view }} isPanelCovered={cover !== undefined}>
        {isPhone && notice}
      </ToolRow>
    ),
    stage: (
      <StageArea view={view} canSeek={time !== 'following'} hasSweep={!isGame}>
        {hasPainted && (isGame ? game : overlay)}
      </StageArea>
    ),
    readout: <Readout hasStatus={hasStatus} figure={figure} />,
    time: <TimeRow time={time}>{isPhone && (controlsToggle || <MoreToggle />)}</TimeRow>,
  };
  const programParts = {
    tools: (
      <>
        <ProgramSlot name="tools" />
        {isPhone && notice}
      </>
    ),
    stage: (
      <>
        <ProgramSlot name="stage" />
        {overlay}
      </>
    ),
    readout: <ProgramSlot name="readout" />,
    time: <ProgramSlot name="time" />,
  };
  return (
    <PlayerProviders
      navigation={navigation}
      isPlainProjector={isPlainProjector}
      canInjectFaults={canInjectFaults}
      canSwitchView={hasMenus && view.offered.includes('states')}
    >
      <PlayerLayout
        ref={root}
        attributes={{
          'data-mode': situation.mode,
          'data-screen': situation.screen,
          'data-tool-row': toolRow,
          'data-time': time,
          'data-actions': parts.actions,
          'data-dock': parts.hasDock ? '' : undefined,
          'data-covered': situation.isCovered && !hasProgram ? '' : undefined,
          'data-projector': isPlainProjector ? '' : undefined,
        }}
        bar={hasPainted && <TopBar {...barParts} {...{ siteMenu, view, commands, isGame }} theme={link.view.theme} />}
        {...(hasProgram ? programParts : runParts)}
        dock={
          parts.hasDock && (
            <Dock isEmpty={parts.isDockEmpty}>
              {tools === 'docked' && <ToolPicker isFolded isDocked />}
              {controlsToggle}
            </Dock>
          )
        }
        panel={
          <SidePanel parts={parts} cover={hasProgram ? undefined : cover} onToggleTools={toggleTools}>
            <PanelContent hasControls={panel === 'controls'} hasTitleMenu={title === 'menu'} lesson={lesson} />
          </SidePanel>
        }
      >
        {isSheetOpen && <Details opened={details} />}
        {isProjected && <ProjectorHost />}
        {hasPainted && !hasProgram && <Announcer />}
        {hasPainted && <PasteHandler />}
        <ShareDialogHost ref={shareDialog} session={session} />
      </PlayerLayout>
    </PlayerProviders>
  );
}

/** Writes the run to the URL and the drafts. The presenter's run is not a participant's draft. */
function useUrlSync(session: Session, urlContext: RefObject<UrlContext>, isEnabled: boolean): void {
  const { isFollowing } = useFollowing();
  useEffect(() => {
    if (isEnabled && !isFollowing) return startUrlSync(session, () => urlContext.current);
  }, [isEnabled, isFollowing, session, urlContext]);
}

/** An author's script is the lesson, so the user's faults never replace it. No restart replaces an incident's. */
function useAuthoredScript(session: Session, isEditorOpen: boolean): void {
  const isAuthored = useLessonPosition() !== undefined || isEditorOpen;
  const neverRestarts = isNewStory();
  useEffect(() => session.setState({ keepsScript: isAuthored, neverRestarts }), [session, isAuthored, neverRestarts]);
}
