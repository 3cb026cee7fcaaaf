import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import type { Phase } from '#engine/curriculum/step.ts';
import type { VerdictFix } from '#engine/curriculum/verdict.ts';
import { getErrorGroups } from '#engine/simulation/log-evidence/errorGroup.ts';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import { isIncompleteReplay } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { getQuestionPreset, hasBet, readBet, saveBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { useRememberedLog } from '../../../state/importedLogStore.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx, PlayIcon, useIsPhone, VisuallyHidden } from '../../../ui/index.ts';
import { Label } from '../../../ui/Label.tsx';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { LogFindings } from '../../log-import/lazyLogImport.ts';
import { useFitsPanel } from '../../session/layout/useFitsPanel.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useStepStore } from '../../session/steps/stepStore.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useIsVoteRun } from '../../session/useIsVoteRun.ts';
import { useIsSharedRun, useSession } from '../../session/useSession.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { Bet, RoomBets } from './Bet.tsx';
import { PanelLink } from './PanelLink.tsx';
import { PlainVerdict } from './PlainVerdict.tsx';
import styles from './text.module.css';
import { usePlaybackAction } from './usePlaybackAction.tsx';
import { useRunPhase } from './useRunPhase.ts';
import { useVerdictStage } from './useVerdictStage.ts';
import { useVerdicts } from './useVerdicts.ts';

export type RunPanelProps = {
  /** Undefined if the scenario's menu has the title already. */
  readonly title?: string | undefined;
  /** The text to read before the bet. */
  readonly reading?: ReactNode;
  /** `required` keeps the primary button off until the user has chosen an answer; `optional` also offers to skip. */
  readonly betting: 'required' | 'optional' | 'none';
  /** Replaces the verdict's text. */
  readonly after?: ReactNode;
  /** Shown below the verdict's text, if the run is unchanged. */
  readonly closerLook?: ReactNode;
  /** Shown in the verdict. */
  readonly links?: ReactNode;
  /** The way on from the verdict, and the way to its fix if that is another. */
  readonly getExits: (fix: VerdictFix | undefined) => {
    readonly next?: PanelAction;
    readonly onTryFix?: (() => void) | undefined;
  };
  /** The learner chooses the fix in the next step. */
  readonly hidesFix?: boolean;
  /** A lesson's primary button leads from the verdict to its fix. */
  readonly isFixNext?: boolean;
  readonly getBack: (phase: Phase) => PanelAction | undefined;
  /** The primary button during a run that has no bet. */
  readonly leave?: PanelAction;
  /** The run was opened at its verdict on purpose, and not by a link to one of its moments. */
  readonly opensAtVerdict?: boolean;
  /** Skips `reading`, which the user has seen before a reload. */
  readonly opensAtBet?: boolean;
  readonly onBetOpen?: () => void;
  readonly onPhase: (phase: Phase) => void;
};

/** Takes the open run through its phases: read, bet, run and verdict. It must be remounted for each run. */
export function RunPanel(props: RunPanelProps) {
  const { title, reading, betting, after, links, getExits, getBack, leave, opensAtVerdict, onPhase } = props;
  const live = useLiveSession();
  const room = useRoom();
  const { isFollowing, getRoomBet } = useFollowing();
  const { resumeGame, isGameShown } = useNavigationContext();
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const isPlainProjector = useIsPlainProjector();
  const opened = useSession((state) => state.opened);
  const scenario = useSession((state) => state.scenario);
  const hasPicture = useSession((state) => getShownView(state) === 'picture');
  const hasStarted = useSession(hasBegun);
  const isGame = isRound(opened);
  const isVote = useIsVoteRun();
  const change = useIsSharedRun() ? 'This run was changed' : 'You changed this run';
  const isBetValid = betting !== 'none' && !isGame && hasBet(opened, scenario);

  const run = useRunPhase(reading && !props.opensAtBet ? 'read' : 'bet');
  const openBet = () => {
    run.openBet();
    props.onBetOpen?.();
  };
  const joined = useFitsPanel();
  // Before an audience, the presenter opens the bet, so that screens of all sizes and the notes have the same phases.
  const isAlone = !live && !isProjected;
  const isBeforeRun = run.phase === 'read' || run.phase === 'bet';
  const showsTextWithBet = Boolean(reading) && isBetValid && isBeforeRun && isAlone && joined.fits;
  function getPhase(): Phase {
    if (showsTextWithBet) return 'bet';
    // The projector shows the room's scores, but this run has none.
    if (isGame && isFollowing && reading && !hasStarted) return 'read';
    // Changing a setting voids the bet, even before the run.
    return run.phase === 'bet' && !isBetValid ? 'run' : run.phase;
  }
  const phase = getPhase();
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  // A bet on a lesson's projector is the room's, so it's neither read from the trainer's answers nor saved with them.
  const isRoomsBet = isProjected && betting === 'required';
  const [ownBet, setBet] = useState(() => (isRoomsBet ? undefined : readBet(opened, live)));
  // A participant who follows sees only a bet that the room has counted, and never one from an earlier visit.
  const bet = betting === 'none' ? undefined : isFollowing ? getRoomBet?.(opened) : (ownBet ?? getRoomBet?.(opened));
  const chosen = bet === undefined || room?.counts.length ? undefined : opened.answers?.[bet];
  const isBetUnanswered = isBeforeRun && isBetValid && chosen === undefined && !isProjected;
  useEffect(() => {
    useStepStore.setState({ isBetUnanswered });
    return () => useStepStore.setState({ isBetUnanswered: false });
  }, [isBetUnanswered]);

  // A participant's page may not have reached the projector's moment yet.
  const finished = run.finished ?? { scenario, isRevealed: true };
  const isOriginal = isGame || hasBet(opened, finished.scenario);
  const isAnswered = isOriginal && finished.isRevealed;
  const loaded = useVerdicts(opened.world, phase === 'run' || phase === 'verdict');
  const isLibraryRun = isAnswered && getQuestionPreset(opened) !== undefined;
  const verdict = isLibraryRun ? loaded?.verdicts[opened.preset ?? ''] : undefined;
  const exits = getExits(after ? undefined : verdict?.fix);

  const { moment, showsTimeline, showVerdict } = useVerdictStage(
    { ...run, phase },
    { hasMoment: verdict !== undefined, hasEvidence: verdict?.evidence !== undefined, opensAtVerdict },
  );

  const playback = usePlaybackAction();
  const start: PanelAction = { label: 'Run it', icon: <PlayIcon size={18} />, onPress: () => playback.toggle() };
  function getPrimary(): PanelAction | undefined {
    // The game hides the panel, so only a clicker or the notes can press this.
    if (isGameShown) return exits.next;
    if (isGame && phase !== 'verdict') return { label: 'Play the game', leadsOn: true, onPress: resumeGame };
    if (phase === 'read') return isBetValid ? { label: 'Place your bet', leadsOn: true, onPress: openBet } : start;
    if (phase === 'bet') return { ...start, isDisabled: chosen === undefined && !isProjected };
    if (phase === 'run') return (!isBetValid && leave) || playback.action;
    return showsTimeline ? showVerdict : exits.next;
  }
  /** Each participant plays the game on their own. */
  function playAlone(): void {
    if (live?.role === 'participant') live.stepAside();
    resumeGame();
  }
  const canSkipBet = phase === 'bet' && betting === 'optional' && !isFollowing && !isProjected;
  usePanelControls({
    skip: canSkipBet && isPhone ? { label: 'No bet', onPress: playback.toggle } : undefined,
    skipsBet: betting === 'none',
    layout: showsTimeline ? 'run' : 'text',
    ...(isFollowing
      ? { primary: isGame ? { label: 'Play the game', leadsOn: true, onPress: playAlone } : undefined }
      : { primary: getPrimary(), back: getBack(showsTextWithBet ? 'read' : phase) }),
  });

  const wasAsked = betting !== 'none' && !isGame && isAnswered;
  const judgedBet = wasAsked ? chosen : undefined;
  const verdictProps = {
    after,
    roomResult: wasAsked && room && <room.Result answers={opened.answers ?? []} counts={room.counts} />,
    links: (
      <>
        {isGame && !isFollowing && <PanelLink onPress={resumeGame}>Back to the score</PanelLink>}
        {links}
      </>
    ),
  };
  const titleText = useAuthoredText('title');
  const answerText = useAuthoredText('answers');
  const watchText = useAuthoredText('watch');
  const heading = isBetValid ? opened.question : title;
  const headingText = useAuthoredText(isBetValid ? 'question' : 'title');
  function getContent(): ReactNode {
    if (showsTimeline)
      return (
        <p className={cx(styles.muted, styles.overTimeline)} data-optional="" {...headingText}>
          {heading}
        </p>
      );
    switch (phase) {
      case 'read':
        return (
          <>
            <h2 className={styles.title} {...titleText}>
              {title}
            </h2>
            <div className={styles.prose}>{reading}</div>
          </>
        );
      case 'bet': {
        const placeBet = (answer: number) => {
          // The bet stays open if the text loses its room later.
          if (showsTextWithBet) openBet();
          setBet(answer);
          if (!isRoomsBet) saveBet(opened, answer);
          if (live?.role === 'participant') live.placeBet(opened, answer);
        };
        return (
          <>
            {showsTextWithBet ? (
              <>
                <h2 className={styles.eyebrow} {...titleText}>
                  {title}
                </h2>
                <div ref={joined.ref} className={styles.prose}>
                  {reading}
                </div>
              </>
            ) : (
              betting === 'required' &&
              !isPhone && (
                <p className={styles.eyebrow} {...titleText}>
                  {title}
                </p>
              )
            )}
            <Bet scenario={opened} bet={bet} onBet={placeBet} needsRoom={!showsTextWithBet} />
            {canSkipBet && !isPhone && (
              <div className={styles.links}>
                <PanelLink onPress={playback.toggle}>Run it without a bet</PanelLink>
              </div>
            )}
          </>
        );
      }
      case 'run':
        return (
          <>
            {heading && (
              <h2 className={styles.question} {...headingText}>
                {heading}
              </h2>
            )}
            {isBetValid && <RoomBets answers={opened.answers ?? []} />}
            {/* During a bet, the status line has the hint. */}
            {(isPlainProjector || (hasStarted && !hasBet(opened, scenario))) &&
              hasPicture &&
              !isGame &&
              scenario.watch && (
                <p className={styles.prose} {...watchText}>
                  {scenario.watch}
                </p>
              )}
            {!isBetValid && reading && <div className={styles.prose}>{reading}</div>}
            {chosen && !isGame && (
              <p className={styles.ownBet}>
                {isBetValid ? (
                  <>
                    <Label>Your bet</Label> <span {...answerText}>{chosen.text}</span>
                  </>
                ) : (
                  `${change}, so your bet no longer counts.`
                )}
              </p>
            )}
          </>
        );
      case 'verdict':
        return loaded && verdict ? (
          <loaded.WrittenVerdict
            {...verdictProps}
            verdict={verdict}
            verdicts={loaded.verdicts}
            scenario={finished.scenario}
            moment={moment}
            bet={wasAsked ? { scenario: opened, bet: judgedBet } : undefined}
            closerLook={props.closerLook}
            hidesFix={props.hidesFix}
            isFixNext={props.isFixNext}
            onTryFix={isFollowing ? undefined : exits.onTryFix}
          />
        ) : (
          <PlainVerdict
            {...verdictProps}
            bet={judgedBet}
            answered={isAnswered ? opened : undefined}
            isChanged={opened.question !== undefined && !isOriginal && opened.rule === undefined}
          />
        );
    }
  }

  const errorGroups = getErrorGroups(scenario);
  const findings = getLogFindings(scenario);
  const isIncomplete = isIncompleteReplay(scenario);
  const hasReport = useRememberedLog(scenario.start) !== undefined;
  const right = opened.answers?.find((answer) => answer.right);
  return (
    <>
      {(hasReport || isIncomplete || errorGroups.length + findings.length > 0) && !showsTimeline && (
        <LogFindings errorGroups={errorGroups} findings={findings} isIncomplete={isIncomplete} hasReport={hasReport} />
      )}
      {getContent()}
      {isVote && phase !== 'verdict' && live?.role === 'presenter' && (
        <div className={styles.prose}>
          <live.Voters />
        </div>
      )}
      <VisuallyHidden>
        <span role="status">
          {phase === 'verdict' &&
            wasAsked &&
            right &&
            (judgedBet?.right
              ? 'You picked the right answer.'
              : `${judgedBet ? 'Not quite. ' : ''}The right answer is “${right.text}”`)}
        </span>
      </VisuallyHidden>
    </>
  );
}
