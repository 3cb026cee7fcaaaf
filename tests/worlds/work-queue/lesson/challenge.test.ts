import { expect, it } from 'vitest';
import { getPhotoName } from '../../../../src/worlds/shared/workItem.ts';
import { lesson as workQueues } from '../../../../src/worlds/work-queue/lesson/index.ts';
import { readStage } from '../../../curriculum/support/readStage.ts';

it('uses the same photo names as the run', async () => {
  const stages = await Promise.all(workQueues.stages.map(readStage));
  const named = stages.flatMap(({ everything }) => everything.match(/[a-z]+-\d+\.jpg/g) ?? []);
  expect(named.length).toBeGreaterThan(1);
  for (const name of named) expect(name).toBe(getPhotoName(Number(/\d+/.exec(name))));
});
