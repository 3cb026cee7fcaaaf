import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { findNetworkObstacle, findProcessObstacle, type Obstacle } from '#engine/narration/obstacles.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { findSubmissionImpediments } from '../../../common/explanations/jobExplanations.ts';
import { afterFaults, withFaults } from '../../../common/explanations/jobImpediments.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { usesLeases } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { getCurrentRecord } from '../../model/protocol/consumer.ts';
import { findOwner } from '../../model/protocol/coordinator.ts';
import { formatPartition, type Partition, RETRY_TOPIC } from '../../model/protocol/records.ts';
import { type Consumer, getGroup, getLiveConsumers } from '../../model/queries.ts';
import type { AnyEntry } from '../../model/types.ts';
import { getWaitFloorMs } from '../waitFloor.ts';
import { type BacklogCauses, findBacklogCauses } from './backlogs.ts';
import { explainDelay, explainRepeatedBatch } from './delays.ts';
import { describeBlock, describeJump } from './failures.ts';
import { findForward, isAboutRecord, isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';
import { findPartitionImpediments } from './impediments.ts';
import { explainFreeLease } from './leases.ts';
import { type Append, describePlace } from './places.ts';
import { explainAbsence, explainPendingRebalance } from './rebalances.ts';

/* What a record in the log waits for now, or has waited for. */

const HUBS: readonly Address[] = [BROKER, COORDINATOR, RESULT_STORE];

/** The faults that keep a consumer from its work now. Without a consumer, those that stop them all. */
export function findObstacles(consumer: Address | undefined, run: StreamsHistory): Obstacle[] {
  const obstacles = [
    ...[...HUBS, ...(consumer === undefined ? [] : [consumer])].map((address) => findProcessObstacle(address, run)),
    ...HUBS.map((hub) => (consumer === undefined ? undefined : findNetworkObstacle(consumer, hub, run))),
  ];
  return [...new Map(obstacles.flatMap((obstacle) => (obstacle ? [[obstacle.text, obstacle] as const] : []))).values()];
}

/** The failing record or missing offset at which a consumer is stuck in a partition. */
export function findStop({ address, data }: Consumer, partition: Partition, run: StreamsHistory) {
  const last = run.last(
    ['partitionBlocked', 'pollFailed', 'workFinished', 'recordSkipped', 'positionReset'],
    (entry) => isAt(address)(entry) && entry.data.partition === partition,
  );
  if (last?.kind !== 'partitionBlocked' && last?.kind !== 'pollFailed') return undefined;
  const owned = data?.partitions.find((candidate) => candidate.partition === partition);
  const isRetried = data?.batch
    .slice(data.batchIndex)
    .some((record) => record.partition === partition && record.offset === last.data.offset);
  return owned?.position === last.data.offset || isRetried ? last : undefined;
}

export function describeActivity(
  { address, state, data }: Consumer,
  run: StreamsHistory,
): ExplanationSentence | undefined {
  const name = run.capitalisedName(address);
  if (state === 'committing') return cite(`${name} waits for the coordinator to accept its commit.`);
  const record = data && getCurrentRecord(data);
  return record && cite(`${name} is busy with record ${record.itemId} of ${formatPartition(record.partition)}.`);
}

function explainNoReader(partition: Partition, run: StreamsHistory): ExplanationSentence {
  const group = getGroup(run.recorded.end);
  const owner = findOwner(group, partition);
  const getWhy = () => {
    if (usesLeases(run.recorded.end.parameters))
      return owner === undefined
        ? explainFreeLease(partition, run)
        : joinSentences(cite(`${run.capitalisedName(owner.address)} holds its lease.`), explainAbsence(owner, run));
    if (group.isRebalancing) return explainPendingRebalance(run);
    if (group.members.length === 0) {
      const down = run.last(
        'crashed',
        ({ address }) =>
          run.recorded.end.process(address)?.kind === 'consumer' && findProcessFault(address, run)?.kind === 'crashed',
      );
      return joinSentences(cite('The group has no members.'), down && run.explainFault(down));
    }
    if (owner === undefined) return cite('It gets an owner in the next rebalance.');
    return joinSentences(
      cite(`The coordinator has given it to ${run.name(owner.address)}.`),
      explainAbsence(owner, run),
    );
  };
  return joinSentences(cite(`Nobody reads ${formatPartition(partition)} now.`), getWhy());
}

function explainQueue(itemId: number, reader: Consumer, run: StreamsHistory): ExplanationSentence {
  if (reader.data && getCurrentRecord(reader.data)?.itemId === itemId) return describeActivity(reader, run)!;
  const name = run.name(reader.address);
  if (reader.state === 'committing') return cite(`Record ${itemId} waits for ${name}, which waits for its commit.`);
  return cite(`Record ${itemId} waits for ${name}, which reads one record at a time.`);
}

export function explainWait(append: Append, run: StreamsHistory): StreamsReason {
  const { itemId, offset } = append.data;
  const view = run.recorded.end;
  const isRetried = findForward(itemId, 'retryTopic', run) !== undefined;
  const partition = isRetried ? RETRY_TOPIC : append.data.partition;
  const consumers = getLiveConsumers(view);
  const owner = findOwner(getGroup(view), partition)?.address;
  const holder = consumers.find(({ data }) =>
    data?.batch.slice(data.batchIndex).some((record) => record.itemId === itemId),
  );
  const readers = consumers.filter(({ data }) => data?.partitions.some((owned) => owned.partition === partition));
  const reader =
    holder ?? readers.find(({ address }) => address === owner) ?? readers.find(({ status }) => status === 'up');
  const obstacles = findObstacles(reader?.address ?? owner, run);
  const stop = reader && findStop(reader, partition, run);

  const getDelay = (): ExplanationSentence | undefined => {
    if (isRetried || run.last('diskWiped', isAt(BROKER, append.id)))
      return explainDelay(append, { id: NOW, atMicros: view.nowMicros }, run);
    if (stop?.kind === 'partitionBlocked' && stop.data.offset <= offset) return describeBlock(stop, run);
    if (stop?.kind === 'pollFailed') return describeJump(stop, run);
    return explainRepeatedBatch(append, NOW, run);
  };
  const delay = getDelay();
  // The consumer has gone back to a record that failed, which doesn't mean that it has never fetched it.
  const isBlocking = stop?.kind === 'partitionBlocked' && stop.data.offset === offset;
  const state =
    reader === undefined
      ? explainNoReader(partition, run)
      : (isRetried || isBlocking) && holder === undefined
        ? undefined
        : explainQueue(itemId, reader, run);
  const getCauses = (): BacklogCauses => {
    if (isRetried) return { present: [], faults: findPartitionImpediments(partition, run, append.id, NOW) };
    // Behind a poison message, the record would wait without any earlier fault, and at any load.
    if (stop?.kind === 'partitionBlocked' && stop.data.offset <= offset) return { present: [], faults: [] };
    return findBacklogCauses(append, run);
  };
  const { present, past, faults } = getCauses();
  const unsaid = obstacles.filter(({ text }) => ![state, delay].some((step) => step?.text.includes(text)));
  return {
    kind: 'wait',
    question: `Why does record ${itemId} wait?`,
    sentences: afterFaults([past, joinSentences(...unsaid, delay, ...present), state], faults, run),
  };
}

/** Undefined unless a record that is done has waited longer than in a healthy group. */
export function explainPastWait(append: Append, result: AnyEntry, run: StreamsHistory): StreamsReason | undefined {
  const { itemId } = append.data;
  const created = run.first('itemCreated', isAboutRecord(itemId)) ?? append;
  const isLong = (from: AnyEntry) =>
    getEntryMs(result) - getEntryMs(from) >= getWaitFloorMs(run.recorded.end.parameters);
  if (!isLong(created)) return undefined;
  const delay = isLong(append) ? explainDelay(append, result, run) : undefined;
  return {
    kind: 'trouble',
    question: `Why did record ${itemId} wait?`,
    sentences: afterFaults([delay, describePlace(append)], findSubmissionImpediments(itemId, run, append.id), run),
  };
}

/** A record that the broker has not appended. */
export function explainUnsent(itemId: number, run: StreamsHistory): StreamsReason | undefined {
  const created = run.last('itemCreated', ({ data }) => data.itemId === itemId);
  if (created === undefined) return undefined;
  const producer = created.address;
  const isPending = getProcesses(run.recorded.end, 'producer').some(({ data }) =>
    data?.pending.some(({ item }) => item.id === itemId),
  );
  const statement = cite(`Record ${itemId} has not reached the log.`, created);
  if (!isPending) {
    const crash = run.first('crashed', isAt(producer, created.id));
    return {
      kind: 'neutral',
      question: `What became of record ${itemId}?`,
      sentences: withFaults(
        [statement, crash ? run.explainFault(crash) : cite('The producer has given up on it.')],
        findSubmissionImpediments(itemId, run, (crash ?? run.last('submissionFailed', isAboutRecord(itemId)))?.id),
        run,
      ),
    };
  }
  const obstacles = [
    findProcessObstacle(BROKER, run),
    findProcessObstacle(producer, run),
    findNetworkObstacle(producer, BROKER, run),
  ].flatMap((obstacle) => obstacle ?? []);
  return {
    kind: 'wait',
    question: `Why does record ${itemId} wait?`,
    sentences: afterFaults(
      [joinSentences(...obstacles), joinSentences(statement, cite('The producer keeps sending it.'))],
      findSubmissionImpediments(itemId, run),
      run,
    ),
  };
}
