import type { SessionState } from '../playback/types.ts';
import { isAddress } from '../simulation/scenarios/addresses.ts';
import type { LinkView } from '../simulation/scenarios/linkFormat.ts';
import { getShownView } from './offeredViews.ts';

/**
 * The link keys that reproduce the stage's view. They include the selected process, because it determines which
 * statechart is shown. Empty for the picture view.
 */
export function getViewKeys(state: SessionState): Pick<LinkView, 'stageView' | 'selection'> {
  const { selection, world } = state;
  const stageView = getShownView(state);
  if (stageView === 'picture') return {};
  if (stageView === 'result') return { stageView };
  return selection?.kind === 'address' && isAddress(world, selection.id) ? { stageView, selection } : { stageView };
}
