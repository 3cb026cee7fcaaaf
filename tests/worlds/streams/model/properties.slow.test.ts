import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Partition } from '#worlds/streams/model/protocol/records.ts';
import type { AnyEntry } from '#worlds/streams/model/types.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { range, type StreamsCommand, StreamsRun, type StreamsScript } from '../../../support/streams.ts';
import {
  arbitraryStreamsChaos,
  CHAOS_MS,
  CLEAN_STOPS,
  CONSUMERS,
  FAULTS,
  SERVERS,
} from '../../../support/streamsChaos.ts';

// For a thorough run, set TEST_RUNS and TEST_SEED.

/** Settings with which a healthy group makes progress. */
const RECOVERY: readonly StreamsCommand[] = [
  { do: 'set', parameter: 'maxPollIntervalMs', value: 30_000 },
  { do: 'set', parameter: 'sessionTimeoutMs', value: 15_000 },
  { do: 'set', parameter: 'poisonItems', value: [] },
  { do: 'set', parameter: 'offsetReset', value: 'earliest' },
];

const RESTORE_ALL_LINKS = CONSUMERS.flatMap((from) =>
  SERVERS.map((to) => ({ do: 'mend', from, to, bothWays: true }) as const),
);

const RESTART_ALL = [...SERVERS, ...CONSUMERS].map((target) => ({ do: 'restart', target }) as const);

/** Runs the faults, ends them, and waits until the group has drained. Checks the laws that hold with every setting. */
function runAndRecover({ parameters, script }: Scenario): StreamsRun {
  const run = new StreamsRun(parameters, script as StreamsScript);
  for (const share of [0.3, 0.6, 1]) expectTrueMetrics(run.runUntil(share * CHAOS_MS));
  run.act(...RECOVERY, ...RESTORE_ALL_LINKS, ...RESTART_ALL).runFor(35_000);
  for (let round = 0; round < 10 && !hasDrained(run); round++) run.runFor(10_000);
  expect(hasDrained(run), 'the group is stable, and has drained').toBe(true);
  expect(findBrokenLaws(run.entries as AnyEntry[])).toEqual([]);
  expectTrueMetrics(run);
  expect(run.metric('lost')).toBe(countMissing(run));
  return run;
}

function hasDrained(run: StreamsRun): boolean {
  const { partitions, consumers } = run.view.parameters;
  const { isRebalancing, members, hasRetryTopic } = run.group;
  const owned = members.flatMap((member) => member.partitions).sort();
  const lastWorkMs = run.times('workStarted').at(-1) ?? 0;
  return (
    !isRebalancing &&
    members.length === consumers &&
    `${owned}` === `${[...range(0, partitions - 1), ...(hasRetryTopic ? ['retry'] : [])]}` &&
    run.metric('lag') === 0 &&
    run.nowMs - lastWorkMs > 5_000
  );
}

function findBrokenLaws(entries: readonly AnyEntry[]): string[] {
  const broken: string[] = [];
  const ends = new Map<Partition, number>();
  const appended = new Set<number>();
  const owners = new Map<string, string>();
  const reading = new Map<string, Partition[]>();
  let generation = 0;
  for (const { kind, data, address, causeId, atMicros } of entries) {
    const check = (law: string, holds: boolean) => holds || broken.push(`${atMicros}: ${law}`);
    if (kind === 'recordAppended') {
      check('offsets have no gaps', data.offset === (ends.get(data.partition) ?? 0));
      check('a record is appended once', !appended.has(data.itemId));
      ends.set(data.partition, data.offset + 1);
      appended.add(data.itemId);
    } else if (kind === 'rebalanceCompleted') {
      const given = data.assignment.flatMap(({ partitions }) => partitions);
      check('the generation rises by one', data.generation === ++generation);
      check('a generation gives a partition to one member', new Set(given).size === given.length);
    } else if (kind === 'partitionsAssigned') {
      for (const { partition, lease } of data.offsets) {
        const key = `${lease ?? data.generation}:${partition}`;
        check('one consumer takes a partition in a generation', (owners.get(key) ?? address) === address);
        owners.set(key, address);
      }
      reading.set(address, [...(reading.get(address) ?? []), ...data.offsets.map(({ partition }) => partition)]);
    } else if (kind === 'partitionsRevoked') {
      reading.set(
        address,
        reading.get(address)!.filter((partition) => !data.partitions.includes(partition)),
      );
    } else if (kind === 'crashed') {
      reading.delete(address);
    } else if (kind === 'workStarted') {
      check('a consumer works only on its partitions', reading.get(address)!.includes(data.partition));
    } else if (kind === 'offsetsCommitted') {
      const request = findRequest(entries, causeId);
      check(
        'an old generation moves no offset',
        request?.kind === 'commit' && (request.generation ?? 0) === generation,
      );
      check('a commit names an offset', data.offsets.length > 0);
    }
  }
  return broken;
}

/** The delivered message that an entry goes back to. */
function findRequest(entries: readonly AnyEntry[], id: number) {
  let entry = entries[id - 1];
  while (entry !== undefined && entry.kind !== 'messageDelivered') entry = entries[entry.causeId - 1];
  return entry?.data.message;
}

/** Counts again, from the trace alone. */
function expectTrueMetrics(run: StreamsRun): void {
  const results = run.all('effectApplied').map(({ data }) => data.itemId);
  const committed = new Map<Partition, number>();
  for (const { kind, data } of run.entries as AnyEntry[])
    if (kind === 'offsetsCommitted' || kind === 'offsetsReset')
      for (const { partition, offset } of data.offsets) committed.set(partition, offset);
  const records = run.all('recordAppended').length + run.facts('recordForwarded', { to: 'retryTopic' }).length;
  expect(['completions', 'duplicates', 'lag'].map((id) => run.metric(id))).toEqual([
    new Set(results).size,
    results.length - new Set(results).size,
    [...committed.values()].reduce((lag, offset) => lag - offset, records),
  ]);
  expect(run.metric('lost')).toBeLessThanOrEqual(countMissing(run));
}

/** The photos that are neither in the album nor dead letters. */
function countMissing(run: StreamsRun): number {
  const ended = [...run.facts('effectApplied'), ...run.facts('recordForwarded', { to: 'deadLetters' })];
  return run.all('recordAppended').length - new Set(ended.map(({ itemId }) => itemId)).size;
}

async function forAll(scenarios: fc.Arbitrary<Scenario>, n: number, check: (run: StreamsRun) => void) {
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      check(runAndRecover(scenario));
    }),
    lawOptions(15, n),
  );
}

it('with any settings and faults, the group recovers, and a record that stays lost has broken the promise', async () => {
  await forAll(arbitraryStreamsChaos(), 0, (run) => {
    expect(run.metric('lost') === 0 || run.broken.includes('noJobLost')).toBe(true);
  });
});

it.each([{ commit: ['withResult'] }, { idempotent: [true] }] as const)(
  'with %j, no effect is repeated',
  async (choices) => {
    await forAll(arbitraryStreamsChaos(choices), 1, (run) => expect(run.metric('duplicates')).toBe(0));
  },
);

it('commits after the work lose nothing and never go back, without skipping, retention or a reset', async () => {
  const choices = { retentionMs: [0], onFailure: ['block', 'deadLetter', 'retryTopic'] } as const;
  await forAll(
    arbitraryStreamsChaos({ ...choices, commit: ['after', 'auto', 'withResult'] }, [...FAULTS]),
    2,
    (run) => {
      expect(run.broken).not.toContain('noJobLost');
      const changes = run.all('offsetsCommitted').flatMap(({ data }) => data.offsets);
      expect(changes.filter(({ from, offset }) => offset < from)).toEqual([]);
    },
  );
});

describe('with leases', () => {
  const ownership = ['leases'] as const;

  it('the consumers recover from any faults, with even shares and without a rebalance', async () => {
    await forAll(arbitraryStreamsChaos({ ownership }), 4, (run) => {
      const shares = run.group.members.map(({ partitions }) => partitions.length);
      expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
      expect(
        (['rebalanceStarted', 'memberRemoved', 'pollIntervalExceeded'] as const).flatMap((kind) => run.all(kind)),
      ).toEqual([]);
      expect(run.metric('lost') === 0 || run.broken.includes('noJobLost')).toBe(true);
    });
  });

  it('checkpoints after the work lose nothing, and never go back', async () => {
    const choices = {
      ownership,
      retentionMs: [0],
      onFailure: ['block', 'retryTopic'],
      commit: ['after', 'auto'],
    } as const;
    await forAll(arbitraryStreamsChaos(choices, [...FAULTS]), 5, (run) => {
      expect(run.broken).not.toContain('noJobLost');
      const changes = run.all('offsetsCommitted').flatMap(({ data }) => data.offsets);
      expect(changes.filter(({ from, offset }) => offset < from)).toEqual([]);
    });
  });
});

/** A cooperative member that stops while its join is pending can't commit, as in Kafka's Java client. */
const hasFailedLastCommit = (run: StreamsRun): boolean =>
  run
    .facts('partitionsRevoked', { reason: 'closed' })
    .some(({ address, atMs }) => run.facts('commitFailed').some((one) => one.address === address && one.atMs === atMs));

it.each([
  { assignor: ['range', 'roundRobin'], sessionTimeoutMs: [3_000, 6_000, 15_000] },
  // Its session must outlast a batch.
  { assignor: ['cooperativeSticky'], sessionTimeoutMs: [15_000] },
] as const)('with %j, clean stops whose last commit succeeds repeat, lose and reorder nothing', async (group) => {
  const choices = {
    ...group,
    maxPollIntervalMs: [15_000],
    retentionMs: [0],
    key: ['customer'],
    onFailure: ['block', 'deadLetter'],
  } as const;
  await forAll(arbitraryStreamsChaos(choices, [...CLEAN_STOPS]), 3, (run) => {
    fc.pre(!hasFailedLastCommit(run));
    expect(run.broken.filter((id) => id !== 'noLongWait')).toEqual([]);
    expect(run.metric('duplicatesIgnored')).toBe(0);
  });
});
