import { getProcesses } from '../../../../simulation/kernel/processLookup.ts';
import type { Program } from '../../../shared/programs/program.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import { clientDriver } from './driver.ts';
import { freePlay, levels } from './levels.ts';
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
  starter: STARTER,
  api: [
    {
      signature: 'app.next()',
      sentence: 'Waits for your app’s next request: { id, kind }. It repeats an unanswered one only after a restart.',
    },
    {
      signature: 'app.reply(request, value)',
      sentence: 'Confirms success, with the value of a read. Only then does the app make its next request.',
    },
    {
      signature: 'cluster.send(server, request, options?)',
      sentence:
        'Returns { ok: true, value } once committed, or a refusal: { ok: false, leader }. The leader is null if that server knows none.',
    },
    { signature: 'sleep(ms)', sentence: 'Waits in simulated time.' },
    { signature: 'servers', sentence: 'The names of the three servers.' },
    {
      signature: 'options.timeoutMs',
      sentence: 'How long cluster.send(server, request, options) waits: by default 30 s. A commit takes 0.4 s.',
    },
    {
      signature: 'options.key',
      sentence: 'An idempotency key. If any client’s job has had this key, the cluster answers ok, but adds no job.',
    },
    {
      signature: 'options.consistent',
      sentence:
        'If true, only a leader that a quorum confirms answers a read. Otherwise any server answers from its own copy.',
    },
    { signature: 'request.id', sentence: 'Unique among all apps, and the same when an app repeats its request.' },
    { signature: 'request.kind', sentence: '"submit" for a job, "write" or "read".' },
    {
      signature: 'error.name',
      sentence:
        'Timeout, or LeaderChanged if the leader steps down. Either way, the request may or may not take effect. After an uncaught error, the process restarts in 5 s.',
    },
  ],
  backgroundCalls: ['app.reply'],
  levels,
  freePlay,
  limitations: [
    'Without a quorum, your app gets no answer, even to a read. At work, set a deadline, and then report that the outcome is unknown.',
    'Here, the cluster never forgets a key, and the app never forgets an id. If either does, a retry adds the job again.',
    'Keys cover only jobs. A write of x that timed out can still arrive, and overwrite a newer one.',
    'A job that is added once can still run twice, if its worker crashes.',
    'No level has more than two clients. Thousands need jitter, or they all retry at once.',
  ],
};
