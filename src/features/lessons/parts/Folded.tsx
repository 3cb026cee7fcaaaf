import { createContext, type ReactNode, useState } from 'react';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { ChevronRightIcon } from '../../../ui/index.ts';
import styles from './parts.module.css';
import { useIsAnswered } from './useIsAnswered.ts';

/** Whether somebody has unfolded what one stands in. An exercise does not start before. */
export const IsUnfolded = createContext(true);

/** Text that would give the answer away: it unfolds when the run of `after` has shown it. Anyone can unfold it earlier. */
export function Folded({
  title,
  after,
  children,
}: {
  readonly title: string;
  readonly after?: string | Scenario | undefined;
  readonly children: ReactNode;
}) {
  // React writes `open` only when this changes, so people can fold and unfold it at any time.
  const isAnswered = useIsAnswered(after);
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <details
      className={styles.folded}
      open={isAnswered}
      onToggle={({ currentTarget }) => currentTarget.open && setUnfolded(true)}
    >
      <summary>
        <ChevronRightIcon />
        {title}
      </summary>
      <div className={styles.unfolded}>
        <IsUnfolded value={isUnfolded}>{children}</IsUnfolded>
      </div>
    </details>
  );
}
