import fc from 'fast-check';
import { describe, it } from 'vitest';
import { world as distribution } from '../../src/worlds/distribution/index.ts';
import { arbitraryDraft } from '../support/arbitraryDraft.ts';
import { arbitraryFraction, lawOptions, playLive } from '../support/generatedScenario.ts';
import { LAWS } from '../support/laws.ts';

/** Short timings, so that something happens within two simulated seconds. */
const lively = {
  arrivalRatePerSecond: 10,
  processingMs: 150,
  clientTimeoutMs: 600,
  openJobsLimit: 8,
  linkMs: 20,
  submitLinkMs: 20,
};

const scenarios = arbitraryDraft(distribution, { untilMs: 2_000, plansMost: 30, lively }).map(playLive);
const choices = fc.array(arbitraryFraction, { minLength: 1, maxLength: 4 });

describe('kernel properties in generated work distribution scenarios', () => {
  for (const [n, [title, law]] of LAWS.entries())
    it(title, () => {
      fc.assert(fc.property(scenarios, choices, law), lawOptions(25, n));
    });
});
