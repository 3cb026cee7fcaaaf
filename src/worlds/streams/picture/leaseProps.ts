import type { Point } from '#engine/scene/parts/box.ts';
import type { LeaseCardProps } from '#engine/scene/shapes/leaseCards.ts';
import { MAX_COLUMNS, type Note, type PartitionRecord } from '#engine/scene/shapes/partition.ts';
import type { ShardProps } from '#engine/scene/shapes/shards.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import { EMPTY_RESULT_STORE } from '../../common/model/resultStore.ts';
import { getTimerProgress } from '../../common/picture/sceneHelpers.ts';
import { type LeaseTakes, leaseTakesMetric } from '../model/metrics/leaseTakes.ts';
import { getLog } from '../model/protocol/broker.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { findOwner, getCommittedOffset, type Member } from '../model/protocol/coordinator.ts';
import type { Partition } from '../model/protocol/records.ts';
import { getGroup, getTopics } from '../model/queries.ts';
import { type Context, getConsumerHue, getShortName } from './consumerProps.ts';
import { findExpiryTimer, formatTimeToExpiry, getOwnership } from './ownership.ts';
import { createRecordMapper } from './recordProps.ts';
import { describeReader, getNames } from './topicProps.ts';

const READ_TWICE: Note = { labels: ['read twice', 'twice'], tone: 'duplicate' };
const READ_TWICE_IGNORED: Note = { labels: ['read twice, stored once', ...READ_TWICE.labels], tone: 'duplicate' };
const READ_AGAIN: Note = { labels: ['read more than twice', 'read again', 'again'], tone: 'duplicate' };

export function getShardsProps(context: Context, partitions: readonly Partition[]): readonly ShardProps[] {
  const { view } = context;
  const toRecord = createRecordMapper(context);
  const { ledger } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;

  /** The outline is kept for a repeat that has happened. One that is to come has only its note. */
  function simplify({ job, note, ...record }: PartitionRecord): PartitionRecord {
    const { times = 0, recognised = 0 } = ledger.get(job.id) ?? {};
    const readCount = times + recognised;
    const plain = { id: job.id, isPoison: job.isPoison, isFaded: job.isFaded, isUnnumbered: true };
    if (readCount < 2) return { ...record, note, job: plain };
    const repeat = readCount > 2 ? READ_AGAIN : times === 1 ? READ_TWICE_IGNORED : READ_TWICE;
    return { ...record, note: repeat, job: { ...plain, frame: 'duplicate' } };
  }

  return partitions.map((partition) => {
    const log = getLog(getTopics(view), partition);
    const committed = getCommittedOffset(getGroup(view), partition);
    const { name, shortName } = getNames(partition, context);
    const records = log.slice(committed - MAX_COLUMNS, committed + MAX_COLUMNS);
    return {
      name,
      shortName,
      committed,
      end: log.endIndex,
      latestJobId: log.slice(log.endIndex - 1, log.endIndex)[0]?.itemId,
      records: records.map((record) => simplify(toRecord(record, partition))),
      alarm: findAlarm(partition, context),
    };
  });
}

/** What keeps a lease's holder from reading. The lease card shows all that concerns the lease itself. */
function findAlarm(partition: Partition, context: Context): Note | undefined {
  const { view } = context;
  const ownership = getOwnership(view, partition);
  const isHeldAlone = ownership.kind === 'read' && ownership.zombies.length === 0;
  if (!isHeldAlone || view.process(BROKER)!.status !== 'up') return undefined;
  const owner = findOwner(getGroup(view), partition)!;
  if (formatTimeToExpiry(owner, view) !== undefined) return undefined;
  const reader = describeReader(partition, ownership, context);
  return reader.tone === undefined ? undefined : reader;
}

type LeaseState = Pick<LeaseCardProps, 'state' | 'tone'>;

function describeHeldLease(partition: Partition, owner: Member, { view, fold }: Context): LeaseState {
  if (view.process(COORDINATOR)!.status !== 'up') return { state: ['not renewed', 'stale'], tone: 'suspect' };
  const left = formatTimeToExpiry(owner, view);
  if (left !== undefined) return { state: [`expires in ${left}`, `${left} left`, left], tone: 'suspect' };
  const take = fold<LeaseTakes>(leaseTakesMetric.id)[partition];
  const renewedMicros = findExpiryTimer(owner, view)?.startedMicros ?? 0;
  if (take === undefined || take.atMicros < renewedMicros) return { state: ['renewed'], tone: undefined };
  return {
    state: take.isTakeover ? ['just taken over', 'taken over', 'taken'] : ['just taken', 'taken'],
    tone: 'active',
  };
}

/** `ports`: the middle of each consumer's left edge. */
export function getLeaseCardProps(
  partition: Partition,
  context: Context,
  ports: ReadonlyMap<Address, Point>,
): LeaseCardProps {
  const { view } = context;
  const owner = findOwner(getGroup(view), partition);
  const ownership = getOwnership(view, partition);
  const tie = (kind: LeaseCardProps['ties'][number]['kind'], address: Address) => {
    const to = ports.get(address);
    return to === undefined ? [] : [{ kind, hue: getConsumerHue(address), to }];
  };
  const zombies = ownership.zombies.flatMap((address) => tie('zombie', address));
  if (owner === undefined)
    return { owner: undefined, state: ['free'], tone: 'suspect', validity: undefined, ties: zombies };
  const { address } = owner;
  const isReading =
    ownership.kind === 'read' && ownership.by.status === 'up' && areConnected(view.rules(), address, BROKER);
  return {
    owner: { name: formatAddress(address), shortName: getShortName(address), hue: getConsumerHue(address) },
    ...describeHeldLease(partition, owner, context),
    validity: getTimerProgress(view.process(COORDINATOR)!, findExpiryTimer(owner, view)),
    ties: [...tie(isReading ? 'reads' : 'stale', address), ...zombies],
  };
}
