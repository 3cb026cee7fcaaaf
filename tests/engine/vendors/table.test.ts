import { describe, expect, test } from 'vitest';
import { streamSettings } from '#engine/curriculum/reference/streamServices.ts';
import { checkParameter } from '#engine/simulation/scenarios/parameters.ts';
import { getVendorRow } from '#engine/vendors/lookup.ts';
import { convertVendorValue } from '#engine/vendors/readValue.ts';
import { STACKS, type StackId } from '#engine/vendors/stacks.ts';
import { VENDOR_ROWS } from '#engine/vendors/table.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { catalogue } from '#worlds/registry/library.ts';

const findSetting = (world: string, setting: string) =>
  catalogue.worlds.find(({ id }) => id === world)?.parameters.find(({ name }) => name === setting);

describe('the table of vendor keys', () => {
  test('maps each row to a setting of its stacks’ worlds, and each word to a value of that setting', () => {
    for (const row of VENDOR_ROWS) {
      for (const world of row.stacks.flatMap((stack) => STACKS[stack].worlds)) {
        const parameter = findSetting(world, row.setting);
        expect(typeof parameter?.default, `${world}: ${row.setting}`).toBe(typeof row.default);
        for (const value of Object.values(row.values ?? {}))
          expect(checkParameter(parameter!, value)).toEqual({ ok: true, value });
      }
    }
  });

  test('reads a key as a whole number only if its setting is one', () => {
    for (const row of VENDOR_ROWS.filter(({ unit }) => unit === 'count'))
      for (const world of row.stacks.flatMap((stack) => STACKS[stack].worlds))
        expect(findSetting(world, row.setting), row.setting).toMatchObject({ unit: 'count' });
  });

  test('reads each numeric default back as it writes it', () => {
    for (const row of VENDOR_ROWS.filter((row) => typeof row.default === 'number' && row.default !== 0))
      expect(convertVendorValue(row, writeVendorValue(row, row.default)!), row.setting).toBe(row.default);
  });

  test('gives a stack one default for each setting', () => {
    for (const row of VENDOR_ROWS)
      for (const stack of row.stacks) expect(row.default, row.keys[0]).toBe(getVendorRow(stack, row.setting).default);
  });

  test.for<{ preset: string; stack: StackId; settings: readonly string[] }>([
    // The other rows of this stack are Lambda's.
    { preset: 'defaults-sqs', stack: 'sqs-lambda', settings: ['visibilityTimeoutMs', 'maxReceiveCount'] },
    { preset: 'defaults-service-bus', stack: 'service-bus', settings: ['visibilityTimeoutMs', 'maxReceiveCount'] },
    { preset: 'defaults-pub-sub', stack: 'pub-sub', settings: ['visibilityTimeoutMs'] },
    { preset: 'deploy-mid-job', stack: 'kubernetes', settings: ['gracePeriodMs'] },
    {
      preset: 'defaults-kubernetes',
      stack: 'client-go',
      settings: ['leaseDurationMs', 'renewDeadlineMs', 'retryPeriodMs', 'releasesOnStop'],
    },
  ])('$preset runs with the defaults of $stack', ({ preset, stack, settings }) => {
    const { parameters } = catalogue.presets.find((one) => one.preset === preset)!;
    for (const setting of settings) expect(parameters[setting], setting).toBe(getVendorRow(stack, setting).default);
  });

  test('supplies Kafka’s keys and defaults to the page “In the cloud”', () => {
    const firstSentences = streamSettings.map(({ theirs }) => theirs['Apache Kafka']?.replace(/\. .*/, '.'));
    expect(firstSentences).toEqual(
      expect.arrayContaining([
        'enable.auto.commit is true.',
        'max.poll.records is 500.',
        'max.poll.interval.ms is 5 min.',
        'partition.assignment.strategy is RangeAssignor.',
        'group.instance.id is not set.',
        'retention.ms is 7 days.',
      ]),
    );
  });
});
