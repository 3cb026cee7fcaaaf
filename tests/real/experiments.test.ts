import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SUITES } from './experiments/index.ts';
import { diff, type Experiment, expectOnlyKnownDifference, getTitle, type Result } from './support/experiment.ts';
import { readObservations, saveObservation } from './support/observations.ts';
import { Scope, withScope } from './support/scope.ts';

const totals = { agree: 0, differ: 0, flipped: 0 };

afterAll(() => console.log(`${totals.agree} agree, ${totals.differ} differ, ${totals.flipped} flipped.`));

describe.each(Object.entries(SUITES))('%s', (suite, experiments) => {
  const simulations = new Map<Experiment, Result>();
  let suiteScope: Scope;

  beforeAll(() => {
    suiteScope = new Scope();
    return () => suiteScope.close();
  });

  // A simulation blocks the event loop, which would delay the real clients and proxies.
  beforeAll(async () => {
    for (const experiment of experiments) simulations.set(experiment, await experiment.simulate());
  });

  for (const experiment of experiments) {
    it.concurrent(getTitle(experiment), async ({ annotate }) => {
      const { name, tolerance, difference } = experiment;
      const simulated = simulations.get(experiment)!;
      const observe = async (scope: Scope) => ({ versions: scope.versions, result: await experiment.observe(scope) });
      const real = await withScope(observe, suiteScope);
      await annotate(`real ${JSON.stringify(real.result)}, simulated ${JSON.stringify(simulated)}`);
      if (process.env.TEST_RECORD === '1') saveObservation(suite, name, real);

      const differs = Object.keys(diff(simulated, real.result, tolerance)).length > 0;
      totals[differs ? 'differ' : 'agree']++;
      if (differs !== Boolean(difference)) totals.flipped++;
      expectOnlyKnownDifference(experiment, simulated, real.result);

      const stored = readObservations(suite)[name];
      expect(stored, 'No result is stored: run this with TEST_RECORD=1').toBeDefined();
      const message = `Where ${JSON.stringify(real)} differs from the stored ${JSON.stringify(stored)}`;
      expect(diff(real.result, stored!.result, tolerance), message).toStrictEqual({});
    });
  }
});
