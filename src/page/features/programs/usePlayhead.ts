import { useContext, useSyncExternalStore } from 'react';
import type { SessionState } from '#runs/playback/types.ts';
import { SessionContext } from '../session/useSession.ts';

const subscribeToNothing = () => () => {};

/** Like `useSession`, for the parts that also render before the first run. */
export function usePlayhead<Value extends number | undefined>(
  select: (state: SessionState) => Value,
): Value | undefined {
  const session = useContext(SessionContext);
  return useSyncExternalStore(session?.subscribe ?? subscribeToNothing, () => session && select(session.getState()));
}
