import { formatExactMs } from '#common/format/duration.ts';
import { getStatusLabel, getStatusTone } from '#engine/scene/faults.ts';
import type { Tone } from '#engine/scene/scene.ts';
import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import type { ConsumerGroupProps, ConsumerProps } from '#engine/scene/shapes/consumerGroup.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getTimerProgress } from '../../common/picture/sceneHelpers.ts';
import { type RemovedConsumer, removalsMetric } from '../model/metrics/removals.ts';
import { usesLeases } from '../model/parameters.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { getCurrentRecord } from '../model/protocol/consumer.ts';
import { type Consumer, getGroup } from '../model/queries.ts';
import type { Streams, View } from '../model/types.ts';
import { findSoleHeir, formatTimeToExpiry, isMember, isRightfulHolder } from './ownership.ts';

export type Context = SceneContext<Streams>;

/** OKLCH hues in degrees. Reds and oranges are kept for problems. */
const HUES = [290, 200, 125, 250, 330, 95, 170, 310, 225, 145, 270, 350];

const getNumber = (address: Address): number => Number(address.slice(address.lastIndexOf('-') + 1));
export const getConsumerHue = (address: Address): number => HUES[(getNumber(address) - 1) % HUES.length]!;
export const getShortName = (address: Address): string => `C${getNumber(address)}`;
export const getRemovals = ({ fold }: Context): readonly RemovedConsumer[] => fold(removalsMetric.id);

/** The members that a rebalance waits for. */
export const getAwaited = (view: View): Address[] => {
  const { isRebalancing, members } = getGroup(view);
  return isRebalancing ? members.filter(({ hasJoined }) => !hasJoined).map(({ address }) => address) : [];
};

const GROUP_TITLE = ['group coordinator', 'coordinator', 'group'];

export function getGroupProps(view: View): Omit<ConsumerGroupProps, 'framePx'> {
  const { generation: number, members, isRebalancing } = getGroup(view);
  const coordinator = view.process(COORDINATOR)!;
  if (usesLeases(view.parameters)) {
    const title = ['lease store', 'leases'];
    const of = (state: readonly string[], tone: Tone | undefined) => ({
      title,
      state,
      generation: [],
      summary: state,
      tone,
    });
    if (coordinator.status !== 'up') return of([getStatusLabel(coordinator)], getStatusTone(coordinator));
    // A small picture has no room for this on the partitions.
    const [left] = members.flatMap((member) => formatTimeToExpiry(member, view) ?? []);
    if (left !== undefined) return of([`expires in ${left}`, `${left} left`, left], 'suspect');
    return of([`expiry ${formatExactMs(view.parameters.sessionTimeoutMs)}`], undefined);
  }
  const shown = isRebalancing ? `${number} → ${number + 1}` : number;
  const generation = [`generation ${shown}`, `gen. ${shown}`, `gen. ${number}`];
  const of = (state: readonly string[], tone: Tone) => ({
    title: GROUP_TITLE,
    state,
    generation,
    summary: state,
    tone,
  });
  if (coordinator.status !== 'up') {
    const status = getStatusLabel(coordinator);
    return of([`coordinator ${status}`, status], getStatusTone(coordinator)!);
  }
  if (members.length === 0) return of(['empty'], 'waiting');
  if (!isRebalancing)
    return {
      title: GROUP_TITLE,
      state: ['stable'],
      generation,
      summary: [`stable · ${generation[0]}`, ...generation],
      tone: undefined,
    };
  const awaited = getAwaited(view).map(getShortName).join(', ');
  const waits = awaited === '' ? [] : [`rebalance awaits ${awaited}`];
  return { ...of(['rebalancing'], 'suspect'), summary: [...waits, 'rebalancing'] };
}

/** `spoken` is for screen readers, if the first label won't do. */
type Activity = Pick<ConsumerProps, 'labels' | 'tone'> & { readonly spoken?: string };

export function getActivity(consumer: Consumer, view: View): Activity {
  const { state, data, status } = consumer;
  if (status !== 'up' || data === undefined)
    return { labels: [getStatusLabel(consumer)], tone: getStatusTone(consumer) };
  // Between close neighbours, there is no room for a tag that says so.
  if (consumer.termination !== undefined) return { labels: ['draining'], tone: 'suspect' };
  const tone = isMember(consumer, getGroup(view)) ? 'working' : 'failed';
  switch (state) {
    case 'working':
      return { labels: ['works'], spoken: 'working', tone };
    case 'storing':
      return { labels: ['stores'], spoken: 'storing', tone };
    case 'forwarding':
      return { labels: ['forwards', 'fails'], spoken: 'forwarding', tone: 'failed' };
    case 'committing':
      return { labels: ['commits', 'saves'], spoken: 'committing', tone: 'active' };
    case 'joining':
      return data.generation === undefined
        ? { labels: ['joins'], spoken: 'joining', tone: 'suspect' }
        : { labels: ['rejoins'], spoken: 'rejoining', tone: 'suspect' };
    case 'polling':
      if (data.partitions.length === 0) return { labels: ['idle'], tone: undefined };
      return data.partitions.every(({ isPaused }) => isPaused)
        ? { labels: ['blocked'], tone: 'suspect' }
        : { labels: ['polls'], spoken: 'polling', tone: undefined };
    default:
      return { labels: ['stops'], spoken: 'stopping', tone: undefined };
  }
}

type ConsumerNote = ConsumerProps['note'];

const note = (first: string, second: string, short: string, tone: Tone): ConsumerNote => ({
  lines: [first, second],
  short,
  tone,
});

function describeRemoval({ reason }: RemovedConsumer, { parameters }: View): string {
  if (reason === 'sessionTimeout') return `no heartbeat for ${formatExactMs(parameters.sessionTimeoutMs)}:`;
  if (reason === 'pollTimeout') return `no poll for ${formatExactMs(parameters.maxPollIntervalMs)}:`;
  return reason === 'closed' ? 'stopped cleanly:' : 'too late to rejoin:';
}

function getLeaseNote(consumer: Consumer, view: View): ConsumerNote {
  const group = getGroup(view);
  const held = consumer.data?.partitions.map(({ partition }) => partition) ?? [];
  const lost = held.filter((partition) => !isRightfulHolder(consumer, partition, group));
  if (lost.length > 0)
    return note(
      'has lost its lease on',
      `${lost.length > 1 ? 'partitions' : 'partition'} ${lost.join(', ')}`,
      'lease lost',
      'suspect',
    );
  const holdsLeases = group.members.some(
    ({ address, partitions }) => address === consumer.address && partitions.length > 0,
  );
  if (holdsLeases)
    return isSilent(consumer, view)
      ? note('its leases are valid', 'until they expire', 'leases valid', 'soft')
      : undefined;
  return consumer.status === 'up' && consumer.state === 'polling'
    ? note('it holds', 'no lease', 'no lease', 'soft')
    : undefined;
}

/** What the group makes of a consumer, where that is not obvious. */
function getNote(consumer: Consumer, context: Context): ConsumerNote {
  const { view } = context;
  if (usesLeases(view.parameters)) return getLeaseNote(consumer, view);
  const { address, data, status, state } = consumer;
  const group = getGroup(view);
  const removal = getRemovals(context).find((candidate) => candidate.consumer === address);
  const held = data?.partitions.map(({ partition }) => partition) ?? [];
  if (data !== undefined && !isMember(consumer, group) && held.length > 0)
    return data.membership === 'lost' && removal !== undefined
      ? note(describeRemoval(removal, view), 'removed, still working', 'removed', 'failed')
      : note(
          'zombie: thinks it still',
          `owns ${held.length > 1 ? 'partitions' : 'partition'} ${held.join(', ')}`,
          'zombie',
          'failed',
        );
  if (!group.members.some((member) => member.address === address))
    return removal === undefined || status === 'up'
      ? undefined
      : note(
          describeRemoval(removal, view),
          'out of the group',
          removal.reason === 'closed' ? 'has left' : 'removed',
          'soft',
        );
  if (getAwaited(view).includes(address))
    return note(
      'the rebalance',
      status === 'up' && isMember(consumer, group) ? 'waits for its next poll' : 'waits for it',
      'awaited',
      'suspect',
    );
  if (isSilent(consumer, view)) return note('still in the group:', 'nobody has noticed', 'unnoticed', 'soft');
  if (findSoleHeir(view) === address)
    return note('will take over from', 'the committed offsets', 'next owner', 'active');
  if (state === 'polling' && held.length === 0 && !group.isRebalancing)
    return note('no partition', 'is left for it', 'no partition', 'soft');
  return undefined;
}

const isSilent = ({ status, address }: Consumer, view: View): boolean =>
  status !== 'up' || !areConnected(view.rules(), address, COORDINATOR);

export function getConsumerProps(address: Address, context: Context): ConsumerProps {
  const { view } = context;
  const consumer = getProcess(view, 'consumer', address)!;
  const { data, state, status, timers } = consumer;
  const record = data === undefined || state === 'committing' ? undefined : getCurrentRecord(data);
  const coordinator = view.process(COORDINATOR)!;
  const member = getGroup(view).members.find((candidate) => candidate.address === address && !candidate.hasJoined);
  const session =
    member && status !== 'up' ? coordinator.timers.find(({ name }) => name === `session:${member.id}`) : undefined;
  return {
    name: formatAddress(address),
    shortName: getShortName(address),
    hue: getConsumerHue(address),
    ...getActivity(consumer, view),
    job: record && {
      id: record.itemId,
      isPoison: view.parameters.poisonItems.includes(record.itemId),
      failures: context.isBetOpen ? undefined : data?.failures[record.itemId],
    },
    work:
      status === 'up'
        ? getTimerProgress(
            consumer,
            timers.find(({ name }) => name === 'work'),
          )
        : undefined,
    sessionName: usesLeases(view.parameters) ? 'lease expiry' : 'session timeout',
    session: getTimerProgress(coordinator, session),
    note: getNote(consumer, context),
  };
}
