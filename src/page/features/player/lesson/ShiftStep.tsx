import { useEffect, useEffectEvent, useState } from 'react';
import type { ReadStep } from '#engine/curriculum/step.ts';
import { type Deal, MAX_POINTS } from '#runs/on-call/shift.ts';
import { formatShift, writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { getLiveUrl } from '../../../state/absoluteUrl.ts';
import { setPastStepText, updateStepState, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing, useParticipant } from '../../../state/liveSession.ts';
import { getProjectorEntry } from '../../../state/projectorEntry.ts';
import { useShiftProgress } from '../../../state/shifts.ts';
import { Button, CloseIcon, IconButton } from '../../../ui/index.ts';
import { QrCode } from '../../../ui/QrCode.tsx';
import { FinishedCount, RoomScores, ScoreList } from '../../game/RoomScores.tsx';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { Shift } from '../../on-call/Shift.tsx';
import { getShiftResults, type ShiftResults } from '../../room/shiftResults.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import text from '../guide/text.module.css';
import styles from './ShiftStep.module.css';
import { type StepProps, StepText } from './stepParts.tsx';

export type ShiftStepProps = StepProps<ReadStep> & { readonly deals: readonly Deal[] };

const showModal = (dialog: HTMLDialogElement | null) => dialog?.showModal();

/** A workshop's shift of *On call*. A projector shows its live room's results, or else a QR code of the shift. */
export default function ShiftStep({ step, deals, scenario, moves, onPhase }: ShiftStepProps) {
  const tallies = useRoom()?.tallies;
  const participant = useParticipant();
  const { isFollowing } = useFollowing();
  const isProjected = useIsProjected();
  const [projectorEntry] = useState(() => (isProjected ? getProjectorEntry() : undefined));
  const room = participant?.workshop ?? projectorEntry;
  const progress = useShiftProgress(deals, room);
  const { isShiftOpen = false, wasFollowing, isPastText } = useStepState() ?? {};
  const results = tallies && getShiftResults(deals, tallies.submissions);
  const isRevealed = results !== undefined && isPastText === true;
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(isRevealed ? 'verdict' : 'read'), [isRevealed]);
  const recordReveal = tallies?.recordShiftReveal;
  useEffect(() => recordReveal?.(formatShift(deals), isRevealed), [recordReveal, deals, isRevealed]);
  useEffect(() => {
    if (progress) participant?.reportShift(formatShift(deals), progress.tries);
  }, [participant, deals, progress]);
  useEffect(() => void (isShiftOpen && participant?.keepPlace()), [participant, isShiftOpen]);

  const open = () => updateStepState(step.id, { isShiftOpen: true, wasFollowing: isFollowing });
  function close(): void {
    updateStepState(step.id, { isShiftOpen: false });
    if (wasFollowing) participant?.startFollowing();
  }
  const isFinished = progress?.screen === 'result';
  function getPrimary(): PanelAction | undefined {
    if (results && !isRevealed)
      return { label: 'Show the answers', leadsOn: true, onPress: () => setPastStepText(step.id, true) };
    if (!isProjected && !isFinished) return { label: progress ? 'Continue your shift' : 'Play', onPress: open };
    return isFollowing ? undefined : moves.next;
  }
  const hide = { label: 'Hide the answers', onPress: () => setPastStepText(step.id, false) };
  const back = isRevealed ? hide : isFollowing ? undefined : moves.back;
  const canSkip = !isProjected && !isFinished && !isFollowing;
  usePanelControls({
    layout: 'page',
    hasNoVerdict: true,
    primary: getPrimary(),
    back,
    skip: canSkip ? { label: 'Skip', onPress: moves.next.onPress } : undefined,
  });

  return (
    <div className={styles.step}>
      <h2 className={text.title}>{isRevealed ? 'What you tried first' : step.title}</h2>
      {!isRevealed && <StepText step={step} scenario={scenario} text={step.say} />}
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
        <QrCode text={getLiveUrl(writeShiftLink({ deals }), undefined)} label="A QR code of the shift’s link" />
      )}
      {participant && <p>Only your first play counts for the room, and only until the screen shows the answers.</p>}
      {(isProjected || isFinished) && (
        <PanelLink onPress={open} isAlwaysShown={!results}>
          {isProjected ? 'Play on the screen' : 'See your score'}
        </PanelLink>
      )}
      {isShiftOpen && (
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
