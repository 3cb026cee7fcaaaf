import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import type { Playground, PlaygroundBase } from '#worlds/common/picture/playground.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { worldIndex } from '#worlds/registry/worldIndex.ts';
import { type LazyModule, lazyModule } from '../ui/index.ts';

/** A world with its library, how it is drawn, and its playgrounds. */
type LoadedWorld = {
  readonly catalogue: Catalogue;
  readonly drawing: SceneDescription & LaneWorld;
  readonly playgrounds: readonly Playground[];
};

/** `name` is for the loading and error messages. */
export type WorldModule = LazyModule<LoadedWorld> & { readonly name: string };

async function importWorld(id: string): Promise<LoadedWorld> {
  const { catalogue, stage, lanes, playgrounds } = await getLoaders(id).play();
  return { catalogue, drawing: { ...stage, ...lanes }, playgrounds };
}

/** By world id. A world is either loaded whole or not at all. */
export const worldModules: ReadonlyMap<string, WorldModule> = new Map(
  worldIndex.map(({ world, title }) => [
    world,
    { name: `the simulation “${title}”`, ...lazyModule(() => importWorld(world)) },
  ]),
);

export function getWorldModule(id: string): WorldModule {
  const module = worldModules.get(id);
  if (module === undefined) throw new Error(`There is no world ${id}.`);
  return module;
}

/** What a world's playgrounds share. Undefined if the world is not loaded. */
export const findPlaygroundBase = (id: string): PlaygroundBase | undefined =>
  worldModules.get(id)?.get()?.playgrounds[0];

/** For an open run, whose world is always loaded. */
export const getPlayground = (scenario: Scenario): Playground =>
  selectPlayground(getWorldModule(scenario.world).get()!.playgrounds, scenario);

// Under `npm run dev`, editing a world runs this file again, which forgets the loaded worlds. React keeps the
// open visit and wouldn't load its world again, so reload the page.
import.meta.hot?.accept(() => location.reload());
