import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import { hideParts } from '#engine/tours/hideParts.ts';
import { withoutRoutineMessages } from '#engine/tours/routineMessages.ts';

/** The world's picture, without the parts that a story isn't about. */
export function drawStory(stage: SceneDescription, hiddenParts: readonly string[], isStill: boolean): SceneDescription {
  const picture = hideParts(stage, { others: { names: hiddenParts } })(new Set());
  return isStill ? withoutRoutineMessages(picture) : picture;
}
