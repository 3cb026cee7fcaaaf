import type { SessionState } from '../playback/types.ts';
import { isAddress } from '../simulation/scenarios/addresses.ts';
import type { LinkView } from '../simulation/scenarios/linkFormat.ts';

/**
 * The link keys that reproduce the stage's view. They include the selected process, because it determines which
 * statechart is shown. Empty for the picture view, and for a comparison, which has no other view.
 */
export function getViewKeys({
  stageView,
  selection,
  scenario,
  world,
}: SessionState): Pick<LinkView, 'stageView' | 'selection'> {
  if (stageView === 'picture' || scenario.compare !== undefined) return {};
  return selection?.kind === 'address' && isAddress(world, selection.id) ? { stageView, selection } : { stageView };
}
