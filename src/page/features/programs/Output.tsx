import { useLayoutEffect, useMemo, useRef } from 'react';
import { formatRunningSeconds } from '#common/format/clock.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { CallRow } from '#runs/grader/programs/evidence.ts';
import { formatCounted } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import styles from './CodePanel.module.css';

const MAX_LINES = 200;

/** What the program has logged up to the moment in view. Folded, it shows the latest line. */
export function Output({ calls }: { readonly calls: readonly CallRow[] }) {
  const { world } = useSessionStore().getState();
  const logs = useMemo(() => calls.filter(({ kind }) => kind === 'log'), [calls]);
  const count = useSession(({ viewMicros }) => logs.findLastIndex(({ atMicros }) => atMicros <= viewMicros) + 1);
  const box = useRef<HTMLElement>(null);
  const scrollToEnd = () => void box.current?.scrollTo?.({ top: box.current.scrollHeight });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new line is the trigger.
  useLayoutEffect(scrollToEnd, [count]);
  if (logs.length === 0) return null;
  const first = Math.max(0, count - MAX_LINES);
  return (
    <details className={styles.output} onToggle={scrollToEnd}>
      <summary>
        <span>{`Output (${formatCounted(count, 'line')} so far)`}</span>{' '}
        <samp translate="no">{logs[count - 1]?.text}</samp>
      </summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it. */}
      <section ref={box} aria-label="Output" tabIndex={0} hidden={count === 0}>
        {logs.slice(first, count).map(({ atMicros, process, text }, index) => (
          <p key={first + index} translate="no">
            <span>{`${formatRunningSeconds(atMicros)} ${withDisplayNames(world, process)}`}</span> {text}
          </p>
        ))}
      </section>
    </details>
  );
}
