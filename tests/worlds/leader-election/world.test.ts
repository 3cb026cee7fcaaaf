import { describe, expect, test } from 'vitest';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Params } from '#worlds/leader-election/model/parameters.ts';
import { generateLeaderElectionFaults } from '#worlds/leader-election/model/randomFaults.ts';
import { resolveLeaderElectionRole } from '#worlds/leader-election/model/roles.ts';
import type { Entry, View } from '#worlds/leader-election/model/types.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { ElectionRun } from '../../support/electionRun.ts';

describe('commands', () => {
  const stop = { atMs: 3_000, do: 'stop', target: 'leader' };

  test('stop releases the lease and shuts the coordinator down, and restart brings it back', () => {
    const run = new ElectionRun({}, [stop, { atMs: 6_000, do: 'restart', target: 'coordinator-1' }]).runUntil(5_000);
    expect(run.entries('leadershipEnded').map(({ data }) => data.because)).toEqual(['released']);
    expect(run.entries('crashed').map(({ atMicros, address }) => [atMicros, address])).toEqual([
      [3_000_000, 'coordinator-1'],
    ]);
    expect(run.entries('leaseReleased')).toHaveLength(1);
    expect(run.simulation.view.process('coordinator-1')!.status).toBe('crashed');
    run.runUntil(7_000);
    expect(run.simulation.view.process('coordinator-1')!.status).toBe('up');
  });

  test.each([
    ['a coordinator that is down', [{ atMs: 2_000, do: 'crash', target: 'coordinator-1' }], 'coordinator-1'],
    ['one that is paused', [{ atMs: 2_000, do: 'pause', target: 'coordinator-1' }], 'coordinator-1'],
    ['someone else', [], 'storage'],
  ])('%s cannot be stopped, and the trace says why', (_, before, target) => {
    const run = new ElectionRun({}, [...before, { ...stop, target }]).runUntil(4_000);
    expect(run.entries('commandMissed')).toHaveLength(1);
    expect(run.entries('leadershipEnded')).toEqual([]);
  });

  test('elect does not take the lease from its holder', () => {
    const tries = [1_500, 2_000, 2_500].map((atMs) => ({ atMs, do: 'elect', target: 'coordinator-2' }));
    const run = new ElectionRun({}, tries).runUntil(8_000);
    expect(run.metric('leader')).toBe(1);
    expect(run.metric('token')).toBe(33);
  });
});

describe('roles', () => {
  test('with two leaders, the higher token is `leader` and the other is `old-leader`', () => {
    const parameters = { strategy: 'heartbeat', coordinators: 2, storageChecksTokens: false };
    const cut = { atMs: 1_000, do: 'cut', from: 'coordinator-1', to: 'coordinator-2' };
    const { view } = new ElectionRun(parameters, [cut]).runUntil(6_000).simulation;
    const of = (role: string) => resolveLeaderElectionRole(role, view as View, () => 0);
    expect([of('leader'), of('old-leader'), of('any-standby')]).toEqual(['coordinator-2', 'coordinator-1', undefined]);
  });

  test('after a failover, `old-leader` is the previous leader', () => {
    const crash = { atMs: 3_000, do: 'pause', target: 'leader', forMs: 9_000 };
    const { view } = new ElectionRun({}, [crash]).runUntil(14_000).simulation;
    const leader = resolveLeaderElectionRole('leader', view as View, () => 0);
    expect(leader).not.toBe('coordinator-1');
    expect(resolveLeaderElectionRole('old-leader', view as View, () => 0)).toBe('coordinator-1');
    expect(resolveLeaderElectionRole('any-standby', view as View, () => 0)).not.toBe(leader);
  });
});

describe('random faults', () => {
  const parameters = {
    ...(getDefaultParameters(leaderElection) as Params),
    faultIntervalMs: 1_000,
    faultsUntilMs: 20_000,
  };

  test('are determined by the seed, sorted, and over at the end', () => {
    const script = generateLeaderElectionFaults(parameters, 5);
    expect(generateLeaderElectionFaults(parameters, 5)).toEqual(script);
    expect(generateLeaderElectionFaults(parameters, 6)).not.toEqual(script);
    expect(script.map(({ atMs }) => atMs)).toEqual(script.map(({ atMs }) => atMs).sort((a, b) => a - b));
    expect(script.at(-1)!.atMs).toBe(20_000);
  });

  test('come after the scenario’s own entries at the same time', () => {
    const seed = 5;
    const [first] = generateLeaderElectionFaults(parameters, seed);
    const script = [{ atMs: first!.atMs, do: 'resume', target: 'coordinator-1' }];
    const scenario = {
      ...catalogue.presets.find(({ world }) => world === leaderElection.id)!,
      parameters,
      seed,
      script,
    };
    const merged = toKernelScript(scenario, leaderElection).filter(({ atMicros }) => atMicros === first!.atMs * 1_000);
    expect(merged.length).toBeGreaterThan(1);
    expect(merged[0]?.command).toEqual({ do: 'resume', target: 'coordinator-1' });
  });

  test('are all repaired at the end time', () => {
    const run = new ElectionRun(parameters, [], 3).runUntil(21_000);
    const { view } = run.simulation;
    expect(view.rules()).toEqual([]);
    for (const address of [1, 2, 3].map((n) => createAddress('coordinator', n)).concat('lock-service', 'storage')) {
      const { status, clock } = view.process(address)!;
      expect([status, clock.ratePpm]).toEqual(['up', TRUE_RATE_PPM]);
    }
  });

  test('an earlier end time gives the same faults up to then', () => {
    const short = generateLeaderElectionFaults({ ...parameters, faultsUntilMs: 10_000 }, 5).filter(
      ({ atMs }) => atMs < 10_000,
    );
    expect(short).toEqual(generateLeaderElectionFaults(parameters, 5).filter(({ atMs }) => atMs < 10_000));
  });
});

test('every message kind has a display name', () => {
  const kinds = new Set<string>();
  for (const strategy of ['lease', 'session', 'lockDelay', 'bully', 'heartbeat', 'static']) {
    const run = new ElectionRun({ strategy, messageLossProbability: 0.3, storageComparesRevision: true }).runUntil(
      20_000,
    );
    for (const { data } of run.entries('messageDropped')) kinds.add((data.message as { kind: string }).kind);
    for (const entry of run.entries('messageDropped')) {
      const { kind } = entry.data.message as { kind: string };
      // A message without a display name falls back to its kind, such as `grantAnnounced`.
      expect(leaderElection.describeEntry(entry as Entry)!.text, kind).not.toMatch(/\([a-z]+[A-Z][a-zA-Z]*\)/);
    }
  }
  expect(kinds.size).toBeGreaterThan(20);
});
