import { expect, test } from 'vitest';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { RELEASED_CARD_STEPS } from '#page/state/migrations/releasedCards.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';

test.each(Object.entries(RELEASED_CARD_STEPS))('every released card of %s leads to a step', async (id, stages) => {
  const { world } = lessons.find((lesson) => lesson.id === id)!;
  const path = getLessonPath((await getLoaders(world).workshop()).workshop);
  const steps = Object.values(stages).flat();
  expect(steps.length).toBeGreaterThan(0);
  expect(steps.filter((step) => findStep(path, step) === undefined)).toEqual([]);
});
