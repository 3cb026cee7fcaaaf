import { listFirstPlays, type Records } from '#runs/on-call/records.ts';
import { getScore, isHardShift, MAX_POINTS } from '#runs/on-call/shift.ts';
import { writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { incidentIndex } from '#worlds/registry/incidentIndex.prepared.ts';
import { openAfresh } from '../../state/navigation.ts';
import type { FinishedShift } from '../../state/shifts.ts';
import { findGrade } from './grades.ts';
import styles from './OnCall.module.css';
import { toEntryState } from './useShiftEntry.ts';

type Props = { readonly finished: readonly FinishedShift[]; readonly records: Records };

/** A player's records, and their finished shifts with the latest first. Each opens its result. */
export function PastShifts({ finished, records: { best, firstTryCount } }: Props) {
  const figures = [
    { label: 'Best score', value: best.normal && getScore(best.normal.deals, best.normal.tries) },
    { label: 'Best hard score', value: best.hard && getScore(best.hard.deals, best.hard.tries) },
    { label: 'Solved at the first try', value: `${firstTryCount} of ${incidentIndex.length}` },
  ];
  const firstPlays = new Set(listFirstPlays(finished));
  const rows = finished.map(({ shift, deals, play }, index) => (
    <li key={`${shift} ${play.playId}`}>
      <button
        type="button"
        className={styles.row}
        onClick={() => openAfresh(writeShiftLink({ deals }), toEntryState(shift, { result: play }))}
      >
        <span>{`Shift ${index + 1}${isHardShift(deals) ? ', hard' : ''}${firstPlays.has(finished[index]!) ? '' : ', replay'}`}</span>{' '}
        <span className={styles.squares}>
          {deals.map((deal, place) => (
            <i key={deal.incidentId} className={styles.square} data-grade={findGrade(deal, play.tries[place])} />
          ))}
        </span>
        <b>{`${getScore(deals, play.tries)} of ${MAX_POINTS * deals.length}`}</b>
      </button>
    </li>
  ));
  return (
    <>
      <dl className={styles.records}>
        {figures.map(({ label, value = '–' }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <ol className={styles.rows} aria-label="Your finished shifts">
        {rows.toReversed()}
      </ol>
    </>
  );
}
