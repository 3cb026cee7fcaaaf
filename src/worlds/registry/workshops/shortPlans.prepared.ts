import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getForWorld } from '../ids.ts';
import { lessons } from '../lessons.ts';
import { workshopContents } from './contents.ts';

/** By lesson id. They aren't in `workshops.prepared.ts`, because every first load has that. */
export const shortPlans: { readonly [lesson: string]: WorkshopContent['shortPlans'] } = Object.fromEntries(
  lessons.map(({ id, world }) => [id, getForWorld(workshopContents, world).shortPlans]),
);
