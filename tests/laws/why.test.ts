import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../src/worlds/released.ts';
import { lawOptions } from '../support/generatedScenario.ts';
import { arbitraryUserStory } from '../support/userStories.ts';
import { findWhyProblems } from '../support/whyLaw.ts';

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('answers to “Why?” in %s', (id, world) => {
  it('are true and complete under random user actions, and their suggested fixes work', () => {
    const stories = arbitraryUserStory(catalogue.presets.filter((preset) => preset.world === id));
    const property = fc.property(stories, (story) => {
      expect(findWhyProblems(story, world)).toEqual([]);
    });
    fc.assert(property, { ...lawOptions(12, 400), endOnFailure: true });
  });
});
