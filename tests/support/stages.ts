import type { SceneDescription } from '../../src/scene/sceneDescription.ts';
import { byWorld } from '../../src/worlds/order.ts';

/** Every world's scene description, by world id. Loaded eagerly here, whereas the page loads one at a time. */
export const stages: { readonly [world: string]: SceneDescription } = byWorld(
  import.meta.glob<SceneDescription>('../../src/worlds/*/stage.ts', { eager: true, import: 'stage' }),
);
