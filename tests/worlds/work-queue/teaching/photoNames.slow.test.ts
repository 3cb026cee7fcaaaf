import { expect, it } from 'vitest';
import { getPhotoName } from '#worlds/common/model/workItem.ts';
import { workshop } from '#worlds/work-queue/teaching/workshop.ts';

it('uses the same photo names as the run', () => {
  const named = JSON.stringify(workshop).match(/[a-z]+-\d+\.jpg/g) ?? [];
  expect(named.length).toBeGreaterThan(1);
  for (const name of named) expect(name).toBe(getPhotoName(Number(/\d+/.exec(name))));
});
