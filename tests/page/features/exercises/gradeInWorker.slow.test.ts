import { expect, it } from 'vitest';
import { gradeInWorker } from '#page/features/exercises/gradeInWorker.ts';
import { onResult } from '#worlds/work-queue/teaching/exercises/onResult/index.ts';

it('does not notify a cancelled listener, not even of completion', async () => {
  const request = { exercise: onResult.id, version: onResult.solution.id };
  const results: unknown[] = [];
  gradeInWorker(request, (event) => results.push(event))();
  await new Promise<void>((resolve) => gradeInWorker(request, ({ kind }) => kind === 'finished' && resolve()));
  expect(results).toEqual([]);
});
