import { expect, test } from 'vitest';
import { lessons } from '../../src/worlds/lessons.ts';
import { getWorldIdOfPreset } from '../../src/worlds/worldIndex.ts';

test('each stage opens an existing preset, and the first is in the lesson’s own world', () => {
  for (const { world, stages } of lessons) {
    for (const { opens } of stages) expect(getWorldIdOfPreset(opens), opens).toBeDefined();
    expect(getWorldIdOfPreset(stages[0]!.opens)).toBe(world);
  }
});
