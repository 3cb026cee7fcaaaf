import { isPlaygroundPreset } from '../simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { Playground } from '../worlds/shared/picture/playground.ts';

/** Which of a world's playgrounds a run has. A set-up that is no longer listed gets the first. */
export function selectPlayground(playgrounds: readonly Playground[], scenario: Scenario): Playground {
  const matches = ({ preset, suits }: Playground) =>
    isPlaygroundPreset(scenario) ? preset === scenario.preset : suits?.(scenario.parameters);
  return playgrounds.find(matches) ?? playgrounds[0]!;
}
