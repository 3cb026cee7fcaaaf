import type { Exercise } from './exercise.ts';
import { byWorld } from './order.ts';

/** All exercises, in workshop order. */
export const exercises: readonly Exercise[] = Object.values(
  byWorld(import.meta.glob<readonly Exercise[]>('./*/exercises/index.ts', { eager: true, import: 'exercises' })),
).flat();
