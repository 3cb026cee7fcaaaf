import { formatMs } from '#common/format/duration.ts';
import { describeEventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import { DraftProgress } from '../session/analysis/DraftProgress.tsx';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import styles from './Why.module.css';

const advise = (shorterMs: number) =>
  `To compare it with replays, rewind to ${formatMs(shorterMs)} or earlier, and ask again.`;

/** Says how far the story of the run is, or which limit it has reached. */
export function DraftNote({ progress, limit }: StoryDraft) {
  if (limit) return <p className={styles.case}>{describeEventLimit(limit, advise)}</p>;
  return (
    progress && (
      <p className={styles.case}>
        Replaying the run to compare …
        <DraftProgress progress={progress} />
      </p>
    )
  );
}
