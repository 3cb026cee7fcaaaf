import { expect, inject, test } from 'vitest';
import { computeHindsightRows } from '../../support/hindsightRows.ts';

test('“What would have saved it?” gives the same rows in Node and in Chromium', () => {
  const browserRows = computeHindsightRows();
  expect(browserRows).toEqual(inject('nodeRows'));
  for (const rows of Object.values(browserRows)) expect(rows).not.toBe('[]');
});
