import type * as fc from 'fast-check';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../../support/userInteractions.ts';
import { getLibrarySides } from './verdicts/eitherSide.ts';

/** Runs are cut to this much playback (wall-clock) time. */
const MAX_PLAYBACK_MS = 40_000;

/** A world's library scenarios, or either side of one, with random user actions added. */
export function arbitraryUserRun(world: World): fc.Arbitrary<Scenario> {
  const presets = getLibrarySides(world).map((preset) => {
    const untilMs = Math.round(Math.min(preset.untilMs, (preset.opensAtMs ?? 0) + MAX_PLAYBACK_MS * preset.speed));
    return { ...preset, untilMs, script: preset.script.filter(({ atMs }) => atMs <= untilMs) };
  });
  return arbitraryUserInteraction(presets).map((interaction) => playUserInteraction(interaction, world));
}
