import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { getLevelScenario } from '#runs/grader/programs/levels.ts';
import { listPlayableLevels } from '#worlds/common/programs/program.ts';
import { programs } from '#worlds/registry/programs.ts';
import pins from '../released/level-scenarios.json' with { type: 'json' };

/* A link rebuilds its run from its level and seed. So a level may gain seeds, but a released one never changes. */

test.each(pins)('$program/$level keeps its scenarios for seeds 1 to $seedCount', (pin) => {
  const program = programs.find(({ id }) => id === pin.program)!;
  const level = listPlayableLevels(program).find(({ id }) => id === pin.level)!;
  const hash = createHash('sha256');
  for (let seed = 1; seed <= pin.seedCount; seed++) {
    const { untilMs, script } = getLevelScenario(program, level, seed);
    // The world's defaults are left out, so that it can gain parameters.
    const parameters = Object.entries({ ...level.parameters, ...level.getParameters?.(seed) }).toSorted();
    hash.update(JSON.stringify({ untilMs, parameters, script }));
  }
  expect(hash.digest('hex').slice(0, 16)).toBe(pin.hash);
  expect(level.seedCount).toBeGreaterThanOrEqual(pin.seedCount);
});
