import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { createFreePlay } from '../../../common/programs/freePlay.ts';
import { around } from '../../../common/programs/levelHelpers.ts';
import type { Level } from '../../../common/programs/program.ts';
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
      'Two clients run your code, each for its own app. Get the apps’ jobs into the cluster’s log. Only the leader accepts jobs, and at first there’s no leader.',
    goal: 'Find the leader, and get the apps’ jobs into the cluster’s log.',
    idea: 'A job is safe once it’s committed, which means that a quorum (2 of the 3 servers) has stored it.',
    hint: 'Keep sending the request until `response.ok` is true, with a short `sleep` between tries. After a refusal, switch to `response.leader`. If that’s null, try the next server.',
    ...FIND_LEADER,
    getPattern: describeDiscovery,
    introduces: ['cluster.send', 'app.reply', 'sleep'],
    seedCount: 20,
    untilMs: 35_000,
    parameters: { ...parameters, operationCount: 5 },
    getScript: () => [],
    checks: [confirmedAfterCommit, answeredInTime],
  },
  {
    id: 'failover',
    title: 'Failover',
    brief:
      'The leader crashes and never restarts. The other servers keep pointing you to it until they elect a replacement, about 3 s later. Make your client find the new leader.',
    goal: 'Make your client find the new leader after the old one crashes.',
    idea: 'A crashed server doesn’t even send a refusal, so only a timeout tells you to try another server.',
    hint: 'Pass `{ timeoutMs }` to limit each call to between 1 and 5 s. When a call times out, catch the error and try the next server.',
    ...FAILOVER,
    getPattern: describeFailover,
    introduces: ['options.timeoutMs', 'error.name'],
    seedCount: 20,
    untilMs: 45_000,
    parameters: { ...parameters, operationCount: 9 },
    getScript: (seed) => [{ atMs: around(8_000, seed), do: 'crash', target: 'leader' }],
    checks: [confirmedAfterCommit, answeredInTime],
  },
  {
    id: 'exactly-once',
    title: 'Exactly once',
    brief:
      'Each client misses one reply from the leader. Client 1 is then killed and loses its variables, and its app repeats the request. Get each job into the log exactly once.',
    goal: 'Get each job into the log exactly once, even if a reply is lost or a client is killed.',
    idea: 'You can’t tell a lost request from a lost reply, so the cluster has to recognise a retry.',
    hint: 'Pass a `key` every time you send a job. Each job needs its own key, which must stay the same across retries. A counter or a random number won’t survive the restart, but `request.id` will, because the app repeats it.',
    ...EXACTLY_ONCE,
    getPattern: describeKeys,
    introduces: ['options.key', 'app.next'],
    seedCount: 20,
    untilMs: 48_000,
    parameters: { ...parameters, operationCount: 10 },
    getScript: loseReplies,
    checks: [confirmedAfterCommit, noDuplicates, answeredInTime],
  },
  {
    id: 'stale-read',
    title: 'Stale read',
    brief:
      'Now client 1 writes a value, x, and client 2 reads it. The leader is cut off from the other servers but doesn’t notice. Make sure that reads never return an outdated value.',
    goal: 'Make sure that reads never return an outdated value.',
    idea: 'Even the leader’s copy can be outdated. So before it answers a read, a quorum has to confirm that it’s still the leader.',
    hint: 'Make every read `consistent`, including retries. The old leader won’t answer those reads, so your call times out and you can move on to the new leader.',
    ...STALE_READ,
    getPattern: describeReads,
    introduces: ['options.consistent', 'app.reply'],
    seedCount: 20,
    untilMs: 45_000,
    parameters: { ...parameters, workload: 'readsAndWrites', checkQuorum: false, operationCount: 18 },
    getScript: (seed) => [{ atMs: around(8_000, seed), do: 'partition', sides: [['leader'], ['other-servers']] }],
    checks: [confirmedAfterCommit, readsAreFresh, answeredInTime],
  },
  {
    id: 'bad-day',
    title: 'Bad day',
    brief:
      'The leader is cut off and steps down, so waiting calls throw `LeaderChanged`. Later, replies get lost and two servers crash for 70 s. Answer every request correctly within 25 s, not counting the 70 s without a quorum.',
    goal: 'Answer every request correctly within 25 s, not counting the time without a quorum.',
    idea: 'You can’t answer safely without a quorum, so keep asking until the quorum is back.',
    hint: 'Count a call as a success only if `response.ok` is true. Otherwise, try another server with the same options. Don’t limit the number of tries, and wait at most 3 s between them.',
    ...BAD_DAY,
    getPattern: describeRecovery,
    introduces: ['error.name'],
    seedCount: 20,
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
