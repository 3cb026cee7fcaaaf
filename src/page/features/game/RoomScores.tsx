import { cx } from '../../ui/index.ts';
import styles from './RoomScores.module.css';
import type { RoomGame } from './useRoomGame.ts';

/** More would push the bars off a projector. */
const MAX_LISTED_SCORES = 20;

/** For a projector: the room's best and middle scores among those of the policies, and then everyone's. */
export function RoomScores({ rounds, policies }: RoomGame) {
  const played = rounds.filter(({ scores }) => scores.length > 0);
  const people = played.flatMap(({ label, scores }) => [
    { label: `${label}: our best`, seconds: scores[0]! },
    ...(scores.length > 2 ? [{ label: `${label}: our middle`, seconds: scores[Math.floor(scores.length / 2)]! }] : []),
  ]);
  const rows = [...people, ...policies].sort((a, b) => a.seconds - b.seconds);
  const maxSeconds = Math.max(1, ...rows.map(({ seconds }) => seconds));
  return (
    <section className={styles.board} aria-label="The room’s scores">
      <h2>Total wait, on the same jobs</h2>
      <ol>
        {rows.map((row) => (
          <li key={row.label} className={cx(people.includes(row) && styles.people)}>
            <span>{row.label}</span>
            <i style={{ width: `${(100 * row.seconds) / maxSeconds}%` }} />
            <b>{`${row.seconds} s`}</b>
          </li>
        ))}
      </ol>
      {played.length === 0 && <p>Your score appears here when you finish.</p>}
      {played.map(({ label, scores }) => (
        <p key={label}>
          <strong>{`${label}, ${scores.length} finished:`}</strong>
          {` ${scores.slice(0, MAX_LISTED_SCORES).join(', ')}\u00a0s`}
          {scores.length > MAX_LISTED_SCORES && `, and ${scores.length - MAX_LISTED_SCORES} more`}
        </p>
      ))}
    </section>
  );
}
