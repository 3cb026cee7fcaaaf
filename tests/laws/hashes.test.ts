import { expect, it } from 'vitest';
import { computeFixedRunHashes } from '../support/fixedRuns.ts';

/**
 * A shared link must not silently change its meaning. If this fails, a scenario's trace has changed since the last
 * release. List the scenario in src/engine/simulation/scenarios/engine.ts, so that its older links open with a notice, and
 * update the snapshot with `npx vitest run --project unit tests/laws/hashes.test.ts --update`.
 */
it('the trace hash of every preset is unchanged', async () => {
  const hashes = computeFixedRunHashes();
  // Guard against a degenerate hash function, which would never fail this test.
  expect(new Set(Object.values(hashes)).size).toBeGreaterThan(Object.keys(hashes).length / 2);
  await expect(`${JSON.stringify(hashes, null, 2)}\n`).toMatchFileSnapshot('hashes.json');
});
