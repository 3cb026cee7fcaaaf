import type { Micros } from '#engine/simulation/kernel/types.ts';

/** The retry topic has a single partition. */
export const RETRY_TOPIC = 'retry';

/** A partition of the record topic, from 0, or the retry topic. */
export type Partition = number | typeof RETRY_TOPIC;

export type PartitionOffset = Readonly<{ partition: Partition; offset: number }>;

/** `lease` tells two tenures apart, like KCL's concurrency token. It comes from the clock, so it rises even after a wipe. */
export type LeasedOffset = PartitionOffset & Readonly<{ lease?: number }>;

/** A record in a log. `failures` is a header that retries and dead letters carry. */
export type LogRecord = PartitionOffset &
  Readonly<{ itemId: number; customer: string; appendedMicros: Micros; failures: number }>;

/** Undefined if the partition is not listed. */
export const findOffset = (offsets: readonly PartitionOffset[], partition: Partition): number | undefined =>
  offsets.find((entry) => entry.partition === partition)?.offset;

/** 0, 1, … for a topic with this many partitions. */
export const listPartitions = (count: number): number[] => Array.from({ length: count }, (_, partition) => partition);

/** "partition 2", "the retry topic". */
export const formatPartition = (partition: Partition): string =>
  partition === RETRY_TOPIC ? 'the retry topic' : `partition ${partition}`;
