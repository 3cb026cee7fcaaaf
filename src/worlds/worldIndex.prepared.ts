import { worlds } from './index.ts';
import { library } from './released.ts';

/*
 * Which worlds there are and in which of them each library scenario stands, so that the page can tell from a link which world to
 * load. The build runs this file (`scripts/prepared.ts`).
 */

/** A world, as far as it is known before it is loaded. */
export type IndexedWorld = {
  readonly world: string;
  readonly title: string;
  /** Ids of its library scenarios, in the library's order. */
  readonly presets: readonly string[];
};

export const worldIndex: readonly IndexedWorld[] = worlds.map(({ id, title }) => ({
  world: id,
  title,
  presets: library.flatMap(({ world, preset }) => (world === id && preset !== undefined ? [preset] : [])),
}));
