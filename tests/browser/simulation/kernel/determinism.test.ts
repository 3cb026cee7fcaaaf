import { expect, inject, test } from 'vitest';
import { computeCrossEngineHashes } from '../../../support/crossEngineRuns.ts';

test('a run has the same digest in Node and in Chromium', () => {
  const browserHashes = computeCrossEngineHashes();
  expect(browserHashes).toEqual(inject('nodeHashes'));
  // Guards against empty or identical runs, which would match trivially.
  expect(new Set(Object.values(browserHashes)).size).toBe(Object.keys(browserHashes).length);
});
