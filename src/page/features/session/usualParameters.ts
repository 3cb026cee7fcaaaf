import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';

type RunState = Pick<SessionState, 'opened' | 'scenario' | 'isPlayground'>;

/** A playground's story starts from its author's normal day. */
export const findNormalDay = ({ scenario, isPlayground }: RunState): Parameters | undefined =>
  isPlayground && scenario.story ? scenario.parameters : undefined;

/** The settings to which a repair moves a slider back. A link or a restart may have put the fault into the opened run's. */
export const getUsualParameters = (state: RunState): Parameters =>
  findNormalDay(state) ?? (getLoadedPreset(state.opened.preset) ?? state.opened).parameters;
