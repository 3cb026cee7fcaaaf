import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue, library } from '#worlds/registry/library.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';

/** Each system's setups, with an empty story. Evaluated at build time, so that listing them loads no world. */
export const incidentStarts = WORLD_IDS.map((world) => ({
  name: PLAYGROUNDS[world].name,
  setups: PLAYGROUNDS[world].setups.map(({ preset, name }) => ({
    name,
    summary: getPlaygrounds(world).find((setup) => setup.preset === preset)!.summary,
    href: writeLink({ ...library.find((scenario) => scenario.preset === preset)!, story: EMPTY_STORY }, {}, catalogue),
  })),
}));
