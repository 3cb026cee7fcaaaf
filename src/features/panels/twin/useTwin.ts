import { useCallback, useSyncExternalStore } from 'react';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import { lazyModule } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import type { TwinReading } from './twinReading.ts';

const twinModule = lazyModule(() => import('./twinStore.ts'));

const mayHaveTwin = ({ isPlayground, scenario }: SessionState): boolean =>
  isPlayground && scenario.script.some((entry) => entry.do === 'set');

/** Undefined also until the twin's code has loaded. */
export const readTwin = (session: Session): TwinReading | undefined =>
  mayHaveTwin(session.getState()) ? twinModule.get()?.getTwinStore(session).read() : undefined;

/** The twin at the playhead. Its code loads once a playground's setting has changed. */
export function useTwin(session: Session): TwinReading | undefined {
  const isNeeded = useSyncExternalStore(session.subscribe, () => mayHaveTwin(session.getState()));
  const subscribe = useCallback(
    (onChange: () => void) => {
      if (!isNeeded) return () => {};
      const cleanups = [
        session.subscribe(onChange),
        retryWithBackoff(twinModule.load, ({ getTwinStore }) => {
          cleanups.push(getTwinStore(session).subscribe(onChange));
          onChange();
        }),
      ];
      return () => {
        for (const cleanup of cleanups) cleanup();
      };
    },
    [session, isNeeded],
  );
  return useSyncExternalStore(subscribe, () => readTwin(session));
}
