import { useRef } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useSession, useUnthrottledSession } from '../../session/useSession.ts';
import { isRunUndecided, readStatus, type Status } from './status.ts';

/** A side's status. It changes in the same frame as the picture. */
export function useStatus(side: Session): Status {
  const phase = usePositionStore(({ shown }) => shown?.phase);
  const task = usePanelStore((state) => state.task);
  const isUndecided = useSession((state) => isRunUndecided(state, phase, task));
  const opened = useSession((state) => state.opened);

  const shown = useRef<{ readonly opened: unknown; readonly status: Status }>(undefined);
  return useUnthrottledSession(side, () => {
    const next = readStatus(side, isUndecided);
    const last = shown.current?.opened === opened ? shown.current.status : undefined;
    // A seek keeps the last sentence, so that the line doesn't flicker during a drag.
    const keepsLast = next.kind === 'seeking' && last?.kind !== 'undecided';
    if (last && (keepsLast || JSON.stringify(next) === JSON.stringify(last))) return last;
    shown.current = { opened, status: next };
    return next;
  });
}
