import { expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { VENDOR_ROWS } from '#engine/vendors/table.ts';
import { getFixVendorKeys } from '#runs/analysis/fixes/vendorKeys.ts';

const getLimits = (world: string, changes: Parameters) =>
  Object.fromEntries(getFixVendorKeys(changes, world, { ownership: 'group' }).map(({ key, limit }) => [key, limit]));

test.each([
  [4_000, undefined, 'at least 5 s', 'at least 10 s'],
  [10_000, undefined, undefined, undefined],
  [300_000, undefined, undefined, undefined],
  [600_000, undefined, 'at most 5 min', undefined],
  [900_000, undefined, 'at most 5 min', 'at most 10 min'],
  [43_200_001, 'at most 12 h', 'at most 5 min', 'at most 10 min'],
])('a visibility timeout of %i ms names the limits that it exceeds', (visibilityTimeoutMs, sqs, serviceBus, pubSub) => {
  expect(getLimits('work-queue', { visibilityTimeoutMs })).toStrictEqual({
    VisibilityTimeout: sqs,
    LockDuration: serviceBus,
    ackDeadlineSeconds: pubSub,
  });
});

test.each([
  ['work-queue', { jobTimeoutMs: 1_800_000 }, { Timeout: 'at most 15 min' }],
  ['work-queue', { jobTimeoutMs: 0 }, { Timeout: 'at most 15 min' }],
  ['work-queue', { maxReceiveCount: 0 }, { maxReceiveCount: undefined, MaxDeliveryCount: undefined }],
  ['replicated-queue', { electionTimeoutMinMs: 60_000 }, { '--election-timeout': 'at most 50 s' }],
  ['streams', { sessionTimeoutMs: 3_600_000 }, { 'session.timeout.ms': 'at most 30 min' }],
  ['streams', { sessionTimeoutMs: 5_000 }, { 'session.timeout.ms': 'at least 6 s' }],
  ['distribution', { dispatchPolicy: 'twoChoices' }, { LoadBalancingPolicy: undefined }],
  ['streams', { partitions: 12 }, {}],
])('in %s, %o has the keys and limits %o', (world, changes, limits) => {
  expect(getLimits(world, changes)).toStrictEqual(limits);
});

test('each vendor accepts its own default', () => {
  const isRefused = ({ range: { min = 0, max = Infinity } = {}, default: value }: VendorRow) =>
    Number(value) < min || Number(value) > max;
  expect(VENDOR_ROWS.filter(isRefused)).toEqual([]);
});
