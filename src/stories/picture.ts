import type { SceneDescription } from '../scene/sceneDescription.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { withoutRoutineMessages } from '../tours/hideParts.ts';

export function drawStory(stage: SceneDescription, scenario: Scenario, outcomeId: string | undefined, isStill: boolean): SceneDescription {
  return isStill ? withoutRoutineMessages(stage) : stage;
}
