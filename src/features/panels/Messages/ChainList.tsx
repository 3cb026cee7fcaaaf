import { useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import type { TraceEntry } from '../../../simulation/kernel/types.ts';
import { formatTime, VisuallyHidden } from '../../../ui/index.ts';
import { useTheSession } from '../useSession.ts';
import type { Sheet } from './sheet.ts';
import { wordsOf } from './words.ts';

/** The answer as it lies among the messages, for those who listen: each thing in its order, a button to its moment. */
export function ChainList({ sheet, world }: { readonly sheet: Sheet; readonly world: LaneWorld }) {
  const session = useTheSession();
  const heading = useId();
  const chain = useStore(sheet.store, (state) => state.chain);
  const [entries, setEntries] = useState<readonly TraceEntry[]>([]);
  useEffect(() => {
    setEntries([]);
    if (chain === undefined) return;
    const ids = new Set([...chain.notes, ...chain.links].map(({ id }) => id));
    return sheet.recall(
      [...ids].sort((a, b) => a - b),
      setEntries,
    );
  }, [sheet, chain]);
  if (entries.length === 0) return null;
  return (
    <VisuallyHidden>
      <h3 id={heading}>What led to it</h3>
      <ol aria-labelledby={heading}>
        {entries.map((entry) => (
          <li key={entry.id}>
            {/* The card has its moments in sight, so the Tab key passes by. */}
            <button type="button" tabIndex={-1} onClick={() => session.getState().seek(entry.atMicros)}>
              {`${formatTime(entry.atMicros)}: ${wordsOf(session, world, sheet.told(), entry)}`}
            </button>
          </li>
        ))}
      </ol>
    </VisuallyHidden>
  );
}
