import { formatList } from '#common/utils/text.ts';
import { getStatusLabel, getStatusTone } from '#engine/scene/faults.ts';
import { MAX_COLUMNS, type Note, type PartitionProps, type Reader } from '#engine/scene/shapes/partition.ts';
import type { Outlet, Port, TopicProps } from '#engine/scene/shapes/topic.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { usesLeases } from '../model/parameters.ts';
import { getLog } from '../model/protocol/broker.ts';
import { findOwner, getCommittedOffset } from '../model/protocol/coordinator.ts';
import { getCustomers, getPartition } from '../model/protocol/partitioner.ts';
import { type Partition, RETRY_TOPIC } from '../model/protocol/records.ts';
import { findBlocker, getGroup, getTopics } from '../model/queries.ts';
import type { View } from '../model/types.ts';
import { type Context, getConsumerHue, getRemovals, getShortName } from './consumerProps.ts';
import { findHeld, findSoleHeir, formatTimeToExpiry, getOwnership, type Ownership } from './ownership.ts';
import { createRecordMapper } from './recordProps.ts';

/** `ports`: the left edge of each consumer, which its partitions share. */
export function getPartitionsProps(
  context: Context,
  partitions: readonly Partition[],
  ports: ReadonlyMap<Address, Port>,
): TopicProps['partitions'] {
  const { view } = context;
  const toRecord = createRecordMapper(context);
  const rows = partitions.map((partition) => {
    const ownership = getOwnership(view, partition);
    const reader = describeReader(partition, ownership, context);
    return { partition, reader, ties: getTies(ownership, view).filter(({ address }) => ports.has(address)) };
  });
  const allTies = rows.flatMap(({ ties }) => ties);
  return rows.map(({ partition, reader, ties }, i) => {
    const log = getLog(getTopics(view), partition);
    const committed = getCommittedOffset(getGroup(view), partition);
    return {
      ...getNames(partition, context),
      // As a key, the photo id is on the card. The line below the cards then says whose they are.
      keyHeading: view.parameters.key === 'photo' ? 'from' : 'key',
      isAnnotated: i === 0,
      reader: shortenRepeat(
        reader,
        rows.slice(0, i).map((row) => row.reader),
      ),
      start: log.firstIndex,
      committed,
      end: log.endIndex,
      latestJobId: log.slice(log.endIndex - 1, log.endIndex)[0]?.itemId,
      records: log.slice(committed - MAX_COLUMNS, committed + MAX_COLUMNS).map((record) => toRecord(record, partition)),
      isMinor: partition === RETRY_TOPIC,
      outlets: ties.map((tie): Outlet => {
        const { x, top, bottom } = ports.get(tie.address)!;
        const sharing = allTies.filter(({ address }) => address === tie.address);
        const height = (bottom - top) / sharing.length;
        const from = top + sharing.indexOf(tie) * height;
        return { kind: tie.kind, hue: getConsumerHue(tie.address), port: { x, top: from, bottom: from + height } };
      }),
    };
  });
}

/** What a partition further up has said in full is only hinted at. */
function shortenRepeat(reader: Reader, above: readonly Reader[]): Reader {
  const { labels, isRoutine } = reader;
  // The last two labels are the consumer's name and its short form.
  if (isRoutine && above.length > 0) return { ...reader, labels: labels.slice(-2) };
  const isRepeat = above.some((other) => other.labels[0] === labels[0]);
  return isRepeat ? { ...reader, labels: labels.slice(-1) } : reader;
}

type Tie = { readonly kind: Outlet['kind']; readonly address: Address };

function getTies(ownership: Ownership, view: View): Tie[] {
  const zombies = ownership.zombies.map((address): Tie => ({ kind: 'zombie', address }));
  if (ownership.kind === 'read') {
    const { address } = ownership.by;
    // The cut link is drawn in its place.
    return areConnected(view.rules(), address, BROKER) ? [{ kind: 'reads', address }, ...zombies] : zombies;
  }
  if (ownership.kind === 'absent') return [{ kind: 'stale', address: ownership.address }, ...zombies];
  const heir = ownership.kind === 'assigned' ? ownership.address : findSoleHeir(view);
  return heir === undefined ? zombies : [{ kind: 'next', address: heir }, ...zombies];
}

export function getNames(
  partition: Partition,
  { view: { parameters }, terms }: Context,
): Pick<PartitionProps, 'name' | 'shortName' | 'contents'> {
  if (partition === RETRY_TOPIC) return { name: 'retry topic', shortName: 'retry', contents: ['records that failed'] };
  const initial = applyTerms({ terms }, 'Partition').charAt(0);
  const names = { name: `partition ${partition}`, shortName: `${initial}${partition}` };
  if (parameters.key === 'photo')
    return { ...names, contents: partition === 0 ? ['key: the photo id', 'key: photo id'] : [''] };
  const customers = getCustomers(parameters.partitions).filter(
    (customer) => getPartition(customer, parameters.partitions) === partition,
  );
  if (customers.length === 0) return { ...names, contents: ['no key leads here'] };
  const list = formatList(customers);
  return { ...names, contents: [partition === 0 ? `records of ${list}` : list, customers.join(', ')] };
}

/** Undefined for a lease that is being renewed and used. */
function describeLease(partition: Partition, { kind, zombies }: Ownership, view: View): Note | undefined {
  const group = getGroup(view);
  const owner = findOwner(group, partition);
  if (owner === undefined) return { labels: ['its lease is free', 'lease free', 'free'], tone: 'suspect' };
  const [name, short] = [formatAddress(owner.address), getShortName(owner.address)];
  const left = formatTimeToExpiry(owner, view);
  if (left !== undefined) {
    return { labels: [`lease of ${name} expires in ${left}`, `expires in ${left}`, left], tone: 'suspect' };
  }
  const zombie = zombies.find((address) => address !== owner.address);
  if (zombie !== undefined) {
    const labels = [
      `lease: ${name}; ${formatAddress(zombie)} still reads`,
      `${short}, and still ${getShortName(zombie)}`,
      'two readers',
    ];
    return { labels, tone: 'suspect' };
  }
  return kind === 'assigned'
    ? { labels: [`lease: ${name}`, `lease: ${short}`, short], hue: getConsumerHue(owner.address) }
    : undefined;
}

/** Who reads a partition, or why nobody does. */
export function describeReader(partition: Partition, ownership: Ownership, context: Context): Reader {
  const { view } = context;
  const broker = view.process(BROKER)!;
  if (broker.status !== 'up')
    return { labels: [`broker ${getStatusLabel(broker)}`, getStatusLabel(broker)], tone: getStatusTone(broker) };
  const warn = (...labels: string[]): Note => ({ labels, tone: 'suspect' });
  const alarm = (...labels: string[]): Note => ({ labels, tone: 'failed' });
  const describeEnd = (address: Address): string => {
    const process = view.process(address);
    if (process?.status === 'up') return 'has restarted';
    return process === undefined || process.stop === 'exited' ? 'has stopped' : 'crashed';
  };
  const lease = usesLeases(view.parameters) ? describeLease(partition, ownership, view) : undefined;
  if (lease !== undefined) return lease;
  switch (ownership.kind) {
    case 'read': {
      const {
        by,
        zombies: [zombie],
      } = ownership;
      const [name, short] = [formatAddress(by.address), getShortName(by.address)];
      const held = findHeld(by, partition)!;
      if (zombie !== undefined) {
        const claim = `${formatAddress(zombie)} also claims it`;
        return alarm(`${name} owns it; ${claim}`, `${short}, and zombie ${getShortName(zombie)}`, 'two readers');
      }
      if (by.status === 'paused') return warn(`${name} owns it, but is frozen`, `${name} is frozen`, 'frozen');
      if (!areConnected(view.rules(), by.address, BROKER)) return alarm(`${name} can’t reach it`, 'no link');
      const log = getLog(getTopics(view), partition);
      if (held.isPaused && held.position < log.firstIndex) return warn(`${name} is stuck: its offset is gone`, 'stuck');
      const blocker = findBlocker(by, partition, view);
      if (blocker !== undefined && !context.hidesCauses)
        return warn(`blocked: record ${blocker} has failed`, `blocked by record ${blocker}`, 'blocked');
      const labels = usesLeases(view.parameters)
        ? [`lease: ${name}`, `lease: ${short}`]
        : [`only ${name} reads it`, `read by ${name}`, name];
      return { labels: [...labels, short], hue: getConsumerHue(by.address), isRoutine: true };
    }
    case 'absent': {
      const end = `${formatAddress(ownership.address)} ${describeEnd(ownership.address)}`;
      return warn(`${end}, but still owns it`, end, 'no reader');
    }
    case 'revoked':
      return warn(`no owner: ${formatAddress(ownership.address)} had to give it up`, 'given up: no owner', 'no owner');
    case 'assigned': {
      const { address } = ownership;
      return {
        labels: [`goes to ${formatAddress(address)}`, `to ${getShortName(address)}`],
        hue: getConsumerHue(address),
      };
    }
    case 'none': {
      const { members, isRebalancing } = getGroup(view);
      const last = getRemovals(context).findLast(({ partitions }) => partitions.includes(partition))?.consumer;
      if (last === undefined) {
        const reason =
          members.length === 0 ? ': the group is empty' : isRebalancing ? ' until the rebalance ends' : ' yet';
        return warn(`no owner${reason}`, 'no owner');
      }
      const end = (view.process(last)?.status ?? 'crashed') === 'crashed' ? describeEnd(last) : 'was removed';
      return warn(`no owner: ${formatAddress(last)} ${end}`, `no owner: ${getShortName(last)} ${end}`, 'no owner');
    }
  }
}
