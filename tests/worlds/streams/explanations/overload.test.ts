import { expect, test } from 'vitest';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { isOverloaded } from '#worlds/streams/explanations/failures/capacity.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';

const DEFAULTS = getDefaultParameters(getWorld('streams')!) as Params;

// A partition has one reader, so the smaller of the two counts is the capacity. Here each reader does 10 records/s.
test.each([
  { consumers: 2, partitions: 6, arrivalRatePerSecond: 19, expected: false },
  { consumers: 2, partitions: 6, arrivalRatePerSecond: 20, expected: true },
  { consumers: 6, partitions: 2, arrivalRatePerSecond: 19, expected: false },
  { consumers: 6, partitions: 2, arrivalRatePerSecond: 20, expected: true },
])(
  '$consumers consumers of $partitions partitions are overloaded by $arrivalRatePerSecond records/s: $expected',
  ({ expected, ...settings }) => {
    expect(isOverloaded({ ...DEFAULTS, ...settings, processingMs: 100, linkMs: 0 })).toBe(expected);
  },
);
