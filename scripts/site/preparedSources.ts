export { worldIndex } from '#worlds/registry/worldIndex.prepared.ts';

/** Every `*.prepared.ts` module, by its path relative to this file. */
export const modules = import.meta.glob<{ readonly [name: string]: unknown }>('../../src/**/*.prepared.ts', {
  eager: true,
});
