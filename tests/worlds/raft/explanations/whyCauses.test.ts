import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { askWhy, createScenario } from '../../../support/askWhy.ts';

const create = (parameters: Scenario['parameters'], ...script: Scenario['script']) =>
  createScenario('replicated-queue', parameters, script);
const NO_LEADER = { kind: 'noLeader' } as const;

// https://github.com/etcd-io/etcd/issues/7617
describe('a leader whose disk hangs', () => {
  const scenario = create(
    {
      servers: 3,
      heartbeatIntervalMs: 100,
      electionTimeoutMinMs: 1_000,
      electionTimeoutMaxMs: 2_000,
      duringDiskWrites: 'nothing',
      operationIntervalMs: 200,
      clientTimeoutMs: 5_000,
      linkMs: 1,
      linkJitterMs: 1,
    },
    { atMs: 6_000, do: 'hangDisk', target: 'leader', forMs: 4_000 },
  );

  it('is why nobody leads', () => {
    expect(askWhy(scenario, NO_LEADER, 7_150).join(' ')).toMatch(
      /The disk of server \d has hung since 6 s, and a leader sends nothing while it waits for its disk\./,
    );
    expect(askWhy(scenario, NO_LEADER, 7_150, 12_000).join(' ')).toMatch(
      /The disk of server \d hung from 6 s until 10 s/,
    );
  });

  it.each(['server-1', 'server-2', 'server-3', 'client-1'])('is what %s waits for', (id) => {
    expect(askWhy(scenario, { kind: 'address', id }, 6_800).join(' ')).toMatch(
      /The disk of server \d has hung since 6 s/,
    );
  });
});

describe('why nobody leads', () => {
  it('names total message loss, and not a pause that has ended', () => {
    const scenario = create(
      {},
      { atMs: 700, do: 'pause', target: 'leader', forMs: 300 },
      { atMs: 750, do: 'set', parameter: 'messageLossProbability', value: 1 },
    );
    expect(askWhy(scenario, NO_LEADER, 3_000)).toEqual([
      'All messages have been lost since 0.75 s.',
      'No candidate has got a majority of the votes.',
    ]);
  });

  it('speaks of no others in a cluster of one', () => {
    const scenario = create(
      { servers: 1 },
      { atMs: 700, do: 'crash', target: 'server-1' },
      { atMs: 900, do: 'restart', target: 'server-1' },
    );
    expect(askWhy(scenario, NO_LEADER, 800)).toEqual(['Server 1 crashed at 0.7 s.', 'No server is up.']);
    expect(askWhy(scenario, NO_LEADER, 901).at(-1)).toBe('Now each server waits for its election timeout.');
  });
});

describe('overlapping faults and one-way link failures', () => {
  /** Server 1 leads from 0.1 s on. */
  const createLed = (parameters: Scenario['parameters'], ...script: Scenario['script']) =>
    create({ servers: 3, ...parameters }, { atMs: 10, do: 'elect', target: 'server-1' }, ...script);
  const oneWay = (atMs: number, from: string, to: string) => ({ atMs, do: 'cut', from, to, bothWays: false });

  it('names every fault that took the leader’s majority, with the direction of a link', () => {
    const scenario = createLed({}, oneWay(500, 'server-2', 'server-1'), oneWay(700, 'server-1', 'server-3'));
    expect(askWhy(scenario, NO_LEADER, 710)[0]).toBe(
      'The link from server 2 to server 1 broke at 0.5 s. The link from server 1 to server 3 broke at 0.7 s. ' +
        'So server 1, the leader, lost its majority.',
    );
  });

  it('names the partition behind a refusal, even just after it has healed', () => {
    const scenario = {
      ...createLed(
        { workload: 'readsAndWrites', delivery: 'atMostOnce', operationIntervalMs: 20 },
        { atMs: 500, do: 'partition', sides: [['server-1', 'client-1'], ['rest']] },
        { atMs: 1_500, do: 'heal' },
      ),
      untilMs: 2_000,
    };
    const refusals = recordRunCached(scenario, getWorld(scenario.world)!).entries.filter(
      ({ kind, address, data }) => kind === 'operationReturned' && address === 'client-1' && data.status === 'refused',
    );
    expect(askWhy(scenario, { kind: 'entry', id: refusals.at(-1)!.id }, 2_000)).toEqual([
      'The network split at 0.5 s: server 1 could no longer reach the others.',
      'Server 1 was left in a minority, so it didn’t lead and refused.',
    ]);
  });

  it('says that a slow leader was waiting for its disk', () => {
    const scenario = createLed(
      { duringDiskWrites: 'nothing' },
      { atMs: 500, do: 'slow', target: 'server-1', factor: 500 },
    );
    expect(askWhy(scenario, { kind: 'address', id: 'server-2' }, 680)[0]).toBe(
      'Server 1 became slow at 0.5 s: a disk write took 1 s instead of 2 ms, and a leader sends nothing while it waits for its disk.',
    );
  });

  it('names the cause of the first timeout if a server is elected several terms later', () => {
    const scenario = create(
      {
        servers: 3,
        preVote: false,
        checkQuorum: false,
        duringDiskWrites: 'nothing',
        workload: 'jobs',
        delivery: 'atMostOnce',
        workers: 1,
        visibilityTimeoutMs: 400,
      },
      oneWay(600, 'server-2', 'server-1'),
      { atMs: 760, do: 'slow', target: 'leader', factor: 100 },
      { atMs: 940, do: 'partition', sides: [['server-3'], ['rest']] },
      { atMs: 1_660, do: 'heal' },
    );
    const run = { ...scenario, seed: 359, untilMs: 2_000 };
    const { id } = recordRunCached(run, getWorld(run.world)!).entries.findLast(
      ({ kind, address }) => kind === 'steppedDown' && address === 'server-1',
    )!;
    expect(askWhy(run, { kind: 'entry', id }, 2_000).join(' ')).toMatch(
      /Server 1 became slow at 0\.76 s.* elected in term 6/,
    );
  });

  it('names the second fault that made the elections fail', () => {
    const scenario = createLed(
      {},
      { atMs: 500, do: 'crash', target: 'server-1' },
      { atMs: 520, do: 'hangDisk', target: 'server-3', forMs: 1_000 },
    );
    expect(askWhy(scenario, NO_LEADER, 600, 3_000).join(' ')).toMatch(
      /^Server 1, the leader, crashed at 0\.5 s\..*The disk of server 3 hung from 0\.52 s until 1\.52 s\./,
    );
  });
});
