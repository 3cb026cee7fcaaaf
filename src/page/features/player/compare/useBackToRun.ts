import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { isPlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';

/** Returns the way back from *Side by side* to the single run, or undefined in any other run. */
export function useBackToRun(): (() => void) | undefined {
  const session = useSessionStore();
  const compared = useSession(({ scenario }) => scenario.compare && scenario);
  const { isFollowing } = useFollowing();
  if (compared === undefined || isFollowing || getLoadedPreset(compared.preset)?.compare) return undefined;
  const { undone } = session.steps();
  const origin = undone.findLastIndex((step) => step.state.scenario.compare === undefined);
  const { undo, open } = session.getState();
  if (undone[origin]?.previousRun)
    return () => {
      for (let count = undone.length; count > origin; count--) undo();
    };
  // A link has no undo history.
  if (!isPlaygroundId(compared.preset)) return undefined;
  return () =>
    open(getSideScenario(compared, 'second'), { viewMicros: session.getState().viewMicros, isPlayground: true });
}
