import { useCallback } from 'react';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { useTheSession } from '../useSession.ts';

/** Returns a function that pauses and seeks. It never changes the run. */
export function useJump(): (micros: Micros) => void {
  const session = useTheSession();
  return useCallback(
    (micros) => {
      const { playing, pause, seek } = session.getState();
      if (playing) pause();
      seek(micros);
    },
    [session],
  );
}
