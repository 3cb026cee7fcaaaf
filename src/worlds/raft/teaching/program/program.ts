import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Program } from '../../../common/programs/program.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import { clientDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
import { describeOutcome } from './outcome.ts';
import { STARTER } from './solutions.ts';

/** Every app has all its answers. */
const isIdle = (view: RaftView): boolean =>
  getProcesses(view, 'client').every(({ data }) => data?.made === view.parameters.operationCount);

export const clientProgram: Program<ReplicatedQueue> = {
  id: 'client',
  title: 'Build a Raft client',
  world: 'replicated-queue',
  processKind: 'client',
  driver: clientDriver,
  restartsAfterKill: true,
  isIdle,
  describeOutcome,
  starter: STARTER,
  api: [
    {
      signature: 'app.next()',
      sentence:
        'Waits for your app’s next request: { id, kind }. If your process restarts before replying, the app repeats the request. Otherwise, it never does.',
    },
    {
      signature: 'app.reply(request, value)',
      sentence:
        'Tells the app that its request succeeded. For a read, pass the value. The app won’t make its next request until you reply.',
    },
    {
      signature: 'cluster.send(server, request, options?)',
      sentence:
        'Returns { ok: true, value } once the request is committed, or { ok: false, leader } if the server refuses it. If the server doesn’t know of a leader, that field is null.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'servers', sentence: 'The names of the three servers.' },
    {
      signature: 'options.timeoutMs',
      sentence:
        'How long cluster.send(server, request, options) waits for an answer. The default is 30 s, and a commit takes 0.4 s.',
    },
    {
      signature: 'options.key',
      sentence:
        'An idempotency key. If any client has already added a job with this key, the cluster answers ok but doesn’t add another.',
    },
    {
      signature: 'options.consistent',
      sentence:
        'If true, only the leader answers a read, after checking with a quorum that it still leads. Otherwise, any server answers from its own copy.',
    },
    { signature: 'request.id', sentence: 'Unique across all apps. It stays the same when an app repeats a request.' },
    { signature: 'request.kind', sentence: '"submit" (adds a job), "write" or "read".' },
    {
      signature: 'error.name',
      sentence:
        '`Timeout`, or `LeaderChanged` if the leader steps down. Either way, the request may or may not take effect. If you don’t catch an error, your process restarts 5 s later.',
    },
  ],
  backgroundCalls: ['app.reply'],
  levels,
  freePlay,
  limitations: [
    'Without a quorum, your app doesn’t get an answer, even to a read. In production, set a deadline, and report the outcome as unknown once it passes.',
    'In these levels, the cluster never forgets a key and the app never forgets an id. If either of them did, a retry would add the job again.',
    'Keys only protect jobs here. A write to x that timed out can still arrive later and overwrite a newer value.',
    'Even if a job is added only once, it can still run twice if its worker crashes.',
    'These levels have only two clients. With thousands, you need jitter (a random extra delay), or they’ll all retry at the same time.',
  ],
};
