import type { SceneDescription } from '../scene/sceneDescription.ts';
import { hideParts, withoutRoutineMessages } from '../tours/hideParts.ts';

/** The world's picture, without the parts that a story isn't about. */
export function drawStory(stage: SceneDescription, hiddenParts: readonly string[], isStill: boolean): SceneDescription {
  const picture = hideParts(stage, { others: { names: hiddenParts } })(new Set());
  return isStill ? withoutRoutineMessages(picture) : picture;
}
