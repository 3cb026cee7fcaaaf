// Checks the simulation against what real programs did. `npm run test:real` repeats those experiments.
import { describe, expect, it } from 'vitest';
import { KNOWN_DIFFERENCES } from '#page/app/pages/knownDifferences.ts';
import { SUITES } from '../real/experiments/index.ts';
import { expectOnlyKnownDifference, getTitle } from '../real/support/experiment.ts';
import { readObservations } from '../real/support/observations.ts';

describe.each(Object.entries(SUITES))('%s', (suite, experiments) => {
  const observations = readObservations(suite);

  it('has one stored result for each experiment, with a version', () => {
    expect(Object.keys(observations).sort()).toEqual(experiments.map(({ name }) => name).sort());
    for (const { versions } of Object.values(observations))
      expect(Object.values(versions)[0]).toMatch(/^\d+\.\d+\.\d+$/);
  });

  for (const experiment of experiments) {
    it(getTitle(experiment), async () => {
      expectOnlyKnownDifference(experiment, await experiment.simulate(), observations[experiment.name]!.result);
    });
  }
});

describe('the page "What this does not model"', () => {
  it.each(Object.entries(KNOWN_DIFFERENCES))(
    'has an experiment for %s, and names its version',
    (reason, { measured }) => {
      const versions = Object.entries(SUITES).flatMap(([suite, experiments]) =>
        experiments
          .filter(({ difference }) => difference?.reason === reason)
          .flatMap(({ name }) => Object.values(readObservations(suite)[name]!.versions)),
      );
      expect(versions).not.toEqual([]);
      for (const version of versions) expect(measured).toContain(version);
    },
  );
});

describe('the comparison', () => {
  const known = { difference: { reason: 'autoAck', simulated: { lost: 1 } } } as const;

  it.each([
    ['a count past the tolerance', { tolerance: 4 }, { lost: 1 }, { lost: 6 }],
    ['another order', { tolerance: 4 }, { order: '1 2' }, { order: '2 1' }],
    ['a field that the simulation lacks', {}, {}, { lost: 0 }],
    ['an obsolete difference', known, { lost: 1 }, { lost: 1 }],
    ['a difference that has changed', known, { lost: 2 }, { lost: 98 }],
    ['a new difference beside a known one', known, { lost: 1, dead: 1 }, { lost: 98, dead: 0 }],
  ])('rejects %s', (_, experiment, simulated, real) => {
    expect(() => expectOnlyKnownDifference(experiment, simulated, real)).toThrow('differs from the real');
  });
});
