import { useEffect, useEffectEvent, useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { ReadStep } from '#engine/curriculum/step.ts';
import { isRecap } from '#engine/curriculum/takeHome.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { type Deal, getScore, MAX_POINTS } from '#runs/on-call/shift.ts';
import { formatShift } from '#runs/on-call/shiftLink.ts';
import { getLiveUrl } from '../../../state/absoluteUrl.ts';
import { setPastStepText, updateStepState, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing, useLiveSession, useParticipant } from '../../../state/liveSession.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { getProjectorEntry } from '../../../state/projectorEntry.ts';
import { startShift, useShiftProgress } from '../../../state/shifts.ts';
import { getPlanLink } from '../../../state/workshopAddress.ts';
import { Button, CloseIcon, DownloadIcon, IconButton } from '../../../ui/index.ts';
import { FinishedCount, RoomScores, ScoreList } from '../../game/RoomScores.tsx';
import { type PanelAction, type PanelControls, usePanelControls } from '../../lessons/panelStore.ts';
import { usePlan } from '../../lessons/planContext.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { Shift } from '../../on-call/Shift.tsx';
import { getShiftResults, type ShiftResults } from '../../room/shiftResults.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import text from '../guide/text.module.css';
import { ClosingScreen } from './ClosingScreen.tsx';
import styles from './ShiftStep.module.css';
import { type StepProps, StepText } from './stepParts.tsx';
import { TakeHomeButton } from './TakeWorkHome.tsx';
import { useShiftVote } from './useShiftVote.tsx';

export type ShiftStepProps = StepProps<ReadStep> & {
  readonly deals: readonly Deal[];
  readonly lesson: Lesson;
  readonly content: WorkshopContent;
};

const showModal = (dialog: HTMLDialogElement | null) => dialog?.showModal();

/** The game has no panel, so the notes' remote presses a clicker's keys. */
const toRemoteAction = (label: string, key: string): PanelAction => ({
  label,
  onPress: () => window.dispatchEvent(new KeyboardEvent('keydown', { key })),
});

/**
 * A workshop's shift of *On call*. A live room plays it on its phones, and any other room on the projector. The projector
 * then shows the closing screen.
 */
export default function ShiftStep({ step, placed, deals, lesson, content, scenario, moves, onPhase }: ShiftStepProps) {
  const { tallies, keep } = useRoom() ?? {};
  const live = useLiveSession();
  const plan = usePlan();
  const participant = useParticipant();
  const { isFollowing } = useFollowing();
  const isProjected = useIsProjected();
  const [projectorEntry] = useState(() => (isProjected ? getProjectorEntry() : undefined));
  const room = participant?.workshop ?? projectorEntry;
  const progress = useShiftProgress(deals, room);
  const isFinished = progress?.screen === 'result';
  const {
    isShiftOpen = false,
    wasFollowing,
    isPastText,
    isReturn,
    isClosing: isPastShift = isReturn,
  } = useStepState() ?? {};
  const results = tallies && getShiftResults(deals, tallies.submissions);
  // The closing screen takes the place of the game's own result.
  const isJustFinished = isProjected && isShiftOpen && isFinished;
  const isPlaying = isShiftOpen && !isJustFinished;
  const isClosing = isProjected && (isPastShift === true || (isJustFinished && !results));
  const isRevealed = results !== undefined && (isPastText === true || isClosing);
  const vote = useShiftVote(deals, isPlaying ? progress : undefined);
  const phase = isRevealed || isClosing ? 'verdict' : 'read';
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);
  const recordReveal = tallies?.recordShiftReveal;
  useEffect(() => recordReveal?.(formatShift(deals), isRevealed), [recordReveal, deals, isRevealed]);
  useEffect(() => {
    if (progress) participant?.reportShift(formatShift(deals), progress.tries);
  }, [participant, deals, progress]);
  useEffect(() => void (isShiftOpen && participant?.keepPlace()), [participant, isShiftOpen]);

  function open(): void {
    if (isProjected && (progress === undefined || isFinished)) startShift(deals, room);
    updateStepState(step.id, { isShiftOpen: true, wasFollowing: isFollowing });
  }
  function close(): void {
    updateStepState(step.id, { isShiftOpen: false });
    if (wasFollowing) participant?.startFollowing();
  }
  const setClosing = (isShown: boolean) =>
    updateStepState(step.id, { isClosing: isShown, isPastText: true, isShiftOpen: false });
  const toClosing = { label: 'Finish', leadsOn: true, onPress: () => setClosing(true) };
  const playground = isFollowing ? undefined : placed.links.find(({ isButton }) => isButton);
  const offer = playground && { label: playground.label, onPress: () => moves.goTo(playground.step) };

  function getProjectorButtons(): Omit<PanelControls, 'layout'> {
    if (isPlaying)
      return { primary: toRemoteAction('Next', 'PageDown'), back: toRemoteAction('Pick an option', 'PageUp') };
    if (isClosing) {
      const back = { label: 'Back to the shift', onPress: () => setClosing(false) };
      return { primary: { ...moves.next, isQuiet: true }, back, skip: offer };
    }
    const setRevealed = (isShown: boolean) => setPastStepText(step.id, isShown);
    if (isRevealed)
      return { primary: toClosing, back: { label: 'Hide the answers', onPress: () => setRevealed(false) } };
    if (results)
      return {
        primary: { label: 'Show the answers', leadsOn: true, onPress: () => setRevealed(true) },
        back: moves.back,
      };
    if (isFinished) return { primary: toClosing, back: moves.back };
    const play = { label: progress ? 'Continue the shift' : 'Start the shift', onPress: open };
    return { primary: play, back: moves.back, skip: { ...toClosing, label: 'Skip to the end' } };
  }
  function getLearnerButtons(): Omit<PanelControls, 'layout'> {
    const { next, back } = isFollowing ? {} : moves;
    if (isFinished) return { primary: next, back };
    const play = { label: progress ? 'Continue your shift' : 'Play', onPress: open };
    return {
      primary: play,
      back,
      skip: next && { label: next.leavesLesson ? next.label : 'Skip', onPress: next.onPress },
    };
  }
  usePanelControls({
    layout: 'page',
    hasNoVerdict: true,
    ...(isProjected ? getProjectorButtons() : getLearnerButtons()),
  });

  const recap = getLessonPath(content).main.find((other) => isRecap(other.step));
  const isRoomDone = usePositionStore(({ presented }) => presented?.phase === 'verdict');
  if (isClosing) {
    const link = getPlanLink({ id: lesson.id, plan }, placed.stage, (recap ?? placed).step.id);
    return (
      <ClosingScreen {...{ deals, results }} tries={progress?.tries ?? []} takeHomeUrl={getLiveUrl(link, live)}>
        {keep && (
          <Button icon={<DownloadIcon />} onClick={keep}>
            Keep this workshop
          </Button>
        )}
      </ClosingScreen>
    );
  }
  const ownScore =
    isFinished && !isProjected && `You scored ${getScore(deals, progress.tries)} of ${MAX_POINTS * deals.length}.`;
  return (
    <div className={styles.step}>
      <h2 className={text.title}>{isRevealed ? 'What you tried first' : step.title}</h2>
      {ownScore ? <p>{ownScore}</p> : !isRevealed && <StepText step={step} scenario={scenario} text={step.say} />}
      {results && !isRevealed && (
        <>
          <FinishedCount count={results.scores.length} total={tallies.totalCount} />
          <RoomScores
            unit="points"
            rounds={[{ label: 'This shift', scores: results.scores }]}
            references={[{ label: 'Every first try right', score: MAX_POINTS * deals.length }]}
          />
        </>
      )}
      {isRevealed && <FirstTries {...results} />}
      {isProjected && !results && (
        <p>{`We play together. To vote, show an option’s number with your fingers. Each incident is worth ${MAX_POINTS} points, and a wrong change costs some of them.`}</p>
      )}
      {participant && <p>Only your first play counts for the room, and only until the screen shows the answers.</p>}
      {(isFinished || results) && (
        <PanelLink onPress={open} isAlwaysShown={!results}>
          {isProjected ? 'Play on the screen' : 'See your score'}
        </PanelLink>
      )}
      {!isProjected && (
        <div className={styles.offers}>
          {(isFinished || isRoomDone || !recap) && <TakeHomeButton lesson={lesson} content={content} />}
          {offer && <Button onClick={offer.onPress}>{offer.label}</Button>}
        </div>
      )}
      {isPlaying && (
        <dialog
          ref={showModal}
          className={styles.dialog}
          aria-label="On call"
          data-has-screens
          onClose={({ target, currentTarget }) => target === currentTarget && close()}
        >
          <Shift
            deals={deals}
            room={room}
            vote={vote}
            menu={<IconButton label="Back to the workshop" icon={<CloseIcon />} onClick={close} />}
            resultButtons={
              <Button size="large" onClick={close}>
                Back to the workshop
              </Button>
            }
          />
        </dialog>
      )}
    </div>
  );
}

const RIGHT_LABELS: { readonly [verdict: string]: string } = { fixes: 'Works', half: 'Half of the fix' };

function FirstTries({ scores, incidents }: ShiftResults) {
  return (
    <>
      <div className={styles.incidents}>
        {incidents.map(({ title, playerCount, options, isHardest, isTiedForHardest }) => (
          <section key={title} aria-label={title} data-hardest={isHardest || isTiedForHardest || undefined}>
            <h3>{title}</h3>
            <p>
              {`${playerCount} played`} {isHardest && <strong>· The hardest</strong>}
              {isTiedForHardest && <strong>· Tied for hardest</strong>}
            </p>
            {options.map(({ id, phrase, verdict, percent }) => (
              <p key={id} data-verdict={verdict} style={{ backgroundSize: `${percent}% 0.25em` }}>
                <b>{`${percent}%`}</b>{' '}
                <span>{RIGHT_LABELS[verdict] ? <strong>{`${RIGHT_LABELS[verdict]}: ${phrase}`}</strong> : phrase}</span>
              </p>
            ))}
          </section>
        ))}
      </div>
      {scores.length > 0 && <ScoreList label="This shift" scores={scores} unit="points" />}
    </>
  );
}
