import { useLayoutEffect, useMemo, useRef } from 'react';
import { formatPlaybackClock } from '../../format/clock.ts';
import type { CallRow } from '../../grader/programs/evidence.ts';
import { withDisplayNames } from '../../simulation/scenarios/names.ts';
import { formatCounted } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import styles from './CodePanel.module.css';

const MAX_LINES = 200;

/** What the program has logged up to the moment in view. A run that never logs has none. */
export function Output({ calls }: { readonly calls: readonly CallRow[] }) {
  const { world } = useSessionStore().getState();
  const logs = useMemo(() => calls.filter(({ kind }) => kind === 'log'), [calls]);
  const count = useSession(({ viewMicros }) => logs.findLastIndex(({ atMicros }) => atMicros <= viewMicros) + 1);
  const box = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new line is the trigger.
  useLayoutEffect(() => void box.current?.scrollTo?.({ top: box.current.scrollHeight }), [count]);
  if (logs.length === 0) return null;
  const first = Math.max(0, count - MAX_LINES);
  return (
    <details className={styles.output} open>
      <summary>
        Output: {count} of {formatCounted(logs.length, 'line')} so far
      </summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it. */}
      <section ref={box} aria-label="Output" tabIndex={0} hidden={count === 0}>
        {logs.slice(first, count).map(({ atMicros, process, text }, index) => (
          <p key={first + index}>
            <span>{`${formatPlaybackClock(atMicros, 1)} ${withDisplayNames(world, process)}`}</span> {text}
          </p>
        ))}
      </section>
    </details>
  );
}
