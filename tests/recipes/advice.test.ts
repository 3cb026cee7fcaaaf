import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { getStackRecipe } from '../../src/recipes/index.ts';
import { TECH_STACKS } from '../../src/recipes/techStack.ts';
import { verdicts as distributionVerdicts } from '../../src/worlds/distribution/outcome.ts';
import { getExplanations } from '../../src/worlds/explanations.ts';
import { verdicts as streamsVerdicts } from '../../src/worlds/streams/outcome.ts';
import { loadCase } from '../support/fixes.ts';
import { play } from '../support/play.ts';

test.each(TECH_STACKS)('bin-packing configures the scheduler of ordinary pods, for %s', (stack) => {
  const { code, note } = getStackRecipe('bin-packing', stack).main[0]!;
  expect(parse(code).profiles).toMatchObject([
    { schedulerName: 'default-scheduler', pluginConfig: [{ args: { scoringStrategy: { type: 'MostAllocated' } } }] },
  ]);
  expect(code).toMatch(/^# First try a PriorityClass or a node pool/);
  expect(note).toMatch(/own profile.*`leaderElection: \{ resourceName: packing-scheduler \}`, and RBAC/);
});

describe('no code is shown where the nearest recipe does the opposite', () => {
  test.each([
    ['distribution', 'tolerant-checks'],
    ['streams', 'key-by-entity'],
    ['streams', 'shorter-lease'],
    ['work-queue', 'more-attempts'],
    ['replicated-queue', 'more-attempts'],
  ])('the fix %s/%s', (world, fixId) => {
    expect(getExplanations(world).fixTexts[fixId]!.recipe).toBeUndefined();
  });

  const verdicts = { ...distributionVerdicts, ...streamsVerdicts };
  test.each(['no-ready-worker', 'busy-or-dead', 'gmail-2009', 'defaults-event-hubs'])('the verdict of %s', (preset) => {
    expect(verdicts[preset]!.recipe).toBeUndefined();
  });
});

describe('a liveness probe and a busy worker', () => {
  const { say, code } = distributionVerdicts['liveness-kills-busy']!;

  test('the question says that the worker exits at once, and the verdict names the default grace period', () => {
    expect(loadCase('liveness-kills-busy').question).toContain('exit at once on SIGTERM');
    expect(code?.say).toMatch(/finishes its work.*30 s.*by default/);
  });

  test('with that grace period, there is one restart and no failed attempt', () => {
    const { measures } = play('s=liveness-kills-busy&set=gracePeriodMs:30000');
    expect(measures).toMatchObject({ restarts: 1, failures: 0 });
  });

  test('the verdict gives the tolerated stall, and the real fix', () => {
    expect(say).toContain('(threshold − 1) × interval + timeout');
    expect(say).toContain('21 s');
    expect(say).toContain('a probe that doesn’t wait behind the work');
  });

  test('the recipe tolerates a stall of 55 s, which is more than the default', () => {
    const { livenessProbe } = parse(getStackRecipe('liveness-probe', 'java').main[0]!.code);
    const { failureThreshold, periodSeconds, timeoutSeconds } = livenessProbe;
    expect((failureThreshold - 1) * periodSeconds + timeoutSeconds).toBe(55);
  });
});
