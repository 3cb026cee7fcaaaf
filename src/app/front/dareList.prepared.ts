import { WORLD_IDS } from '../../worlds/registry/ids.ts';
import { getPlaygrounds } from '../../worlds/registry/setups.ts';

/** Evaluated at build time, so that the front page can name a dare without loading its world. */
export const dareList = WORLD_IDS.flatMap(getPlaygrounds).flatMap(({ preset, dares }) =>
  dares.map(({ id, say }) => ({ preset, id, name: say })),
);
