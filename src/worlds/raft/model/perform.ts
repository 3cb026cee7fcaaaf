import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, CommandOf, CommandOutcome } from '#engine/simulation/kernel/types.ts';
import type { RaftCommand, ServerCommand, WorkloadCommand } from './protocol/index.ts';
import { findHighestTermLeader, resolveReplicatedQueueRole } from './roles.ts';
import type { RaftProcess, RaftView, ReplicatedQueue } from './types.ts';

type CommandNamed<Verb extends RaftCommand['do']> = Extract<RaftCommand, { do: Verb }>;
type LeaderVerb = 'transfer' | 'addServer' | 'removeServer';
type Resolve = (target: string) => RaftProcess | undefined;

/** Routes a command of this world to a process, or says why nothing happens. */
export function performReplicatedQueueCommand(
  command: CommandOf<ReplicatedQueue>,
  view: RaftView,
  random: () => number,
): CommandOutcome {
  const resolve: Resolve = (target) => {
    const address = view.process(target) ? target : resolveReplicatedQueueRole(target, view, random);
    return address === undefined ? undefined : view.process(address);
  };
  switch (command.do) {
    case 'elect':
    case 'transfer':
    case 'addServer':
    case 'removeServer':
      return routeToCluster(command, resolve(command.target), view);
    case 'hangDisk':
    case 'freeDisk':
      return routeToDisk(command, resolve(command.target));
    case 'submit':
    case 'read':
    case 'write':
      return routeToClient(command, resolve, view);
    default:
      return { missed: `this world has no command ${command.do}` };
  }
}

const deliver = (to: Address, command: ServerCommand | WorkloadCommand): CommandOutcome => ({
  deliver: [{ to, command }],
});

function routeToCluster(
  command: CommandNamed<'elect' | LeaderVerb>,
  target: RaftProcess | undefined,
  view: RaftView,
): CommandOutcome {
  if (target === undefined) return { missed: `there is no ${command.target} at this moment` };
  const { address } = target;
  if (target.kind !== 'server') return { missed: `${address} is not a server` };
  if (command.do === 'elect') {
    if (target.state === 'leader') return { missed: `${address} is the leader already` };
    return deliver(address, { do: 'elect' });
  }
  const leader = findHighestTermLeader(getProcesses(view, 'server').filter(({ status }) => status !== 'crashed'));
  if (leader === undefined) return { missed: 'there is no leader at this moment' };
  const missed = getMissedReason(command.do, address, leader);
  if (missed !== undefined) return { missed };
  return deliver(
    leader.address,
    command.do === 'transfer' ? { do: command.do, to: address } : { do: command.do, server: address },
  );
}

function routeToDisk(
  { target, ...command }: CommandNamed<'hangDisk' | 'freeDisk'>,
  process: RaftProcess | undefined,
): CommandOutcome {
  if (process === undefined) return { missed: `there is no ${target} at this moment` };
  const { address, kind, status, data } = process;
  if (kind !== 'server') return { missed: `${address} is not a server` };
  if (status === 'crashed') return { missed: `${address} is down` };
  const isDiskHung = data!.heldWrites !== undefined;
  if (isDiskHung === (command.do === 'hangDisk'))
    return { missed: `the disk of ${address} ${isDiskHung ? 'hangs' : 'works'} already` };
  return deliver(address, command);
}

/** Why the command has no effect; undefined if it should go to the leader. */
function getMissedReason(verb: LeaderVerb, address: Address, leader: RaftProcess<'server'>): string | undefined {
  const { voters, learners } = leader.data!.configuration;
  const isMember = voters.includes(address) || learners.includes(address);
  switch (verb) {
    case 'transfer':
      if (address === leader.address) return `${address} is the leader already`;
      return voters.includes(address) ? undefined : `${address} has no vote in the cluster`;
    case 'addServer':
      return voters.includes(address) ? `${address} belongs to the cluster already` : undefined;
    case 'removeServer':
      return isMember ? undefined : `${address} does not belong to the cluster`;
  }
}

function routeToClient(
  { client: target, ...command }: CommandNamed<'submit' | 'read' | 'write'>,
  resolve: Resolve,
  view: RaftView,
): CommandOutcome {
  const client = target === undefined ? getFirstClient(view) : resolve(target);
  if (client === undefined) return { missed: `there is no ${target ?? 'client'}` };
  if (client.kind !== 'client') return { missed: `${client.address} is not a client` };
  const { at, ...request } = command;
  if (at === undefined) return deliver(client.address, request);
  const server = resolve(at);
  if (server === undefined) return { missed: `there is no ${at} at this moment` };
  return deliver(client.address, { ...request, at: server.address });
}

/** The first client that is up. If all of them are down, the first one. */
function getFirstClient(view: RaftView): RaftProcess | undefined {
  const clients = getProcesses(view, 'client');
  return clients.find(({ status }) => status === 'up') ?? clients[0];
}
