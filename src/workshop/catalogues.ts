import type { Catalogue } from '../scenarios/catalogue.ts';
import type { Scenario, World } from '../scenarios/types.ts';
import { type Arrival, arrival } from '../ui/index.ts';
import { catalogueLoaders, onStageLoaders } from '../worlds/parts.ts';
import { worldIndex, worldOfPreset } from '../worlds/worldIndex.ts';
import { loadScenario } from './loadScenario.ts';

/*
 * The worlds as the page has them: each with its library a part that loads on its own. A room's world is here before the
 * room is; all else that speaks of scenarios asks here for what has come.
 */

const arrivals: ReadonlyMap<string, Arrival<Catalogue>> = new Map(
  worldIndex.map(({ world, title }) => [
    world,
    arrival(`the world “${title}”`, catalogueLoaders[world]!, (catalogue) => catalogue),
  ]),
);

const NOTHING: Catalogue = { worlds: [], presets: [] };

/** Scenarios that came before their library, each with its world as far as it is drawn. */
const openedAlone = new Map<string, Arrival<Catalogue>>();

/** How a library scenario comes by itself: a link needs no other. Undefined where it comes only with its library. */
export function aloneOf(preset: string): Arrival<Catalogue> | undefined {
  const world = worldOfPreset(preset) ?? '';
  const loadStage = onStageLoaders[world];
  if (loadStage === undefined) return undefined;
  const known = openedAlone.get(preset);
  if (known !== undefined) return known;
  const alone = async () => {
    const [stage, { makeCatalogue }, scenario] = await Promise.all([
      loadStage(),
      import('../scenarios/catalogue.ts'),
      loadScenario(preset),
      // The room's first picture has the stage in it.
      import('../panels/Stage/index.ts').then(({ stages }) => stages[world]!.load()),
    ]);
    return makeCatalogue(
      [{ watchers: [], ...stage, notModelled: [], tell: () => undefined, isPartial: true }],
      [scenario],
    );
  };
  // Without a network its library may still be there.
  const load = () => alone().catch(() => arrivals.get(world)!.load());
  const coming = arrival('the scenario', load, (catalogue) => catalogue);
  openedAlone.set(preset, coming);
  return coming;
}

/** How a world comes with its library; undefined where there is no such world. */
export function arrivalOf(world: string): Arrival<Catalogue> | undefined {
  return arrivals.get(world);
}

/** A world with what is here of its library. */
export function catalogueOf(world: string): Catalogue {
  const whole = arrivals.get(world)?.here();
  if (whole !== undefined) return whole;
  const here = [...openedAlone.values()]
    .flatMap((one) => one.here() ?? [])
    .filter(({ worlds }) => worlds[0]?.id === world);
  if (here.length === 0) return NOTHING;
  return { worlds: here[0]!.worlds, presets: here.flatMap(({ presets }) => presets) };
}

/** A world, undefined where it is not here. */
export function worldOf(id: string): World | undefined {
  return catalogueOf(id).worlds[0];
}

/** A library scenario, undefined where there is none of that id or its world is not here. */
export function presetHere(id: string | undefined): Scenario | undefined {
  const world = worldOfPreset(id);
  return world === undefined ? undefined : catalogueOf(world).presets.find(({ preset }) => preset === id);
}

/** Fetches what a link in the short form opens, while the room's own code is still on its way. Never fails: the room tries again. */
export async function preloadWorld(fragment: string): Promise<void> {
  const preset = /[?&]s=([\w-]+)/.exec(fragment)?.[1];
  const world = worldOfPreset(preset);
  if (preset === undefined || world === undefined) return;
  const isChanged = /[?&](vs|until|set|do|d)=/.test(fragment);
  const coming = (isChanged ? undefined : aloneOf(preset)) ?? arrivals.get(world);
  await coming?.load().catch(() => {});
}
