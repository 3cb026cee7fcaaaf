import { cx } from '../../ui/index.ts';
import styles from './RoomScores.module.css';

/** More would push the bars off a projector. */
const MAX_LISTED_SCORES = 20;

/** Each person's score, the best first. */
type Round = { readonly label: string; readonly scores: readonly number[] };

type Props = {
  /** Set for a board that covers the stage. */
  readonly title?: string;
  /** Fewer seconds are better, and more points. */
  readonly unit: 's' | 'points';
  readonly rounds: readonly Round[];
  readonly references: readonly { readonly label: string; readonly score: number }[];
};

/** For a projector: the room's best and middle scores among some to compare them with, and then everyone's. */
export function RoomScores({ title, unit, rounds, references }: Props) {
  const played = rounds.filter(({ scores }) => scores.length > 0);
  const people = played.flatMap(({ label, scores }) => [
    { label: `${label}: our best`, score: scores[0]! },
    ...(scores.length > 2 ? [{ label: `${label}: our middle`, score: scores[Math.floor(scores.length / 2)]! }] : []),
  ]);
  const rows = [...people, ...references].sort((a, b) => (unit === 's' ? a.score - b.score : b.score - a.score));
  const maxScore = Math.max(1, ...rows.map(({ score }) => score));
  return (
    <section className={cx(styles.board, title && styles.onStage)} aria-label="The room’s scores">
      {title && <h2>{title}</h2>}
      <ol>
        {rows.map((row) => (
          <li key={row.label} className={cx(people.includes(row) && styles.people)}>
            <span>{row.label}</span>
            <i style={{ width: `${(100 * row.score) / maxScore}%` }} />
            <b>{`${row.score} ${unit}`}</b>
          </li>
        ))}
      </ol>
      {played.length === 0 && <p>Your score appears here when you finish.</p>}
      {played.map((round) => (
        <ScoreList key={round.label} {...round} unit={unit} />
      ))}
    </section>
  );
}

export const ScoreList = ({ label, scores, unit }: Round & Pick<Props, 'unit'>) => (
  <p>
    <strong>{`${label}, ${scores.length} finished:`}</strong>
    {` ${scores.slice(0, MAX_LISTED_SCORES).join(', ')}\u00a0${unit}`}
    {scores.length > MAX_LISTED_SCORES && `, and ${scores.length - MAX_LISTED_SCORES} more`}
  </p>
);

export const FinishedCount = ({ count, total }: { readonly count: number; readonly total: number }) => (
  <p role="status">
    On your phone: <strong>{`${count} of ${Math.max(count, total)}`}</strong> {count === 1 ? 'has' : 'have'} finished
  </p>
);
