import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { formatPartitions } from '#worlds/streams/explanations/wording.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { getCustomers, getPartition } from '#worlds/streams/model/protocol/partitioner.ts';
import { catalogue } from '#worlds/streams/play.ts';
import { world } from '#worlds/streams/world.ts';
import { range, StreamsRun } from '../../../support/streams.ts';

const MINUTE_MS = 60_000;

/** A case with other settings, which must be within their ranges. */
function readCase(name: string, parameters: Partial<Params>, untilMs?: number): Scenario {
  const file = JSON.parse(readFileSync(new URL(`../../../cases/reports/${name}.json`, import.meta.url), 'utf8'));
  const changed = { ...file, untilMs: untilMs ?? file.untilMs, parameters: { ...file.parameters, ...parameters } };
  const read = readScenarioText(JSON.stringify(changed), catalogue);
  if (!read.ok) throw new Error(read.problem.sentence);
  return read.value;
}

const play = ({ parameters, untilMs }: Scenario) => new StreamsRun(parameters).runUntil(untilMs);

it('with 1 ms links, six consumers keep up with 100 records a second', () => {
  const run = play(readCase('x-healthy-100-per-second', { linkMs: 1 }));
  expect(run.metric('completions')).toBeGreaterThanOrEqual(5_900);
  expect(run.broken).not.toContain('noLongWait');
});

describe('three records of 12 minutes each', () => {
  const withLimit = (minutes: number, maxWaitMinutes = 40, untilMinutes = 120) =>
    readCase(
      'long-handler',
      { processingMs: 12 * MINUTE_MS, maxPollIntervalMs: minutes * MINUTE_MS, maxWaitMs: maxWaitMinutes * MINUTE_MS },
      untilMinutes * MINUTE_MS,
    );

  it('never get past the first with a max poll interval of 5 minutes', () => {
    const run = play(withLimit(5));
    expect([run.metric('completions'), run.metric('duplicates'), run.committed()]).toEqual([1, 8, 0]);
  });

  it('break no promise with a limit of 20 minutes, if a wait of 40 minutes is allowed', () => {
    const run = play(withLimit(20));
    expect([run.metric('completions'), run.committed(), run.broken]).toEqual([3, 3, []]);
  });

  it('break the promise about waiting at its own limit, which its texts name', () => {
    const scenario = withLimit(20, 30, 31);
    expect(recordRun(scenario, world).broken).toMatchObject([
      {
        title: 'No record waits more than 30 min',
        because: 'Record 3 was not processed 30 min after it reached the log.',
      },
    ]);
    expect(describeCheckers(world, scenario.parameters).at(-1)!.sentence).toMatch(/^Within 30 min of/);
  });

  it('are told in minutes', () => {
    expect(narrate(withLimit(5, 40, 13), world).captions.map(({ text }) => text)).toContain(
      'A batch of 1 record takes 12 min, but the max poll interval is 5 min.',
    );
  });
});

it('accepts Kafka’s defaults and the widest values', () => {
  const defaults = { retentionMs: 7 * 24 * 60 * MINUTE_MS, autoCommitMs: 5_000 };
  const widest = { partitions: 32, consumers: 12, maxPollRecords: 10_000, maxPollIntervalMs: 24 * 60 * MINUTE_MS };
  const run = play(readCase('x-healthy-100-per-second', { ...defaults, ...widest, key: 'customer', linkMs: 1 }, 2_000));
  expect(run.group.members.map(({ address }) => address)).toEqual(range(1, 12).map((n) => `consumer-${n}`));
  expect(new Set(run.facts('workFinished').map(({ partition }) => partition)).size).toBe(32);
});

it('a topic with more than six partitions has one customer for each', () => {
  for (const count of range(7, 32)) {
    const partitions = getCustomers(count).map((customer) => getPartition(customer, count));
    expect(partitions.sort((a, b) => a - b)).toEqual(range(0, count - 1));
    expect(getCustomers(count)[0]).toBe('Ada');
  }
});

it('words many partitions', () => {
  expect(formatPartitions([10, 9])).toBe('partitions 9 and 10');
  expect(formatPartitions([...range(0, 31), 'retry'])).toBe('32 partitions and the retry topic');
});
