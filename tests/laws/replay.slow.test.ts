import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { catalogue } from '#worlds/registry/library.ts';
import { arbitraryDraft } from '../support/arbitraryDraft.ts';
import { arbitraryFraction, lawOptions, playLive } from '../support/generatedScenario.ts';
import { sameAsLive, sameFromSnapshots } from '../support/laws.ts';

/*
 * `gossip.slow.test.ts` checks all properties of the kernel. These two also depend on a world's code: they fail if it mutates its
 * state, or keeps any outside the simulation.
 */

/** Short timings, so that something happens within two simulated seconds. Each world takes those that it has. */
const LIVELY = {
  failureProbability: 0.3,
  arrivalRatePerSecond: 10,
  processingMs: 150,
  visibilityTimeoutMs: 400,
  longPollMs: 200,
  maxReceiveCount: 3,
  submitTimeoutMs: 300,
  clientTimeoutMs: 600,
  openJobsLimit: 8,
  linkMs: 20,
  storeLinkMs: 20,
  submitLinkMs: 20,
  linkJitterMs: 20,
  diskSyncMs: 5,
  producers: 2,
};

const choices = fc.array(arbitraryFraction, { minLength: 1, maxLength: 4 });

describe.each(catalogue.worlds)('a generated scenario of $id has the same trace', (world) => {
  const lively = Object.fromEntries(
    Object.entries(LIVELY).filter(([name]) => world.parameters.some((parameter) => parameter.name === name)),
  );
  const scenarios = arbitraryDraft(world, { untilMs: 2_000, plansMost: 30, lively }).map(playLive);

  it('when its script is given as live actions', async () => {
    await fc.assert(fc.property(scenarios, choices, sameAsLive), lawOptions(15));
  });

  it('when it is restored from any snapshot', async () => {
    await fc.assert(fc.property(scenarios, choices, sameFromSnapshots), lawOptions(15, 1));
  });
});
