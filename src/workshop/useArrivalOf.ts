import { useEffect, useReducer } from 'react';
import type { Scenario } from '../scenarios/types.ts';
import { keepTrying } from '../ui/keepTrying.ts';
import { worldOfPreset } from '../worlds/worldIndex.ts';
import { arrivalOf, presetHere } from './catalogues.ts';

/** Lets a world come with its library, and draws again when it is here. */
export function useArrivalOf(world: string | undefined): void {
  const [, again] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const coming = arrivalOf(world ?? '');
    if (coming === undefined || coming.here() !== undefined) return;
    return keepTrying(coming.load, () => again());
  }, [world]);
}

/** A library scenario, also of another world than the room's: undefined until that world has come. */
export function usePreset(id: string): Scenario | undefined {
  const preset = presetHere(id);
  useArrivalOf(preset === undefined ? worldOfPreset(id) : undefined);
  return preset;
}
