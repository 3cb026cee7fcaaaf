import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { ProcessOf } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { type BrokerDisk, EMPTY_TOPICS, getLog } from './protocol/broker.ts';
import { COORDINATOR } from './protocol/constants.ts';
import { type Group, getCommittedOffset, NEW_COORDINATOR } from './protocol/coordinator.ts';
import { listPartitions, type Partition, RETRY_TOPIC } from './protocol/records.ts';
import type { Streams, View } from './types.ts';

/*
 * Questions about a run at one instant. The logs and the group are read from disk, so they are there during a crash, too.
 */

export type Consumer = ProcessOf<Streams, 'consumer'>;

export const getTopics = (view: View): BrokerDisk => getProcess(view, BROKER)?.disk ?? EMPTY_TOPICS;

export const getGroup = (view: View): Group => getProcess(view, COORDINATOR)?.disk ?? NEW_COORDINATOR.group;

/** The consumers that are up or paused. */
export const getLiveConsumers = (view: View): Consumer[] =>
  getProcesses(view, 'consumer').filter(({ status }) => status !== 'crashed');

/** The consumers that crashed or have stopped. */
export const getDownConsumers = (view: View): Consumer[] =>
  getProcesses(view, 'consumer').filter(({ status }) => status === 'crashed');

/** The live consumers that have not been told to stop. */
export const getStoppableConsumers = (view: View): Consumer[] =>
  getLiveConsumers(view).filter(({ termination }) => termination === undefined);

/** With the retry topic, if the group reads it. */
export function getPartitions(view: View): readonly Partition[] {
  const partitions = listPartitions(view.parameters.partitions);
  return getGroup(view).hasRetryTopic ? [...partitions, RETRY_TOPIC] : partitions;
}

/** The end offset minus the committed offset. */
export const getLag = (view: View, partition: Partition): number =>
  Math.max(0, getLog(getTopics(view), partition).endIndex - getCommittedOffset(getGroup(view), partition));

/** The record that has failed, and that the consumer tries again before all others of the partition. */
export function findBlocker(consumer: Consumer, partition: Partition, view: View): number | undefined {
  const { data } = consumer;
  if (data === undefined || view.parameters.onFailure !== 'block') return undefined;
  const { position } = data.partitions.find((owned) => owned.partition === partition)!;
  const next =
    data.batch.slice(data.batchIndex).find((record) => record.partition === partition) ??
    getLog(getTopics(view), partition).get(position);
  return next !== undefined && data.failures[next.itemId] !== undefined ? next.itemId : undefined;
}

/** The blocked partitions, each with the record that blocks it. The latest record comes last. */
export function listBlockages(view: View) {
  const blockages = getLiveConsumers(view).flatMap((consumer) =>
    (consumer.data?.partitions ?? []).flatMap(({ partition }) => {
      const recordId = findBlocker(consumer, partition, view);
      return recordId === undefined ? [] : { partition, recordId };
    }),
  );
  return blockages.sort((a, b) => a.recordId - b.recordId);
}
