import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';

/** The titles of the failures' examples that are no library scenarios. Evaluated at build time. */
export const exampleTitles: readonly string[] = [
  ...new Set(
    Object.values(failureTextsByWorld)
      .flatMap(({ failures }) => Object.values(failures))
      .flatMap(({ name, example }) => (typeof example === 'string' ? [] : name)),
  ),
];
