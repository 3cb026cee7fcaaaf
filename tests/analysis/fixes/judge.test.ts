import { expect, test } from 'vitest';
import { type Change, doesLessWork, Judge } from '../../../src/analysis/fixes/judge.ts';
import { getHarms } from '../../../src/analysis/fixes/summary.ts';
import { checkScenario } from '../../../src/simulation/scenarios/schema.ts';
import type { Parameters } from '../../../src/simulation/scenarios/types.ts';
import { getWorld } from '../../../src/worlds/index.ts';
import { catalogue } from '../../../src/worlds/released.ts';

const world = getWorld('work-queue')!;

/** Judges changes to a run of 20 jobs in which only job 3 fails, on every attempt. */
function createJudge(retryStrategy: string): Judge {
  const parameters = { failureProbability: 0, poisonItems: [3], retryStrategy };
  const checked = checkScenario({ format: 1, preset: 'naive', script: [], parameters }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const harm = getHarms(world, checked.value).find(({ id }) => id === 'wastedWorkMs')!;
  return new Judge(checked.value, world, { harm });
}

const set =
  (changes: Parameters): Change =>
  (scenario) => ({ ...scenario, parameters: { ...scenario.parameters, ...changes } });

test.each<{ retryStrategy: string; changes: Parameters; lost: number[] }>([
  { retryStrategy: 'immediate', changes: { maxAttempts: 2 }, lost: [0, 1] },
  { retryStrategy: 'none', changes: { poisonItems: [3, 5] }, lost: [1, 2] },
])('a fix is rejected if the lost jobs rise: $lost', ({ retryStrategy, changes, lost }) => {
  const judge = createJudge(retryStrategy);
  const change = set(changes);
  const { run } = judge.compare(change)!;
  expect([judge.base, run].map(({ amounts }) => amounts.get('lost'))).toEqual(lost);
  // The loss must be the only reason to reject it.
  expect([doesLessWork(judge.base, run), run.misses]).toEqual([false, 0]);
  expect(judge.tryFix(change)).toBeUndefined();
});

test('a fix that loses as many jobs as before is accepted', () => {
  const trial = createJudge('none').tryFix(set({ workers: 5 }));
  expect(trial?.run.amounts.get('lost')).toBe(1);
});
