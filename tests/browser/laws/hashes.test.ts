import { expect, it } from 'vitest';
import hashes from '../../laws/hashes.json';
import { computeFixedRunHashes } from '../../support/fixedRuns.ts';

it('every preset has the same hash in Chromium as in Node', () => {
  expect(computeFixedRunHashes()).toEqual(hashes);
});
