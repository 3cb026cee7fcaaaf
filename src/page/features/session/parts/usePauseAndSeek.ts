import { useCallback } from 'react';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { useSessionStore } from '../useSession.ts';

/** Returns a function that pauses and seeks. It never changes the run. */
export function usePauseAndSeek(): (micros: Micros) => void {
  const session = useSessionStore();
  return useCallback(
    (micros) => {
      const { playing, pause, seek } = session.getState();
      if (playing) pause();
      seek(micros);
    },
    [session],
  );
}
