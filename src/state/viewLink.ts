import type { SessionState } from '../playback/types.ts';
import { isAddress } from '../simulation/scenarios/addresses.ts';
import type { LinkView } from '../simulation/scenarios/linkFormat.ts';
import { isSandbox } from '../simulation/scenarios/sandbox.ts';
import { getShownView } from './offeredViews.ts';
import { DESK_PANEL_ID } from './panelIds.ts';

/**
 * The link keys that reproduce the stage's view and the desk. They include the selected process where it determines
 * what is shown: a statechart, a lane, or the desk's pane.
 */
export function getViewKeys(state: SessionState): Pick<LinkView, 'stageView' | 'selection' | 'panel'> {
  const { selection, world, hasDesk, scenario } = state;
  const stageView = getShownView(state);
  const showsSelection = stageView === 'picture' ? hasDesk : stageView !== 'result';
  return {
    ...(stageView !== 'picture' && { stageView }),
    ...(showsSelection && selection?.kind === 'address' && isAddress(world, selection.id) && { selection }),
    ...(hasDesk && !isSandbox(scenario) && { panel: DESK_PANEL_ID }),
  };
}
