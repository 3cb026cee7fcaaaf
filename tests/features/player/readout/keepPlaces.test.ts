import { expect, test } from 'vitest';
import { keepPlaces } from '../../../../src/features/player/readout/keepPlaces.ts';

test.each([
  { before: 'abc', wanted: 'acd', placed: 'adc' },
  { before: 'adc', wanted: 'acd', placed: 'adc' },
  { before: 'abc', wanted: 'cde', placed: 'dec' },
  { before: 'cb', wanted: 'abc', placed: 'abc' },
])('after $before, the meters $wanted stand as $placed', ({ before, wanted, placed }) => {
  expect(keepPlaces([...before], [...wanted])).toEqual([...placed]);
});
