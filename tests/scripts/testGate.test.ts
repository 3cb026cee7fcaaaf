import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { GATE_FILTERS, isInGate } from '../../scripts/testing/testGate.mjs';

const slowFiles = readdirSync('tests', { recursive: true, encoding: 'utf8' })
  .map((path) => `tests/${path.replaceAll('\\', '/')}`)
  .filter((path) => /\.slow\.test\.|^tests\/(browser|dotnet)\/.*(?<!\.release)\.test\./.test(path));

test('every entry matches a file', () => {
  expect(GATE_FILTERS.filter((filter) => !slowFiles.some((path) => path.includes(filter)))).toEqual([]);
});

test('includes every slow file that reads what a release has pinned', () => {
  const readers = slowFiles.filter((path) =>
    /readPins|hashes\.json|scenarios\/links|\/released[/A-Z]/.test(readFileSync(path, 'utf8')),
  );
  expect(readers).not.toEqual([]);
  expect(readers.filter((path) => !isInGate(path))).toEqual([]);
});

test.each([
  { path: 'tests/page/state/releasedDrafts.slow.test.ts', isIncluded: true },
  { path: 'tests/page/state/drafts.slow.test.ts', isIncluded: false },
  { path: 'tests/browser/journeys/searchHistory.test.ts', isIncluded: false },
])('a new file $path is included: $isIncluded', ({ path, isIncluded }) => {
  expect(isInGate(path)).toBe(isIncluded);
});

test('GitHub publishes only after all other jobs have passed', () => {
  const { publish, ...others } = parse(readFileSync('.github/workflows/pages.yml', 'utf8')).jobs;
  expect(publish.needs.toSorted()).toEqual(Object.keys(others).toSorted());
});
