import { useCallback, useSyncExternalStore } from 'react';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { subscribeDeferred } from '../../../state/paintFirst.ts';
import { lazyModule } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { useUnthrottledSession } from '../useSession.ts';

export const counterfactualModule = lazyModule(() => import('./counterfactualStore.ts'));

const mayHaveCounterfactual = ({ isPlayground, scenario }: SessionState): boolean =>
  isPlayground && scenario.script.length > 0;

/** Undefined also until the counterfactual's code has loaded. */
export const readCounterfactual = (session: Session): CounterfactualResult | undefined =>
  mayHaveCounterfactual(session.getState())
    ? counterfactualModule.get()?.getCounterfactualStore(session).read()
    : undefined;

/** The same, unless the counterfactual has stopped, or is still ahead of the playhead after a seek. */
export function readRunningCounterfactual(session: Session): CounterfactualResult | undefined {
  const counterfactual = readCounterfactual(session);
  return counterfactual &&
    !counterfactual.end &&
    counterfactual.samples.at(-1)!.atMicros <= session.getState().viewMicros
    ? counterfactual
    : undefined;
}

/** The counterfactual at the playhead. Its code loads once the user has acted in a playground. */
export function useCounterfactual(session: Session): CounterfactualResult | undefined {
  const isNeeded = useUnthrottledSession(session, mayHaveCounterfactual);
  const subscribe = useCallback(
    (onChange: () => void) => {
      if (!isNeeded) return () => {};
      const cleanups = [
        subscribeDeferred(session, onChange),
        retryWithBackoff(counterfactualModule.load, ({ getCounterfactualStore }) => {
          cleanups.push(getCounterfactualStore(session).subscribe(onChange));
          onChange();
        }),
      ];
      return () => {
        for (const cleanup of cleanups) cleanup();
      };
    },
    [session, isNeeded],
  );
  return useSyncExternalStore(subscribe, () => readCounterfactual(session));
}
