import { expect, test } from 'vitest';
import { examine } from '#runs/stories/draftStory.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import { requestLink } from './support.ts';

const draft = (keys: string) => draftWithTable(requestLink(`#/story?s=sandbox-${keys}&e=7`));

test('a normal failover is good news, with a gap that ends and no faster timer', () => {
  const { kind, chart, secondAct, rows } = draft('raft&r=7&do=crash:leader@950');
  expect([kind, secondAct, rows.filter((row) => row.kind === 'fix')]).toEqual(['failover', undefined, []]);
  expect(chart!.lines).toMatchObject([{ gaps: [{ fromMicros: expect.closeTo(950_000, -4) }] }]);
  expect(chart!.lines[0]!.gaps![0]!.toMicros).toBeLessThan(1_300_000);
});

test('with backoff, a 20 s outage leaves 1 dead letter, which the second act plays to its end', () => {
  const { failure, rows, secondAct } = draft('retries&r=3&do=outage@9000.001');
  expect(failure?.id).toBe('retry-storm');
  expect(rows.slice(0, 3)).toMatchObject([{ amount: 21 }, { amount: 0 }, { kind: 'fix', fixId: 'backoff' }]);
  expect(secondAct!.scenario.script.at(-1)).toMatchObject({ do: 'recover' });
  expect(secondAct!.steps.at(-1)!.figure).toBe('1');
});

test('the chart of a run with a fix has the run without it, and the fix’s cost', () => {
  const { chart, secondAct } = draft(
    'overload&r=7&do=set:arrivalRatePerSecond=8@8000,set:openJobsLimit=8@14000&t=30000',
  );
  expect(chart!.lines.map(({ kind }) => kind)).toEqual(['actual', 'withoutFix', 'cost']);
  expect(chart!.marks).toMatchObject([
    { kind: 'fault', atMicros: 8e6 },
    { kind: 'fix', atMicros: 14e6 },
  ]);
  expect(secondAct).toBeUndefined();
});

test.each([
  [
    'a lost quorum is not blamed on clients that don’t retry',
    'exactly-once&r=29&do=crash:server-1@1300,crash:server-2@1600&t=4000',
    { failure: { id: 'no-quorum' } },
  ],
  [
    'fencing that works is the news, and not the failover',
    'leader&r=105&do=set:storageChecksTokens=true@8000.001,pause:leader;forMs=8000@11000.002&t=36000',
    { kind: 'prevention' },
  ],
  [
    'health checks that work are good news about the lost jobs',
    'uneven&r=4&do=set:healthCheckMs=1000@7000,crash:worker-2@12000&t=32000',
    { kind: 'mitigation', outcomeId: 'lost' },
  ],
])('%s', (_, keys, expected) => expect(draft(keys)).toMatchObject(expected));

test('a run without a harm keeps its picture instead of a chart', () => {
  expect(draft('retries&r=7&do=crash:worker-2@7000&t=12000')).toMatchObject({
    kind: 'survival',
    why: expect.any(String),
    chart: undefined,
  });
});

test('a story in which nothing broke offers the setup’s first fault, after its end', () => {
  const { kind, why, firstFault } = draft('retries&r=7&t=30000');
  expect([kind, why]).toEqual(['calm', expect.any(String)]);
  expect(firstFault!.entries).toEqual([{ do: 'outage', atMs: expect.toSatisfy((ms) => ms > 30_000) }]);
  expect(draft('retries&r=3&do=outage@9000.001').firstFault).toBeUndefined();
});

test('a safeguard has protected the system only if a replay without it has a harm', () => {
  const findProtection = (keys: string) => {
    const { findings } = examine(requestLink(`#/story?s=sandbox-retries&r=7&${keys}&e=7`));
    return findings.kind === 'survival' && findings.protection;
  };
  expect(findProtection('do=set:failureProbability=0.2@7000&t=30000')).toMatchObject({
    safeguard: { row: { id: 'retry' } },
    harm: { outcome: { id: 'lost' } },
  });
  expect(findProtection('t=30000')).toBeUndefined();
});

test('the web app’s chart shows the outage as soon as the site is down, although users still retry', () => {
  const { chart } = draft('web-app&r=21&do=slow:payments;100@9000&t=45000');
  const [actual, fixed] = chart!.lines.map(({ values }) => values[chart!.times.findIndex((micros) => micros >= 22e6)]);
  expect([actual, fixed]).toEqual([100, 0]);
});

test.each([
  ['retries&r=3&do=outage@9000.001', ['floor']],
  ['retries&r=7&do=crash:worker-2@7000&t=12000', ['photo-store', 'floor', 'dead-letter-queue']],
  ['stream&r=7&do=crash:consumer-2@10000&t=25000', ['producer']],
])('the picture of %s leaves out the parts that its findings don’t involve', (keys, names) => {
  expect(draft(keys).hiddenParts).toEqual(names);
});
