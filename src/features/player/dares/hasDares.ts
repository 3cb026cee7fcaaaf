import type { SessionState } from '../../../playback/types.ts';
import { getPlayground } from '../../../state/worldModules.ts';

/** Other runs borrow a set-up's controls, but its dares were made for its own settings. */
export const hasDares = ({ isPlayground, scenario }: SessionState): boolean =>
  isPlayground && getPlayground(scenario).preset === scenario.preset;
