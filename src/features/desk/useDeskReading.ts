import { useMemo, useSyncExternalStore } from 'react';
import type { Session } from '../../playback/session.ts';
import type { Frame } from '../../playback/types.ts';
import { getDesk } from '../../state/worldModules.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import { createDeskReader, type DeskReading } from './meters.ts';

/** The meters and the status line. They aren't throttled, so that they change in the same frame as the picture. */
export function useDeskReading(): DeskReading {
  const session = useSessionStore();
  const worldId = useSession((state) => state.world.id);
  const getSnapshot = useMemo(() => createSnapshotGetter(session, worldId), [session, worldId]);
  return useSyncExternalStore(session.subscribe, getSnapshot);
}

/** The snapshot keeps its identity until something that is shown changes, and throughout a long seek. */
function createSnapshotGetter(session: Session, worldId: string): () => DeskReading {
  const read = createDeskReader(session, getDesk(worldId));
  const toKey = ({ meters, status }: DeskReading) => JSON.stringify([meters, status?.text]);
  let frame: Frame | undefined;
  // A slow device opens a run over several frames, and what it passes on the way, such as the first election, is no harm.
  let reading: DeskReading = { ...read(), status: undefined };
  let key = toKey(reading);
  return () => {
    const state = session.getState();
    if (state.frame === frame || state.pendingSeekMicros !== undefined || state.world.id !== worldId) return reading;
    frame = state.frame;
    const next = read();
    const nextKey = toKey(next);
    if (nextKey !== key) [reading, key] = [next, nextKey];
    return reading;
  };
}
