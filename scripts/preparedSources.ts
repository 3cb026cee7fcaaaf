export { worldIndex } from '../src/worlds/worldIndex.prepared.ts';

/** Each `*.prepared.ts`, by its path from here. */
export const modules = import.meta.glob<{ readonly [name: string]: unknown }>('../src/**/*.prepared.ts', {
  eager: true,
});
