import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';

/** Evaluated at build time, so that the front page can name a dare without loading its world. */
export const dareList = WORLD_IDS.flatMap((world) =>
  getPlaygrounds(world).flatMap(({ preset, dares }) =>
    dares.map(({ id, say }) => ({ preset, id, name: `${PLAYGROUNDS[world].name}: ${say}` })),
  ),
);
