import { Meters } from './Meters.tsx';
import styles from './Scoreboard.module.css';
import { ScoreStatus } from './ScoreStatus.tsx';
import { useScore } from './useScore.ts';

/** A playground's status line and meters. */
export function Scoreboard({ hasStatus }: { readonly hasStatus: boolean }) {
  const score = useScore();
  return (
    <div className={styles.board}>
      {score && hasStatus && <ScoreStatus score={score} />}
      {score && <Meters score={score} />}
    </div>
  );
}
