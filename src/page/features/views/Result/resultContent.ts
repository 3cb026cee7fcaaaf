import type { Verdicts } from '#engine/curriculum/verdict.ts';
import type { WorldFacts } from '#engine/scene/result/fact.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { worldLoaders } from '#worlds/registry/loaders.ts';
import { type LazyModule, lazyModule } from '../../../ui/index.ts';

/** What the Result view needs of a world: its facts, and the verdicts that say which of them to draw. */
export type ResultContent = { readonly facts: WorldFacts; readonly verdicts: Verdicts };

const modules = new Map(Object.entries(worldLoaders).map(([world, { outcome }]) => [world, lazyModule(outcome)]));

export function getResultContentModule(world: string): LazyModule<ResultContent> {
  const module = modules.get(world);
  invariant(module !== undefined, `the world ${world} has no facts`);
  return module;
}
