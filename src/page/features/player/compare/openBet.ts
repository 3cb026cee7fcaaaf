import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { QUESTION_SIDES } from '#worlds/registry/scenarios/questionSides.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useSession } from '../../session/useSession.ts';

const NEUTRAL_LABELS = { first: 'Original', second: 'With a change' };

/** The side that the open bet is about. Undefined once the run has begun, and for sides that a user has chosen. */
export function findBetSide(state: SessionState): SideName | 'both' | undefined {
  const { preset, question, compare } = state.scenario;
  if (preset === undefined || question === undefined || hasBegun(state)) return undefined;
  const original = getLoadedPreset(preset)?.compare;
  const hasOriginalSides = SIDES.every((side) => original?.[side].label === compare?.[side].label);
  return hasOriginalSides ? (QUESTION_SIDES[preset] ?? 'first') : undefined;
}

/** The names of a problem and its fix would answer the bet, so they are neutral until the run begins. */
export function useSideLabels(): { readonly [side in SideName]: string | undefined } {
  const compare = useSession(({ scenario }) => scenario.compare);
  const skipsBet = usePanelStore((state) => state.skipsBet);
  const isNeutral = useSession(findBetSide) === 'first' && !skipsBet;
  return isNeutral ? NEUTRAL_LABELS : { first: compare?.first.label, second: compare?.second.label };
}
