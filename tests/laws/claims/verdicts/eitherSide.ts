import type * as fc from 'fast-check';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../../../support/userInteractions.ts';

/** All library scenarios of a world, including both sides of each comparison. */
export const getLibrarySides = ({ id }: World): readonly Scenario[] =>
  catalogue.presets
    .filter(({ world }) => world === id)
    .flatMap((preset) =>
      preset.compare === undefined ? [preset] : SIDES.map((side) => getSideScenario(preset, side)),
    );

/** Any of those scenarios, with random user actions added. */
export const arbitraryUserRunOfAnySide = (world: World): fc.Arbitrary<Scenario> =>
  arbitraryUserInteraction(getLibrarySides(world)).map((interaction) => playUserInteraction(interaction, world));
