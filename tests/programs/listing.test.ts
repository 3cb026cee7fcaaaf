import { expect, test } from 'vitest';
import { appendFile, formatFileAndLine, locateLine, withFileNames } from '#runs/grader/programs/listing.ts';

const listing = appendFile(appendFile('a\nb', 'my parts/B.cs', 'c\nd'), 'C.cs', 'e');

test.each([
  { listingLine: 2, place: { line: 2 } },
  { listingLine: 4, place: { file: 'my parts/B.cs', line: 1 } },
  { listingLine: 5, place: { file: 'my parts/B.cs', line: 2 } },
  { listingLine: 7, place: { file: 'C.cs', line: 1 } },
])('line $listingLine of a listing is $place', ({ listingLine, place }) => {
  expect(locateLine(listing, listingLine)).toEqual(place);
});

test('a text names only further files', () => {
  expect(withFileNames('line 2, from 7', listing)).toBe('line 2, from 1 of C.cs');
  expect(formatFileAndLine('A.cs', listing, 7)).toBe('C.cs, line 1');
  expect(formatFileAndLine('A.cs', listing)).toBe('A.cs');
});
