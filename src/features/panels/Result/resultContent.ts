import type { Verdicts } from '../../../curriculum/verdict.ts';
import type { WorldFacts } from '../../../scene/result/fact.ts';
import { invariant } from '../../../simulation/kernel/invariant.ts';
import { type LazyModule, lazyModule } from '../../../ui/index.ts';
import { verdictLoaders } from '../../../worlds/lessonLoaders.ts';
import { factLoaders } from '../../../worlds/loaders.ts';

/** What the Result view needs of a world: its facts, and the verdicts that say which of them to draw. */
export type ResultContent = { readonly facts: WorldFacts; readonly verdicts: Verdicts };

const modules = new Map(
  Object.entries(factLoaders).map(([world, loadFacts]) => [
    world,
    lazyModule(async () => {
      const [facts, verdicts] = await Promise.all([loadFacts(), verdictLoaders[world]!()]);
      return { facts, verdicts };
    }),
  ]),
);

export function getResultContentModule(world: string): LazyModule<ResultContent> {
  const module = modules.get(world);
  invariant(module !== undefined, `the world ${world} has no facts`);
  return module;
}
