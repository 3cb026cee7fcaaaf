import { type ReactNode, useEffect, useMemo } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { getScore, getStage, isHardShift, MAX_POINTS, MIN_POINTS, PENALTIES, type Tries } from '#runs/on-call/shift.ts';
import type { LinkedShift } from '#runs/on-call/shiftLink.ts';
import { chooseOption, continueShift, findOwnChallenge, startShift, subscribeToShifts } from '../../state/shifts.ts';
import { Button, type HelpSection, useHelpSection } from '../../ui/index.ts';
import { useDoubleTapGuard } from '../screens/useDoubleTapGuard.ts';
import { Debrief } from './Debrief.tsx';
import { findGrade } from './grades.ts';
import { Alert, Try, type Vote } from './Incident.tsx';
import styles from './OnCall.module.css';
import { Result } from './Result.tsx';
import { Sheet } from './Sheet.tsx';
import { dropIncidents, loadIncident } from './useIncident.ts';
import { useShiftEntry } from './useShiftEntry.ts';
import { WithIncident } from './WithIncident.tsx';

const HELP: HelpSection = {
  title: 'On call',
  rows: [
    { keys: ['1', '2', '3', '4'], description: 'Choose an option' },
    { keys: ['←', 'Page Up'], description: 'Move to another option' },
    { keys: ['→', 'Page Down'], description: 'Choose that option, skip, or go on' },
  ],
};

export const RULES = `Each time, read the picture, and choose the change that stops the damage. An incident is worth ${MAX_POINTS} points. A change that fails costs ${PENALTIES.fails}, and one that only helps costs ${PENALTIES.helps}, but you always keep at least ${MIN_POINTS}. Some incidents take two changes, and the first of those costs nothing. There’s no clock.`;

const HARD_RULES =
  'In a hard shift, no label names the cause. Watch what the system does, and press any part to read its card.';

type Props = LinkedShift & {
  /** The workshop that it's played for. Each workshop starts afresh. */
  readonly room?: string | undefined;
  /** At the start of the header. */
  readonly menu?: ReactNode;
  /** On the result, beside *Challenge a colleague*. */
  readonly resultButtons?: ReactNode;
  /** On the current alert. */
  readonly vote?: Vote | undefined;
};

/** One shift, from its opening to its result. Memoise `deals`. */
export function Shift(props: Props) {
  const { deals, rival: linkedRival, isRivalsRepeat, rivalsPlayId, room, menu, resultButtons, vote } = props;
  const ownChallenge = useMemo(
    () => findOwnChallenge({ deals, rival: linkedRival, rivalsPlayId }),
    [deals, linkedRival, rivalsPlayId],
  );
  const rival = ownChallenge ? undefined : linkedRival;
  const entry = useShiftEntry(deals, room, ownChallenge);
  const { progress, reviewedIndex, hasOpenReplay } = entry;
  const guardClick = useDoubleTapGuard(subscribeToShifts);
  const tries: Tries = progress?.tries ?? [];
  // A try's points show with its verdict, and not before.
  const scored = progress?.screen === 'try' ? tries.slice(0, -1) : tries;
  const upcoming = deals[tries.length];
  useHelpSection(HELP);
  useEffect(() => dropIncidents, []);
  const current = progress?.screen === 'try' ? deals[tries.length - 1] : undefined;
  const firstMove = current && getStage(current, tries.at(-1)!).firstMove;
  useEffect(() => void (upcoming && loadIncident(upcoming)), [upcoming]);
  useEffect(() => void (current && firstMove && loadIncident({ ...current, firstMove })), [current, firstMove]);

  function getScreen(): ReactNode {
    const start = () => startShift(deals, room);
    function playAgain(): void {
      if (!hasOpenReplay) start();
      entry.openLatest();
    }
    if (progress === undefined) return <Opening {...{ deals, rival }} onStart={start} />;
    const { screen } = progress;
    if (screen === 'result' && reviewedIndex === undefined) {
      const again = (
        <Button kind="plain" onClick={playAgain}>
          {hasOpenReplay ? 'Continue your replay' : 'Play these again'}
        </Button>
      );
      const buttons = (
        <>
          {resultButtons}
          {again}
        </>
      );
      const isOwnChallenge = ownChallenge !== undefined && ownChallenge.playId === progress.playId;
      return (
        <Result {...{ deals, rival, isRivalsRepeat, isOwnChallenge, progress, buttons }} onReview={entry.review} />
      );
    }
    const index = screen === 'result' ? reviewedIndex! : tries.length - 1;
    const [deal, own] = [deals[index]!, tries[index]!];
    // A try belongs to the alert that it answers.
    const stage = getStage(deal, screen === 'try' ? own.slice(0, -1) : own);
    const goOn = screen === 'result' ? entry.endReview : () => continueShift(deals);
    const nextLabel = screen === 'result' ? 'Back to your score' : upcoming ? 'Next incident' : 'See your score';
    return (
      <WithIncident key={`${index} ${stage.firstMove}`} stage={stage}>
        {(played) => {
          if (screen === 'alert')
            return <Alert {...{ deal, played, vote }} tries={own} onChoose={(id) => chooseOption(deals, id)} />;
          if (screen === 'try') return <Try {...{ deal, played }} tries={own} onContinue={goOn} />;
          return <Debrief {...{ stage, played, nextLabel }} optionId={own.at(-1)!} onNext={goOn} />;
        }}
      </WithIncident>
    );
  }

  return (
    <div className={styles.game} data-on-call={progress?.screen ?? 'opening'} onClickCapture={guardClick}>
      <header className={styles.header}>
        {menu}
        <h1>{isHardShift(deals) ? 'On call: hard' : 'On call'}</h1>
        <span
          role="img"
          aria-label={`Incident ${Math.max(1, tries.length)} of ${deals.length}`}
          className={styles.squares}
        >
          {deals.map((deal, index) => (
            <i
              key={deal.incidentId}
              className={styles.square}
              data-grade={findGrade(deal, scored[index])}
              data-current={index === tries.length - 1 || undefined}
            />
          ))}
        </span>
        <b>{`${getScore(deals, scored)} points`}</b>
      </header>
      {getScreen()}
    </div>
  );
}

function Opening({ deals, rival, onStart }: LinkedShift & { onStart(): void }) {
  const [rivalScore, maxScore] = [getScore(deals, rival ?? []), MAX_POINTS * deals.length];
  return (
    <Sheet
      title="You’re on call."
      onNext={onStart}
      buttons={
        <Button kind="primary" size="large" onClick={onStart}>
          Start the shift
        </Button>
      }
    >
      {rival && (
        <p
          className={styles.outcome}
        >{`A colleague scored ${rivalScore} of ${maxScore} on this shift. Can you ${rivalScore < maxScore ? 'beat' : 'match'} that?`}</p>
      )}
      <p>{`This shift has ${formatCounted(deals.length, 'incident')}. ${RULES}`}</p>
      {isHardShift(deals) && <p className={styles.outcome}>{HARD_RULES}</p>}
    </Sheet>
  );
}
