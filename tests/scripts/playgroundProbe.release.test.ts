import { expect, it } from 'vitest';
import { createPlaygroundCase } from '../../scripts/diagnosis/playgroundCases.ts';
import { probePlayground } from '../../scripts/diagnosis/playgroundProbe.ts';

it.each([false, true].flatMap((isLong) => [0, 1, 2, 3, 4, 5].map((index) => [index, isLong] as const)))(
  'playground %i (long: %s) has an answer',
  async (index, isLong) => {
    expect(probePlayground(await createPlaygroundCase(2, index, isLong)).laws).toEqual({ 'i steps': '' });
  },
);
