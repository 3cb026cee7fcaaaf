import { formatExactMs } from '#common/format/duration.ts';
import {
  type Backlog,
  findSlowWait,
  findStoppedWait,
  findUnreachableWait,
  IN_PROGRESS,
  inState,
  type MeterQuestion,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { type StreamsTotals, streamsTotals } from '../../model/metrics/totals.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { getCurrentRecord } from '../../model/protocol/consumer.ts';
import { getCommittedOffset } from '../../model/protocol/coordinator.ts';
import { formatPartition, type Partition, RETRY_TOPIC } from '../../model/protocol/records.ts';
import {
  type Consumer,
  findBlocker,
  getGroup,
  getLag,
  getLiveConsumers,
  getPartitions,
  getTopics,
} from '../../model/queries.ts';
import { formatPartitions } from '../wording.ts';
import { findOngoingLoop } from './backlogs.ts';
import type { StreamsHistory } from './history.ts';

const UNCOMMITTED = inState('commit', 'processed but uncommitted', () => [
  'Uncommitted records count as lag, but their work is done, so they keep no user waiting.',
  'A new owner would process them again, though.',
]);

const holdsUpCommit = ({ reason }: Wait): boolean => ['slowProcess', 'stoppedProcess', 'brokenLink'].includes(reason);

/** The records of the lag: from each partition's committed offset to its end. */
export function getBacklog(run: StreamsHistory, { sinceMicros }: MeterQuestion): Backlog {
  const { end } = run.recorded;
  const { open } = run.recorded.fold<StreamsTotals>(streamsTotals.id).tracker;
  const currentIds = getLiveConsumers(end).map(({ data }) => data && getCurrentRecord(data)?.itemId);
  const partitions = getPartitions(end).toSorted((a, b) => getLag(end, b) - getLag(end, a));
  const waits = partitions.flatMap((partition) => {
    const wait = getPartitionWait(partition, run);
    const log = getLog(getTopics(end), partition);
    const firstOffset = getCommittedOffset(getGroup(end), partition);
    return Array.from({ length: getLag(end, partition) }, (_, index) => {
      const record = log.get(firstOffset + index);
      if (record === undefined) return inState('commit', 'deleted from the log');
      if (open.get(record.itemId)?.partition !== partition) return holdsUpCommit(wait) ? wait : UNCOMMITTED;
      return wait.reason === 'freeWorker' && currentIds.includes(record.itemId) ? IN_PROGRESS : wait;
    });
  });
  // A loop undoes the work, whatever each record waits for at this instant.
  const explain = () => [findOngoingLoop(run) ?? describeRepeats(run, sinceMicros)];
  return { noun: 'lagging record', waits, explain };
}

/** Undefined unless most of the recent work was done before. */
function describeRepeats(run: StreamsHistory, sinceMicros: Micros): string | undefined {
  const finished = run.all('workFinished');
  const firstIds = new Map(finished.toReversed().map(({ id, data }) => [data.itemId, id]));
  const recent = finished.filter(({ atMicros }) => atMicros > sinceMicros);
  const repeatCount = recent.filter(({ id, data }) => firstIds.get(data.itemId) !== id).length;
  if (repeatCount < 2 || 2 * repeatCount <= recent.length) return undefined;
  return 'The consumers mostly repeat their work instead of processing new records.';
}

function getPartitionWait(partition: Partition, run: StreamsHistory): Wait {
  const { end } = run.recorded;
  const owner = getLiveConsumers(end).find(
    ({ status, data }) => status === 'up' && data?.partitions.some((owned) => owned.partition === partition),
  );
  return findStoppedWait(BROKER, run) ?? (owner ? getOwnerWait(owner, partition, run) : getUnownedWait(partition, run));
}

function getUnownedWait(partition: Partition, run: StreamsHistory): Wait {
  const { members, isRebalancing } = getGroup(run.recorded.end);
  const member = members.find(({ partitions }) => partitions.includes(partition));
  const timeout = formatExactMs(run.setting('sessionTimeoutMs'));
  const explainSession = () => [
    `A silent consumer keeps its partitions until its session times out, after ${timeout}.`,
  ];
  const missing = members.flatMap(({ address, hasJoined }) => (hasJoined ? [] : address));
  const explainRebalance = () =>
    missing.length > 0 ? [`The rebalance waits for ${formatProcesses(missing, run.name)} to rejoin.`] : [];
  return (
    findStoppedWait(COORDINATOR, run) ??
    (member && findStoppedWait(member.address, run, explainSession)) ??
    (isRebalancing
      ? waitsFor('rebalance', 'a rebalance to end', explainRebalance)
      : inState('rebalance', 'in a partition that no consumer reads'))
  );
}

function getOwnerWait(owner: Consumer, partition: Partition, run: StreamsHistory): Wait {
  const { address, state, data } = owner;
  const blockerId = findBlocker(owner, partition, run.recorded.end);
  if (blockerId !== undefined)
    return inState('blocked', `blocked in ${formatPartition(partition)}`, () => [
      `Record ${blockerId} is a poison message. ${run.capitalisedName(address)} retries it, and no later record of its partition may pass.`,
    ]);
  const awaited = { storing: RESULT_STORE, committing: COORDINATOR, joining: COORDINATOR }[state] ?? BROKER;
  const unreachable = findUnreachableWait(address, awaited, run);
  if (unreachable) return unreachable;
  if (state === 'joining') return getUnownedWait(partition, run);
  if (partition === RETRY_TOPIC) return inState('retry', 'in the retry topic');
  const owned = formatPartitions(data!.partitions.map((other) => other.partition));
  const explain = () => [`Only ${run.name(address)} reads ${owned}, one record at a time.`];
  return findSlowWait(address, run, explain) ?? waitsFor('freeWorker', run.name(address), explain);
}
