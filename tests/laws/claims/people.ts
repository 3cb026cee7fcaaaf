import type fc from 'fast-check';
import type { Scenario, World } from '../../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../../src/worlds/released.ts';
import { played, storiesOf } from '../../support/peopleAct.ts';

/** A run goes on for at most this long, in the wall time in which it is watched. */
const WATCHED_MS = 40_000;

/** Library runs of a world in which people did whatever came to their minds: off the prepared path. */
export function runsOfPeople(world: World): fc.Arbitrary<Scenario> {
  const presets = catalogue.presets
    .filter((one) => one.world === world.id && one.compare === undefined)
    .map((one) => {
      const untilMs = Math.round(Math.min(one.untilMs, (one.opensAtMs ?? 0) + WATCHED_MS * one.speed));
      return { ...one, untilMs, script: one.script.filter(({ atMs }) => atMs <= untilMs) };
    });
  return storiesOf(presets).map((story) => played(story, world));
}
