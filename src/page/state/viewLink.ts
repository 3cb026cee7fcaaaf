import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { isAddress } from '#engine/simulation/scenarios/addresses.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { dependsOnTriedMove } from '#runs/forks/counterfactual/fixChange.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getShownView } from './offeredViews.ts';
import { PLAYGROUND_PANEL_ID } from './panelIds.ts';
import { usePositionStore } from './positionStore.ts';
import { isAnswerRevealed } from './runProgress.ts';
import { getCardKeys } from './sidePanel/cardKeys.ts';
import { getPlayground } from './worldModules.ts';

/**
 * The link keys that reproduce the stage's view, a comparison's sides and the playground. They include the selected process where it determines
 * what is shown: a statechart or a lane.
 */
export function getViewKeys(state: SessionState): LinkView {
  const { selection, world, isPlayground, scenario } = state;
  const stageView = getShownView(state);
  const dare = findDareId(state);
  const showsSelection = stageView === 'states' || stageView === 'messages';
  return {
    ...(stageView !== 'picture' && { stageView }),
    ...getSideKeys(state),
    ...getCounterfactualKeys(state),
    ...(dare && { dare }),
    ...(showsSelection && selection?.kind === 'address' && isAddress(world, selection.id) && { selection }),
    ...(isPlayground && !isPlaygroundPreset(scenario) && { panel: PLAYGROUND_PANEL_ID }),
  };
}

/** A verdict stays when the user goes back in its run. */
const hasRewoundFromVerdict = (state: SessionState): boolean =>
  usePositionStore.getState().verdictShownAtMs !== undefined &&
  state.frontierMicros > state.viewMicros &&
  !isAnswerRevealed(state.opened, state);

/** All that surrounds the run at the moment in view. A link, a saved picture and a file carry the same. */
export const getMomentKeys = (state: SessionState): LinkView => ({
  ...getViewKeys(state),
  ...getCardKeys(state),
  ...(hasRewoundFromVerdict(state) && { ranMs: microsToMs(state.frontierMicros) }),
  viewMs: microsToMs(Math.round(state.pendingSeekMicros ?? state.viewMicros)),
});

/** Other runs borrow a set-up's controls, but its dares were made for its own settings. A story's author chose none. */
export function listDareIds(scenario: Scenario): readonly string[] {
  if (!isPlaygroundPreset(scenario) || scenario.story !== undefined) return [];
  const { preset, dares } = getPlayground(scenario);
  return preset === scenario.preset ? dares.map(({ id }) => id) : [];
}

/** The dare that a link names. A solved one would give its answer away, so only a bystander passes on a link's own. */
export function findDareId(state: SessionState): string | undefined {
  const { isPlayground, scenario, dareIndex, isDareSolved, linkedDare, lastOwnAction } = state;
  const isSpoiler = isDareSolved && (lastOwnAction !== undefined || dareIndex !== linkedDare?.index);
  return isPlayground && dareIndex !== undefined && !isSpoiler ? listDareIds(scenario)[dareIndex] : undefined;
}

/** Most links need no key for *Try it*, because it is their latest fix anyway. */
export function getCounterfactualKeys({ scenario, world, tried }: SessionState): Pick<LinkView, 'tried'> {
  return tried && dependsOnTriedMove({ scenario, world, tried, playground: getPlayground(scenario) }) ? { tried } : {};
}

/** The user's choices in a comparison, where they differ from the defaults. */
export function getSideKeys({
  scenario,
  selectedSide,
  showsBoth,
}: SessionState): Pick<LinkView, 'selectedSide' | 'showsBoth'> {
  if (scenario.compare === undefined) return {};
  return {
    ...(selectedSide !== 'first' && { selectedSide }),
    ...(showsBoth !== undefined && { showsBoth }),
  };
}
