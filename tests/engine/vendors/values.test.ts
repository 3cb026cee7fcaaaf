import { describe, expect, test } from 'vitest';
import { formatVendorValue } from '#engine/vendors/formatDefault.ts';
import { getVendorRow } from '#engine/vendors/lookup.ts';
import { convertVendorValue } from '#engine/vendors/readValue.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { getFixVendorKeys } from '#runs/analysis/fixes/vendorKeys.ts';

// The expected values are those of GetValue<TimeSpan> in .NET 10's configuration.
describe('a TimeSpan', () => {
  const row = getVendorRow('event-hubs', 'sessionTimeoutMs');

  test.each([
    ['00:00:30', 30_000],
    ['00:00:01.500', 1_500],
    ['23:00:00', 82_800_000],
    ['1.02:00:00', 93_600_000],
  ])('%s is read and written as %i ms', (text, ms) => {
    expect(convertVendorValue(row, text)).toBe(ms);
    expect(writeVendorValue(row, ms)).toBe(text);
  });

  test('needs no leading zeros', () => {
    expect(convertVendorValue(row, '0:0:30')).toBe(30_000);
  });

  test.each(['00:00:90', '00:60:00', '30:00', '00:00:30.12345678'])('%s is refused, as in .NET', (text) => {
    expect(convertVendorValue(row, text)).toBeUndefined();
  });

  test.each([
    ['30', '30 days'],
    ['24:00:00', '24 days'],
    ['00:02', '2 minutes'],
  ])('%s is refused, because .NET reads it as %s', (text) => {
    expect(convertVendorValue(row, text)).toBeUndefined();
  });
});

test('a dispatch rate keeps its fraction, and is no duration', () => {
  const row = getVendorRow('cloud-tasks', 'dispatchRatePerSecond');
  expect([formatVendorValue(row, 0.25), writeVendorValue(row, 0.25)]).toEqual(['0.25', '0.25']);
});

test('a fix says that gRPC’s maximum connection age is an argument of the C core', () => {
  expect(getFixVendorKeys({ connectionMaxAgeMs: 10_000 }, 'distribution')).toEqual([
    { vendor: 'gRPC', key: 'grpc.max_connection_age_ms', caveat: expect.stringContaining('C core') },
  ]);
});
