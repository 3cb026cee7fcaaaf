import type { SceneDescription } from '../scene/sceneDescription.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { withoutRoutineMessages } from './routineMessages.ts';
import type { Screen } from './screen.ts';
import type { Tour } from './tour.ts';

/** A tour's picture has no legend or notices, because its sentences explain it. */
export function getPicture(tour: Tour, parts: readonly string[], isStill: boolean): SceneDescription {
  const picture = { ...tour.draw(new Set(parts)), isBare: true };
  return isStill ? withoutRoutineMessages(picture) : picture;
}

/** What sentences call a target: "worker 2", "the queue". */
export const getTargetName = (tour: Tour, { moment, parts }: Screen, target: string): string =>
  tour.getName?.(target, new Set(parts), tour.read(moment.instant)) ?? withDisplayNames(moment.start.world, target);
