import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { cutOffRange, getCutOffOrder } from '#engine/simulation/scenarios/cutOffOrder.ts';
import { listPairs } from '#engine/simulation/scenarios/cutPartition.ts';
import { createSetParameterAction, messageLossSlider } from '#engine/simulation/scenarios/parameterActions.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { listMembers } from './protocol/clusterStatus.ts';
import { resolveReplicatedQueueRole } from './roles.ts';
import type { RaftView, ReplicatedQueue } from './types.ts';

const findLeaderAddress = (view: RaftView): Address | undefined => resolveReplicatedQueueRole('leader', view, () => 0);

const KEY = 'x';

/**
 * A value higher than any that a server has or a client is writing, so that a read identifies the write that it saw.
 */
function nextValue(view: RaftView): number {
  const written = getProcesses(view, 'server').map(({ data }) => data?.machine.values.get(KEY) ?? 0);
  const pending = getProcesses(view, 'client').flatMap(({ data }) => {
    const open = data?.asker.open.map(({ operation }) => operation) ?? [];
    return open.map((operation) => (operation.op === 'write' && operation.key === KEY ? operation.value : 0));
  });
  return Math.max(0, ...written, ...pending) + 1;
}

/** Drops the next message that matches. Undefined without client 1, or while an earlier press still waits for its message. */
function dropNext(view: RaftView, selector: { kind: 'request' | 'reply'; from?: Address; to?: Address }) {
  const isPending = view.rules().some((rule) => rule.kind === 'awaitedMessage' && rule.messageKind === selector.kind);
  return isPending || view.process('client-1')?.status !== 'up' ? undefined : ({ do: 'drop', ...selector } as const);
}

/** Whether the client would send a new request at once. */
function isClientIdle(view: RaftView, address: Address): boolean {
  const client = getProcess(view, 'client', address);
  return client?.status === 'up' && client.data?.asker.open.length === 0;
}

const describeClientObstacle = (view: RaftView, number: number, reasonIfRunning: string): string =>
  view.process(`client-${number}`)?.status === 'up' ? reasonIfRunning : `Client ${number} isn’t running.`;

function createCandidacyAction(number: number): StageAction<ReplicatedQueue> {
  const target = `server-${number}`;
  return {
    id: `server-${number}-stands`,
    kind: 'press',
    label: `Nominate server ${number}`,
    shortLabel: `S${number}`,
    icon: 'write',
    sentence: `Server ${number} starts an election now.`,
    getDisabledReason: (view) =>
      `Server ${number} ${view.process(target)?.status === 'up' ? 'is already a leader' : 'isn’t running'}.`,
    command(view) {
      const server = view.process(target);
      return server?.status === 'up' && server.state !== 'leader' ? { do: 'elect', target } : undefined;
    },
  };
}

/** The user actions offered on this world's stage. */
export const replicatedQueueActions: readonly StageAction<ReplicatedQueue>[] = [
  {
    id: 'kill-leader',
    kind: 'press',
    label: 'Kill the leader',
    icon: 'kill',
    sentence: 'The leader crashes without warning.',
    key: 'K',
    getDisabledReason: () => 'There is no leader right now.',
    command: (view) => (findLeaderAddress(view) === undefined ? undefined : { do: 'crash', target: 'leader' }),
  },
  {
    id: 'cut-off',
    kind: 'cutOff',
    label: 'Network partition',
    icon: 'cut',
    sentence:
      'Cuts off this many servers from the rest, starting with the leader and then its neighbours. Client 1 stays on their side.',
    getClusterLinks: (view) => listPairs(listMembers(view)),
    range: (view) => cutOffRange(listMembers(view), view),
    sides(view, count) {
      const servers = getCutOffOrder(listMembers(view), view, findLeaderAddress(view)).slice(0, count);
      return [[...servers, ...(view.process('client-1') === undefined ? [] : ['client-1'])], ['rest']];
    },
  },
  messageLossSlider,
  {
    id: 'write',
    kind: 'press',
    label: 'Write x',
    icon: 'write',
    sentence: 'A client writes a new value of x.',
    getDisabledReason: () => 'No client is running.',
    command(view) {
      const client = getProcesses(view, 'client').find(({ status }) => status === 'up')?.address;
      return client === undefined ? undefined : { do: 'write', client, key: KEY, value: nextValue(view) };
    },
  },
  createSetParameterAction(
    {
      id: 'pre-vote',
      label: 'Use pre-vote',
      icon: 'write',
      sentence: 'From now on, a server asks whether it would win before it starts an election.',
    },
    'preVote',
    true,
  ),
  {
    id: 'kill-follower',
    kind: 'press',
    label: 'Kill a follower',
    icon: 'kill',
    sentence: 'A random follower crashes.',
    getDisabledReason: () => 'No follower is running.',
    command: (view) =>
      resolveReplicatedQueueRole('any-follower', view, () => 0) === undefined
        ? undefined
        : { do: 'crash', target: 'any-follower' },
  },
  {
    id: 'lose-request',
    kind: 'press',
    label: 'Lose a request',
    icon: 'lose',
    sentence: 'The next request from client 1 gets lost.',
    getDisabledReason: (view) =>
      describeClientObstacle(view, 1, 'The next request is already set to be lost or delayed.'),
    command: (view) => dropNext(view, { kind: 'request', from: 'client-1' }),
  },
  {
    id: 'lose-reply',
    kind: 'press',
    label: 'Lose a reply',
    icon: 'lose',
    sentence: 'The next reply to client 1 gets lost.',
    getDisabledReason: (view) =>
      describeClientObstacle(view, 1, 'The next reply is already set to be lost or delayed.'),
    command: (view) => dropNext(view, { kind: 'reply', to: 'client-1' }),
  },
  {
    id: 'client-2-writes',
    kind: 'press',
    label: 'Write as client 2',
    icon: 'write',
    sentence: 'Client 2 writes a new value of x.',
    getDisabledReason: (view) => describeClientObstacle(view, 2, 'Client 2 is still waiting for an answer.'),
    command: (view) =>
      isClientIdle(view, 'client-2')
        ? { do: 'write', client: 'client-2', key: KEY, value: nextValue(view) }
        : undefined,
  },
  {
    id: 'client-1-reads',
    kind: 'press',
    label: 'Read as client 1',
    icon: 'write',
    sentence: 'Client 1 reads x from the server that it believes is the leader.',
    getDisabledReason: (view) => describeClientObstacle(view, 1, 'Client 1 is still waiting for an answer.'),
    command: (view) => (isClientIdle(view, 'client-1') ? { do: 'read', client: 'client-1', key: KEY } : undefined),
  },
  {
    id: 'shortest-timeout',
    kind: 'parameter',
    label: 'Shortest',
    icon: 'pause',
    sentence: 'No election timeout is shorter than this.',
    parameter: 'electionTimeoutMinMs',
  },
  {
    id: 'longest-timeout',
    kind: 'parameter',
    label: 'Longest',
    icon: 'pause',
    sentence: 'No election timeout is longer than this.',
    parameter: 'electionTimeoutMaxMs',
  },
  ...[2, 3, 4, 5].map(createCandidacyAction),
];
