import { useEffect, useReducer } from 'react';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { retryWithBackoff } from '../ui/retryWithBackoff.ts';
import { worldModules } from './worldModules.ts';

/** Loads a world with its library in the background. Undefined until it has loaded. */
export function useCatalogue(world: string | undefined): Catalogue | undefined {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const module = world === undefined ? undefined : worldModules.get(world);
  const catalogue = module?.get()?.catalogue;
  useEffect(() => {
    if (module !== undefined && catalogue === undefined) return retryWithBackoff(module.load, () => rerender());
  }, [module, catalogue]);
  return catalogue;
}

/** A library scenario of any world. Undefined until that world has loaded. */
export function usePreset(id: string): Scenario | undefined {
  return useCatalogue(getWorldIdOfPreset(id))?.presets.find(({ preset }) => preset === id);
}
