import { useState } from 'react';
import { useSession } from '../../session/useSession.ts';

/** A React key that changes whenever a run is opened. */
export function useRunKey(): number {
  const opened = useSession((state) => state.opened);
  const [last, setLast] = useState({ opened, key: 0 });
  if (last.opened === opened) return last.key;
  setLast({ opened, key: last.key + 1 });
  return last.key + 1;
}
