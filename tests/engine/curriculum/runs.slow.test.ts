import { describe, expect, it } from 'vitest';
import { createTestScenario } from '#engine/curriculum/challenge.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { lessonData } from './support/lessonData.ts';
import { getPreset, getPresetWorld } from './support/library.ts';

describe.each(lessonData)('the challenge of $lesson.title', ({ challenge }) => {
  it('uses parameters that exist in each goal, with valid initial values', () => {
    for (const goal of challenge.goals) {
      const names = getPresetWorld(goal.preset).parameters.map((parameter) => parameter.name);
      for (const choice of challenge.choices) expect(names, goal.title).toContain(choice);
      const scenario = createTestScenario(challenge, goal, getPreset(goal.preset), challenge.start ?? {}, 1);
      expect(checkScenario(scenario, catalogue)).toMatchObject({ ok: true });
    }
  });
});
