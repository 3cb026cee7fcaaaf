import type { SessionState } from '#runs/playback/types.ts';
import { isNewStory } from '../../../state/navigation.ts';
import { listDareIds } from '../../../state/viewLink.ts';

export const hasDares = ({ isPlayground, scenario }: SessionState): boolean =>
  isPlayground && !isNewStory() && listDareIds(scenario).length > 0;
