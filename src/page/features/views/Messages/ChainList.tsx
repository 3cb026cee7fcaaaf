import { useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import { formatExactMs } from '#common/format/duration.ts';
import { spellOut } from '#common/format/spoken.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { VisuallyHidden } from '../../../ui/index.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { describeDiagramEntry } from './describeDiagramEntry.ts';
import type { DiagramController } from './diagramController.ts';

/** The causal chain of a "Why?" answer as a list for screen readers. Each entry is a button that seeks to it. */
export function ChainList({ diagram, world }: { readonly diagram: DiagramController; readonly world: LaneWorld }) {
  const session = useSessionStore();
  const heading = useId();
  const chain = useStore(diagram.store, (state) => state.chain);
  const [entries, setEntries] = useState<readonly TraceEntry[]>([]);
  useEffect(() => {
    setEntries([]);
    if (chain === undefined) return;
    const ids = new Set([...chain.notes, ...chain.links].map(({ id }) => id));
    return diagram.loadEntries(
      [...ids].sort((a, b) => a - b),
      setEntries,
    );
  }, [diagram, chain]);
  if (entries.length === 0) return null;
  return (
    <VisuallyHidden>
      <h3 id={heading}>What led to it</h3>
      <ol aria-labelledby={heading}>
        {entries.map((entry) => (
          <li key={entry.id}>
            {/* Not a tab stop: the answer card already has visible buttons for these times. */}
            <button type="button" tabIndex={-1} onClick={() => session.getState().seek(entry.atMicros)}>
              {`At ${spellOut(formatExactMs(Math.floor(entry.atMicros / 1_000)))}: ${describeDiagramEntry(session, world, diagram.getSegments(), entry)}`}
            </button>
          </li>
        ))}
      </ol>
    </VisuallyHidden>
  );
}
