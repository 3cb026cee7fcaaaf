import { useEffect, useReducer } from 'react';
import { worldLoaders } from '#worlds/registry/loaders.ts';
import { lazyModule } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';

const modules = new Map(
  Object.entries(worldLoaders).map(([world, { outcome }]) => [
    world,
    lazyModule(async () => {
      const [{ verdicts }, { WrittenVerdict }] = await Promise.all([outcome(), import('./WrittenVerdict.tsx')]);
      return { verdicts, WrittenVerdict };
    }),
  ]),
);

/** A world's verdicts and the component that shows them. They load in the background once `isNeeded`. */
export function useVerdicts(world: string, isNeeded: boolean) {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const module = modules.get(world);
  const loaded = module?.get();
  useEffect(() => {
    if (module !== undefined && loaded === undefined && isNeeded)
      return retryWithBackoff(module.load, () => rerender());
  }, [module, loaded, isNeeded]);
  return loaded;
}
