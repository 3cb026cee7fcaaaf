import { type ReactNode, useState } from 'react';
import {
  type Deal,
  getListing,
  getPoints,
  getScore,
  isHardShift,
  MAX_POINTS,
  type Tries,
} from '#runs/on-call/shift.ts';
import { type LinkedShift, writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { incidentIndex } from '#worlds/registry/incidentIndex.prepared.ts';
import { describeLinkReach, getPermanentUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { saveFile } from '../../state/saveFile.ts';
import { readExperience, type ShiftProgress, useIsPlayUnsaved } from '../../state/shifts.ts';
import { CopyLabel, useCopy } from '../../ui/CopyButton.tsx';
import { Button } from '../../ui/index.ts';
import { UnsavedNotice } from '../versions/UnsavedText.tsx';
import { findGrade, SQUARES } from './grades.ts';
import styles from './OnCall.module.css';
import { Sheet } from './Sheet.tsx';

type Props = LinkedShift & {
  readonly progress: ShiftProgress;
  /** The page's link is this play's own challenge. */
  readonly isOwnChallenge: boolean;
  /** Beside *Challenge a colleague*. */
  readonly buttons: ReactNode;
  onReview(index: number): void;
};

/** The score, a row for each incident, and the challenge. */
export function Result({ deals, rival, isRivalsRepeat, isOwnChallenge, progress, buttons, onReview }: Props) {
  const { tries, isRepeat, playId } = progress;
  const score = getScore(deals, tries);
  const maxScore = MAX_POINTS * deals.length;
  const squares = deals.map((deal, index) => SQUARES[findGrade(deal, tries[index])!]).join('');
  const link = writeShiftLink({ deals, rival: tries, isRivalsRepeat: isRepeat, rivalsPlayId: playId });
  const url = getPermanentUrl(link, useLiveSession());
  const challenge = `On call${isHardShift(deals) ? ' (hard)' : ''} ${squares} ${score}/${maxScore}${isRepeat ? ' (a repeat)' : ''}\n${url}`;
  const { seen } = readExperience();
  const seenCount = incidentIndex.filter(({ id }) => seen.includes(id)).length;
  const { status, copy } = useCopy();
  const [isChallengeShown, setChallengeShown] = useState(false);
  const isUnsaved = useIsPlayUnsaved(deals, progress);
  const reach = describeLinkReach(url);
  function copyChallenge(): void {
    copy(challenge);
    setChallengeShown(true);
  }
  return (
    <Sheet
      title={
        <span className={styles.score}>
          <b>{score}</b> {`of ${maxScore}`}
        </span>
      }
      notice={
        <div className={styles.notice} aria-live="polite">
          {isChallengeShown && (
            <pre className={styles.challenge} translate="no">
              {challenge}
            </pre>
          )}
          {isChallengeShown && reach && <p>{reach}</p>}
        </div>
      }
      buttons={
        <>
          <Button kind="primary" size="large" aria-live="polite" onClick={copyChallenge}>
            <CopyLabel status={status}>Challenge a colleague</CopyLabel>
          </Button>
          {buttons}
        </>
      }
    >
      {isUnsaved && (
        <UnsavedNotice onDownload={() => saveFile('on-call.txt', challenge, 'text/plain')}>this score</UnsavedNotice>
      )}
      {isOwnChallenge && <p className={styles.outcome}>This is your own challenge. Send its link to a colleague.</p>}
      {rival && <p className={styles.outcome}>{describeMatch(score, getScore(deals, rival))}</p>}
      {isRepeat && (
        <p className={styles.note}>This score is a repeat, because you had played some of these incidents before.</p>
      )}
      {rival && isRivalsRepeat && <p className={styles.note}>Your colleague’s score is a repeat.</p>}
      <ol className={styles.rows} aria-label="Debriefs">
        {deals.map((deal, index) => (
          <Row
            key={deal.incidentId}
            deal={deal}
            own={tries[index]!}
            other={rival?.[index]}
            onReview={() => onReview(index)}
          />
        ))}
      </ol>
      <p
        className={styles.note}
      >{`Press an incident for its debrief. You’ve seen ${seenCount} of the ${incidentIndex.length} incidents.`}</p>
    </Sheet>
  );
}

function describeMatch(score: number, rivalScore: number): string {
  if (score === rivalScore) return `It’s a draw. Your colleague scored ${rivalScore} too.`;
  const outcome = `${score > rivalScore ? 'You win' : 'Your colleague wins'} by ${Math.abs(score - rivalScore)} points.`;
  return `${outcome} You scored ${score}, and they scored ${rivalScore}.`;
}

type RowProps = {
  readonly deal: Deal;
  readonly own: Tries[number];
  readonly other: Tries[number] | undefined;
  onReview(): void;
};

function Row({ deal, own, other, onReview }: RowProps) {
  const [points, otherPoints] = [getPoints(deal, own), other && getPoints(deal, other)];
  const winner = points === otherPoints ? 'a draw' : points > (otherPoints ?? 0) ? 'you won' : 'they won';
  return (
    <li>
      <button type="button" className={styles.row} onClick={onReview}>
        <i className={styles.square} data-grade={findGrade(deal, own)} />
        <span>{getListing(deal).title}</span>{' '}
        <span className={styles.points}>
          <b>{otherPoints === undefined ? points : `${points} : ${otherPoints}`}</b>{' '}
          {otherPoints !== undefined && winner}
        </span>
      </button>
    </li>
  );
}
