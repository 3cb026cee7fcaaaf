import { type ReactNode, useState } from 'react';
import { VisuallyHidden } from '../../../ui/index.ts';
import styles from './GoalStep.module.css';

type GoalCardProps = {
  readonly say: string;
  /** Why the attempt has missed so far. */
  readonly reason: string | undefined;
  readonly hint: ReactNode | undefined;
  /** There is room for one text only, so the latest replaces the others. */
  readonly isCompact: boolean;
};

export function GoalCard({ say, reason, hint, isCompact }: GoalCardProps) {
  const hasHint = hint !== undefined;
  const [reasonBeforeHint, setReasonBeforeHint] = useState<string>();
  if (!hasHint && reasonBeforeHint !== reason) setReasonBeforeHint(reason);
  const isHintNewer = hasHint && reasonBeforeHint === reason;
  const showsReason = reason !== undefined && !(isCompact && isHintNewer);
  const showsHint = hasHint && !(isCompact && showsReason);
  const hidesGoal = isCompact && (showsReason || showsHint);
  const goal = (
    <>
      <span className={styles.label}>Your goal</span> {say}
    </>
  );
  const noteClass = hidesGoal ? undefined : styles.hint;
  return (
    <div className={styles.card}>
      <h2 className={styles.goal}>{hidesGoal ? <VisuallyHidden>{goal}</VisuallyHidden> : goal}</h2>
      <p className={noteClass} role="status">
        {showsReason && (
          <>
            <strong>Not yet.</strong> {reason}
          </>
        )}
      </p>
      <p className={noteClass} role="status">
        {showsHint && hint}
      </p>
    </div>
  );
}
