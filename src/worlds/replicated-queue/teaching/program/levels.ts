import { createAddress } from '../../../../simulation/kernel/addresses.ts';
import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { createFreePlay } from '../../../shared/programs/freePlay.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Level } from '../../../shared/programs/program.ts';
import type { RaftScriptEntry, ReplicatedQueue } from '../../model/types.ts';
import { answeredInTime, confirmedAfterCommit, noDuplicates, readsAreFresh } from './checks.ts';
import { describeDiscovery, describeFailover, describeKeys, describeReads, describeRecovery } from './patterns.ts';
import { BAD_DAY, EXACTLY_ONCE, FAILOVER, FIND_LEADER, STALE_READ } from './solutions.ts';

type Script = readonly RaftScriptEntry[];

/** Ten times slower than a real cluster, so that it can be watched in real time. */
const parameters = {
  servers: 3,
  clients: 2,
  workers: 0,
  workload: 'jobs',
  delivery: 'atMostOnce',
  operationIntervalMs: 1_200,
  electionTimeoutMinMs: 1_500,
  electionTimeoutMaxMs: 3_000,
  heartbeatIntervalMs: 600,
  linkMs: 80,
  linkJitterMs: 20,
} as const satisfies ParamOverrides<ReplicatedQueue>;

/** Longer than an app may wait, so that a client has to leave the isolated server. */
const ISOLATION_MS = 29_000;
/** Longer than the usual deadline of a minute. */
const QUORUM_LOSS_MS = 70_000;

const getServer = (turn: number) => createAddress('server', (turn % parameters.servers) + 1);

const dropReply = (atMs: number, to: string) => ({ atMs, do: 'drop', kind: 'reply', from: 'leader', to }) as const;

/** In most seeds, the kill comes once the app's next job is committed, and before a client with a usual timeout has retried it. */
function loseReplies(seed: number): Script {
  const atMs = around(6_000, seed);
  return [
    dropReply(atMs, 'client-1'),
    { atMs: atMs + 1_500, do: 'crash', target: 'client-1' },
    { atMs: atMs + 1_700, do: 'restart', target: 'client-1' },
    dropReply(atMs + 5_000, 'client-2'),
  ];
}

/** Either way, the leader steps down with open requests. If it can still send, its successor commits them. */
function isolateLeader(atMs: number, leader: string, followers: readonly string[], canSend: boolean): Script {
  if (canSend) return followers.map((from) => ({ atMs, do: 'cut', from, to: leader, bothWays: false }));
  return [{ atMs, do: 'partition', sides: [[leader], followers] }];
}

/** The only server that survives has an old log, so a fallback to plain reads returns an old value. */
function getBadDay(seed: number): Script {
  const leader = getServer(seed);
  const followers = [getServer(seed + 1), getServer(seed + 2)];
  const canSend = seed % 4 === 3;
  const startMs = around(3_000, seed);
  const lossMs = startMs + ISOLATION_MS;
  const reconnect = canSend ? ({ do: 'mend', from: leader, to: 'other-servers' } as const) : ({ do: 'heal' } as const);
  return [
    { atMs: 20, do: 'elect', target: leader },
    ...isolateLeader(startMs, leader, followers, canSend),
    // Client 2 misses the last commits: its own job, or a write that outdates the value that it has read.
    { atMs: lossMs - 2_000, do: 'cut', from: 'leader', to: 'client-2', bothWays: false },
    ...followers.map((target) => ({ atMs: lossMs, do: 'crash', target }) as const),
    { atMs: lossMs + 1_000, do: 'mend', from: 'client-2', to: 'other-servers' },
    { atMs: lossMs + 1_000, ...reconnect },
    ...followers.map((target) => ({ atMs: lossMs + QUORUM_LOSS_MS, do: 'restart', target }) as const),
  ];
}

/** Each app's `operationCount` outlasts the faults, and each `untilMs` leaves the whole time limit after them. */
export const levels: readonly Level<ReplicatedQueue>[] = [
  {
    id: 'find-leader',
    title: 'Find the leader',
    brief:
      'Two clients run your code, to put their apps’ jobs into the cluster’s log. Only the leader accepts a job, and at first there is none.',
    idea: 'A job is safe once it is committed: stored by a quorum, which is 2 of the 3 servers.',
    hint: 'Send in a loop until `response.ok`, with a short `sleep` between tries. Switch to `response.leader`, or to the next server if that is null.',
    ...FIND_LEADER,
    getPattern: describeDiscovery,
    introduces: ['cluster.send', 'app.reply', 'sleep'],
    untilMs: 35_000,
    parameters: { ...parameters, operationCount: 5 },
    getScript: () => [],
    checks: [confirmedAfterCommit, answeredInTime],
  },
  {
    id: 'failover',
    title: 'Failover',
    brief: 'The leader is killed for good. The others still name it until they elect a new one, in about 3 s.',
    idea: 'A crashed server can’t refuse. Only a timeout tells you to ask another.',
    hint: 'Pass `{ timeoutMs }` with 1 to 5 s. Catch the error, and go on with the next server.',
    ...FAILOVER,
    getPattern: describeFailover,
    introduces: ['options.timeoutMs', 'error.name'],
    untilMs: 45_000,
    parameters: { ...parameters, operationCount: 9 },
    getScript: (seed) => [{ atMs: around(8_000, seed), do: 'crash', target: 'leader' }],
    checks: [confirmedAfterCommit, answeredInTime],
  },
  {
    id: 'exactly-once',
    title: 'Exactly once',
    brief:
      'The leader’s reply to each client is lost once. Client 1 is then killed and loses its variables, and its app repeats the request.',
    idea: 'You can’t tell a lost request from a lost reply, so the cluster has to recognise a retry.',
    hint: 'Give every send a `key`. It must differ between jobs, and stay the same for one job. A counter or a random number is lost in the restart, but the app repeats its `request.id`.',
    ...EXACTLY_ONCE,
    getPattern: describeKeys,
    introduces: ['options.key', 'app.next'],
    untilMs: 48_000,
    parameters: { ...parameters, operationCount: 10 },
    getScript: loseReplies,
    checks: [confirmedAfterCommit, noDuplicates, answeredInTime],
  },
  {
    id: 'stale-read',
    title: 'Stale read',
    brief:
      'Client 1 now writes x, and client 2 reads it. The leader is cut off from the other servers, and doesn’t notice.',
    idea: 'Even a leader’s copy can be old. To be sure, it must ask a quorum, and without one it can’t answer.',
    hint: 'Make every read `consistent`, retries too. The old leader then stays silent, and your timeout takes you to the new one.',
    ...STALE_READ,
    getPattern: describeReads,
    introduces: ['options.consistent', 'app.reply'],
    untilMs: 45_000,
    parameters: { ...parameters, workload: 'readsAndWrites', checkQuorum: false, operationCount: 18 },
    getScript: (seed) => [{ atMs: around(8_000, seed), do: 'partition', sides: [['leader'], ['other-servers']] }],
    checks: [confirmedAfterCommit, readsAreFresh, answeredInTime],
  },
  {
    id: 'bad-day',
    title: 'Bad day',
    brief:
      'The leader is cut off, and steps down with `LeaderChanged`. Later, replies get lost, and two servers crash for 70 s. Those 70 s without any quorum don’t count towards the 25 s.',
    idea: 'Without a quorum there is no right answer. Keep asking, so that you notice when it is back.',
    hint: 'Only `response.ok` is a success. After anything else, try another server with the same options, without a limit on the tries. Wait at most 3 s between them.',
    ...BAD_DAY,
    getPattern: describeRecovery,
    introduces: ['error.name'],
    untilMs: 140_000,
    parameters: { ...parameters, operationCount: 26 },
    getParameters: (seed) => (seed % 2 === 0 ? { workload: 'readsAndWrites' } : {}),
    getScript: getBadDay,
    checks: [confirmedAfterCommit, noDuplicates, readsAreFresh, answeredInTime],
  },
];

export const freePlay = createFreePlay<ReplicatedQueue>(levels, {
  untilMs: 180_000,
  parameters: { ...parameters, workload: 'readsAndWrites', operationCount: 60 },
  checks: [confirmedAfterCommit, readsAreFresh, answeredInTime],
});
