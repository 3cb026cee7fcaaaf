import { expect, test } from 'vitest';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/* Incident reports, each with its expected explanation. `source` links to a real occurrence. */

type Report = Pick<Scenario, 'world' | 'parameters'> & {
  readonly source?: string;
  readonly script?: Scenario['script'];
  readonly about: WhySubject;
  readonly atMs: number;
  readonly says: readonly RegExp[];
};

const cut = (from: number, ...to: readonly number[]): Scenario['script'] =>
  to.map((other) => ({ atMs: 2_000, do: 'cut', from: `server-${from}`, to: `server-${other}`, bothWays: true }));

const REPORTS: readonly (readonly [string, Report])[] = [
  [
    'a job waits behind a broken one of its FIFO group',
    {
      source: 'https://github.com/localstack/localstack/issues/12457',
      world: 'work-queue',
      parameters: {
        ...{ retryStrategy: 'exponential', jitter: 'none', backoffBaseMs: 5_000, backoffFactor: 1, maxReceiveCount: 3 },
        ...{ workers: 3, itemCount: 3, visibilityTimeoutMs: 10_000, fifoGroups: 1, poisonItems: [1] },
        arrivalRatePerSecond: 10,
      },
      about: { kind: 'job', id: 2 },
      atMs: 10_000,
      says: [/^Why does job 2 wait/, /job 1 is in the same FIFO group/i, /Job 1 is a poison message/],
    },
  ],
  [
    'a refused job goes back to the front, and the next one never gets its turn',
    {
      source: 'https://github.com/amqp-node/amqplib/issues/293',
      world: 'work-queue',
      parameters: {
        ...{ retryStrategy: 'requeue', returnTo: 'front', workers: 1, itemCount: 2, processingMs: 100 },
        ...{ poisonItems: [1], linkMs: 5, storeLinkMs: 5, arrivalRatePerSecond: 10 },
      },
      about: { kind: 'job', id: 2 },
      atMs: 10_000,
      says: [/job 1 goes back to the front of the queue after each failure/i, /Job 1 is a poison message/],
    },
  ],
  [
    'a candidate is refused for seconds by a server that still hears the old leader',
    {
      source: 'https://github.com/databendlabs/openraft/issues/2080',
      world: 'replicated-queue',
      parameters: { workload: 'writes', checkQuorum: false },
      script: [{ atMs: 1_000, do: 'transfer', target: 'server-1' }, ...cut(1, 3, 4, 5), ...cut(5, 3, 4, 2)],
      about: { kind: 'noLeader' },
      atMs: 6_000,
      says: [/server 2 still hears from server 1/i, /server 1 reaches no majority, but doesn’t step down/i],
    },
  ],
  [
    'a new member that never starts raises the majority',
    {
      source: 'https://github.com/etcd-io/etcd/issues/3505',
      world: 'replicated-queue',
      parameters: { servers: 1, spareServers: 1, workload: 'writes', learnersFirst: false },
      script: [
        { atMs: 500, do: 'crash', target: 'server-2' },
        { atMs: 1_000, do: 'addServer', target: 'server-2' },
      ],
      about: { kind: 'noLeader' },
      atMs: 2_000,
      says: [/server 2 became a member .* 2 of 2 votes are needed/i, /server 2 crashed at 0\.5 s/i],
    },
  ],
  [
    'a member comes back with an empty disk, and votes',
    {
      source: 'https://github.com/etcd-io/etcd/issues/3453',
      world: 'replicated-queue',
      parameters: { servers: 3, workload: 'writes' },
      script: [
        { atMs: 600, do: 'partition', sides: [['server-3'], ['rest']] },
        { atMs: 1_500, do: 'crash', target: 'server-2' },
        { atMs: 1_510, do: 'wipeDisk', target: 'server-2' },
        { atMs: 1_520, do: 'crash', target: 'server-1' },
        { atMs: 1_530, do: 'heal' },
        { atMs: 1_540, do: 'restart', target: 'server-2' },
      ],
      about: { kind: 'promise', id: 'leaderCompleteness' },
      atMs: 4_000,
      says: [/disk of server 2 was wiped at 1\.51 s, so it voted without knowing/i],
    },
  ],
  [
    'the leader crashes, and two more are cut off',
    {
      world: 'replicated-queue',
      parameters: { workload: 'jobs' },
      script: [
        { atMs: 700, do: 'crash', target: 'server-1' },
        { atMs: 1_500, do: 'partition', sides: [['server-2', 'server-3', 'client-1'], ['rest']] },
      ],
      about: { kind: 'noLeader' },
      atMs: 4_000,
      says: [/majority was lost when the network split at 1\.5 s.* server 1 crashed at 0\.7 s/i],
    },
  ],
];

test.each(REPORTS)('%s', (_, { world: id, parameters, script = [], about, atMs, says }) => {
  const world = getWorld(id)!;
  const whole = { ...getDefaultParameters(world), ...parameters };
  const scenario = {
    format: 1,
    world: id,
    title: 'A report',
    seed: 1,
    untilMs: 30_000,
    speed: 1,
    parameters: whole,
    script,
  };
  const question = { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 };
  const [answer] = explain(scenario as Scenario, world, question);
  const words = formatAnswer(answer!).join(' ');
  for (const part of says) expect(words).toMatch(part);
});
