import { expect, it } from 'vitest';
import { tryBeside } from '../../../src/features/exercises/tries.ts';
import { onResult } from '../../../src/worlds/work-queue/exercises/onResult/index.ts';

it('tells those who have left nothing, not even that it is over', async () => {
  const wish = { exercise: onResult.id, version: onResult.solution.id };
  const heard: unknown[] = [];
  tryBeside(wish, (tried) => heard.push(tried))();
  await new Promise<void>((resolve) => tryBeside(wish, (tried) => tried === undefined && resolve()));
  expect(heard).toEqual([]);
});
