import { formatList } from '#common/utils/text.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import { TEACHING_PARTITIONS } from '../model/parameters.ts';
import { formatPartition, type Partition, type PartitionOffset, RETRY_TOPIC } from '../model/protocol/records.ts';

/** "records 5, 7 and 9". More than four become a count. */
export const formatRecords = (ids: readonly number[]): string => formatJobs(ids, 'record');

/** "partitions 0 and 1", "partition 2 and the retry topic", "no partition". More than six become a count. */
export function formatPartitions(partitions: readonly Partition[]): string {
  if (partitions.length < 2) return partitions.map(formatPartition)[0] ?? 'no partition';
  const numbers = partitions.filter((partition) => partition !== RETRY_TOPIC).sort((a, b) => a - b);
  if (numbers.length > TEACHING_PARTITIONS)
    return `${numbers.length} partitions${partitions.includes(RETRY_TOPIC) ? ` and ${formatPartition(RETRY_TOPIC)}` : ''}`;
  const names = partitions.includes(RETRY_TOPIC) ? [...numbers, formatPartition(RETRY_TOPIC)] : numbers;
  return `${numbers.length === 1 ? 'partition' : 'partitions'} ${formatList(names)}`;
}

/** "offset 3 of partition 0 and offset 2 of partition 1". */
export const formatOffsets = (offsets: readonly PartitionOffset[]): string =>
  formatList(offsets.map(({ partition, offset }) => `offset ${offset} of ${formatPartition(partition)}`));

/** "the lease of partition 2", "the leases of partitions 2 and 3". */
export const formatLeases = (partitions: readonly Partition[]): string =>
  `the ${partitions.length === 1 ? 'lease' : 'leases'} of ${formatPartitions(partitions)}`;
