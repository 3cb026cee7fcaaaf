import type { ParamOverrides } from '../../../../simulation/kernel/types.ts';
import { around } from '../../../shared/programs/levelHelpers.ts';
import type { Program } from '../../../shared/programs/program.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { answeredWithin, confirmedJobsQueued, queuedOnce, readsAreFresh } from './checks.ts';
import { clientDriver } from './driver.ts';
import { CONSISTENT, FOLLOW_HINT, IDEMPOTENT, STARTER, TIME_OUT } from './solutions.ts';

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

const answered = answeredWithin(25);

export const clientProgram: Program<ReplicatedQueue> = {
  id: 'client',
  title: 'Build a Raft client',
  world: 'replicated-queue',
  processKind: 'client',
  driver: clientDriver,
  starter: STARTER,
  api: [
    { signature: 'app.next()', sentence: 'Waits for your app’s next request: to submit a job, to write, or to read.' },
    { signature: 'app.reply(request, value)', sentence: 'Tells the app that it is done. Only then comes the next.' },
    {
      signature: 'cluster.send(server, request, options?)',
      sentence: 'Returns { ok: true, value }, or { ok: false, leader }. The leader may be null.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'servers', sentence: 'Three names.' },
    { signature: 'options.timeoutMs', sentence: 'By default 30 s.' },
    { signature: 'options.key', sentence: 'The cluster ignores a job whose key it has seen.' },
    { signature: 'options.consistent', sentence: 'A read asks a majority. Otherwise any server answers from memory.' },
    { signature: 'request.id', sentence: 'The same when the app repeats a request after a crash.' },
    { signature: 'error.name', sentence: 'Timeout or LeaderChanged. The request may still have taken effect.' },
  ],
  backgroundCalls: ['app.reply'],
  levels: [
    {
      id: 'find-leader',
      title: 'Find the leader',
      brief: 'Two clients run your code. Only the leader accepts jobs, and at first there is none.',
      hint: 'Try again until `response.ok`. Go to `response.leader` if there is one.',
      solution: FOLLOW_HINT,
      introduces: ['cluster.send', 'app.reply', 'servers'],
      untilMs: 26_000,
      parameters,
      getScript: () => [],
      checks: [confirmedJobsQueued, answered],
    },
    {
      id: 'failover',
      title: 'Failover',
      brief: 'The leader is killed, and stays down. For a moment, the others still name it.',
      hint: 'Set `timeoutMs`, catch the error, and try another server.',
      solution: TIME_OUT,
      introduces: ['cluster.send', 'options.timeoutMs', 'error.name'],
      untilMs: 38_000,
      parameters,
      getScript: (seed) => [{ atMs: around(8_000, seed), do: 'crash', target: 'leader' }],
      checks: [confirmedJobsQueued, answered],
    },
    {
      id: 'exactly-once',
      title: 'Exactly once',
      brief: 'An answer gets lost. Later, a client is killed, and its app repeats the open request.',
      hint: 'You can’t know whether the job arrived. Send a `key` that stays the same, even after a restart.',
      solution: IDEMPOTENT,
      introduces: ['options.key', 'request.id'],
      untilMs: 42_000,
      parameters,
      getScript: (seed) => [
        { atMs: around(6_000, seed), do: 'drop', kind: 'reply', from: 'leader', to: 'client-2' },
        { atMs: around(11_000, seed), do: 'drop', kind: 'reply', from: 'leader', to: 'client-1' },
        { atMs: around(12_700, seed), do: 'crash', target: 'client-1' },
        { atMs: around(14_000, seed), do: 'restart', target: 'client-1' },
      ],
      checks: [confirmedJobsQueued, queuedOnce, answered],
    },
    {
      id: 'stale-read',
      title: 'Stale read',
      brief: 'One app writes, and the other reads. The leader is cut off from the other servers, and doesn’t notice.',
      hint: 'A server’s memory may be old, even if it thinks that it leads. Set `consistent`.',
      solution: CONSISTENT,
      introduces: ['options.consistent'],
      untilMs: 38_000,
      parameters: { ...parameters, workload: 'readsAndWrites', checkQuorum: false },
      getScript: (seed) => [{ atMs: around(8_000, seed), do: 'partition', sides: [['leader'], ['other-servers']] }],
      checks: [readsAreFresh, answered],
    },
  ],
};
