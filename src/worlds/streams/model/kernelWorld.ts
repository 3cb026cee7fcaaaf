import { clamp } from '#common/utils/math.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type {
  Address,
  Command,
  CommandOf,
  CommandOutcome,
  KernelWorld,
  LinkConditions,
} from '#engine/simulation/kernel/types.ts';
import { createProcessResolver } from '#engine/simulation/scenarios/processes.ts';
import { streamsParameters } from './parameters.ts';
import { processes } from './processes.ts';
import { getLog } from './protocol/broker.ts';
import { COORDINATOR } from './protocol/constants.ts';
import { getCurrentRecord } from './protocol/consumer.ts';
import type { ResetOffsetsCommand, SetOffsetsCommand } from './protocol/messages.ts';
import { listPartitions } from './protocol/records.ts';
import {
  type Consumer,
  getDownConsumers,
  getGroup,
  getLiveConsumers,
  getStoppableConsumers,
  getTopics,
} from './queries.ts';
import type { Streams, View } from './types.ts';

const HOLDER_ROLE_PREFIX = 'holder-of:';

const getLink = (linkMs: number): LinkConditions => ({
  latency: { kind: 'constant', micros: msToMicros(linkMs) },
  lossProbability: 0,
  duplicationProbability: 0,
});

const subscribersByParameter = new Map(streamsParameters.map(({ name, hearers = [] }) => [name, hearers]));

/** The streams world's interface to the kernel. */
export const streamsKernelWorld: KernelWorld<Streams> = {
  id: 'streams',
  processes: createProcessResolver(processes),
  link: (_from, _to, { linkMs }) => getLink(linkMs),
  diskSyncMicros: () => 0,
  pool: { kind: 'consumer', gracePeriodMicros: () => 0 },
  parameterSubscribers: (name) => subscribersByParameter.get(name) ?? [],
  resolveRole,
  perform,
};

const isBusy = ({ data }: Consumer): boolean => data !== undefined && getCurrentRecord(data) !== undefined;

/** Resolves a role to an address. Ties go to the first consumer. */
function resolveRole(role: string, view: View, random: () => number): Address | undefined {
  const consumers = getLiveConsumers(view);
  if (role.startsWith(HOLDER_ROLE_PREFIX)) {
    const id = Number(role.slice(HOLDER_ROLE_PREFIX.length));
    return consumers.find(({ data }) => data?.batch.slice(data.batchIndex).some(({ itemId }) => itemId === id))
      ?.address;
  }
  switch (role) {
    case 'busy-consumer':
      return consumers.find(isBusy)?.address;
    case 'idle-consumer':
      return consumers.find((consumer) => !isBusy(consumer))?.address;
    case 'any-consumer':
      return consumers[Math.floor(random() * consumers.length)]?.address;
    default:
      return undefined;
  }
}

function perform(command: CommandOf<Streams>, view: View): CommandOutcome {
  switch (command.do) {
    case 'submit':
      return { deliver: [{ to: 'producer', command }] };
    case 'resetOffsets':
      return resetOffsets(command, view);
    case 'stopAll':
      return forEach(getStoppableConsumers(view), { ...command, do: 'terminate' }, 'no consumer is running');
    case 'startAll':
      return forEach(getDownConsumers(view), { do: 'restart' }, 'no consumer is down');
    default:
      return { missed: `this world has no command ${command.do}` };
  }
}

const forEach = (consumers: readonly Consumer[], command: Command, missed: string): CommandOutcome =>
  consumers.length === 0
    ? { missed }
    : { expandsTo: consumers.map(({ address }) => ({ ...command, target: address })) };

/**
 * Like Kafka's `ConsumerGroupCommand`, it needs an empty group, because a member's next commit would undo the reset.
 */
function resetOffsets({ offset = 0 }: ResetOffsetsCommand, view: View): CommandOutcome {
  if (getGroup(view).members.length > 0) return { missed: 'the group still has members, so stop all consumers first' };
  const offsets = listPartitions(view.parameters.partitions).map((partition) => {
    const { firstIndex, endIndex } = getLog(getTopics(view), partition);
    return { partition, offset: clamp(offset, firstIndex, endIndex) };
  });
  const command: SetOffsetsCommand = { do: 'resetOffsets', offsets };
  return { deliver: [{ to: COORDINATOR, command }] };
}
