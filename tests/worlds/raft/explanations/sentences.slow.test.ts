import { expect, test } from 'vitest';
import { library as replicatedQueueLibrary } from '#worlds/raft/library/index.ts';
import type { RaftTraceEntry } from '#worlds/raft/model/types.ts';
import { world } from '#worlds/raft/world.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';

/** Every fact kind that servers, clients and workers emit. */
const FACTS = [
  ...['electionStarted', 'voteGranted', 'leaderElected', 'steppedDown', 'entryAppended', 'committed'],
  ...['entriesDiscarded', 'snapshotTaken', 'snapshotInstalled', 'configurationChanged', 'transferStarted'],
  ...['transferEnded', 'changeRefused', 'operationInvoked', 'operationReturned', 'operationUnknown'],
  ...['operationRetried', 'workStarted', 'workSucceeded', 'diskHung', 'diskFreed'],
];

const runs = replicatedQueueLibrary.map((scenario) => new CheckedRun(scenario).runUntil(scenario.untilMs));

test('every fact in the library’s runs is described by a complete sentence', () => {
  for (const kind of FACTS) {
    const entries = runs.flatMap((run) => run.entries(kind));
    expect(entries.length, kind).toBeGreaterThan(0);
    for (const entry of entries) {
      const { text } = world.describeEntry(entry as RaftTraceEntry)!;
      expect(text).toMatch(/^[A-Z].*\.$/);
      expect(text).not.toMatch(/undefined|null|NaN|object|[a-z]-[0-9]|[a-z][A-Z]/);
    }
  }
});

test('elections, leaders and losses have a higher level than routine events', () => {
  const levelOf = (kind: string) =>
    new Set(
      runs.flatMap((run) => run.entries(kind).map((entry) => world.describeEntry(entry as RaftTraceEntry)!.level)),
    );
  expect([...levelOf('leaderElected'), ...levelOf('steppedDown'), ...levelOf('entriesDiscarded')]).toEqual([
    'milestone',
    'trouble',
    'trouble',
  ]);
  expect([...levelOf('committed'), ...levelOf('voteGranted')]).toEqual(['detail', 'detail']);
});

test('each scenario’s headline uses only existing metrics', () => {
  for (const [k, scenario] of replicatedQueueLibrary.entries()) {
    const text = world.headline(scenario.headline!, runs[k]!.metrics());
    expect(text).toMatch(/[0-9]/);
    expect(text).not.toMatch(/undefined|NaN/);
  }
});

test('a partition names the isolated processes, and calls the largest side the others', () => {
  const text = (sides: readonly (readonly string[])[]) =>
    world.describeEntry({
      id: 1,
      atMicros: 0,
      kind: 'partitioned',
      address: 'script',
      causeId: 0,
      data: { id: 'a', sides },
    })!.text;
  expect(
    text([
      ['server-1', 'server-2', 'client-1'],
      ['server-3', 'server-4', 'server-5', 'client-2'],
    ]),
  ).toBe('The network is split: server 1, server 2 and client 1 apart from the others.');
  expect(text([['server-4', 'server-5'], ['server-1'], ['server-2']])).toBe(
    'The network is split: server 1; server 2 apart from the others.',
  );
});
