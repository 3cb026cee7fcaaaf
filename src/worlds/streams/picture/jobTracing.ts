import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import {
  beginAttempt,
  beginSave,
  endSavedAttempt,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../common/picture/jobSpans.ts';
import { type StreamsTotals, streamsTotals } from '../model/metrics/totals.ts';
import { usesLeases } from '../model/parameters.ts';
import type { OffsetChange } from '../model/protocol/facts.ts';
import { type Partition, type PartitionOffset, RETRY_TOPIC } from '../model/protocol/records.ts';
import type { AnyEntry, Streams } from '../model/types.ts';
import { createPartitionWaits } from './partitionWaits.ts';

export const jobTracing: JobTracing<Streams> = {
  createReader,
  findEnding: (job, fold) => toLostEnding(fold<StreamsTotals>(streamsTotals.id).tracker.lost.get(job)),
};

const getBatchTrack = (consumer: Address) => `batch of ${consumer}`;

/** Each consumer has a track, because a zombie works on beside the partition's new owner. */
function createReader(job: number, tracer: JobTracer, parameters: Streams['params']) {
  const waits = createPartitionWaits(usesLeases(parameters));
  let waitsIn: Partition | undefined;
  /** Commits name only offsets. */
  let place: PartitionOffset | undefined;
  let attempts = 0;

  const passes = ({ partition, from, offset }: OffsetChange): boolean =>
    partition === place?.partition && from <= place.offset && place.offset < offset;

  function read(entry: AnyEntry): void {
    const { data } = entry;
    if ('itemId' in data && data.itemId === job) readFact(entry);
    else if (place !== undefined) readGroupEntry(entry, place.partition);
    waits.read(entry);
    if (waitsIn === undefined) return;
    const { label, dependsOn } = waits.describe(waitsIn);
    tracer.setIdle(label, dependsOn);
  }

  function readGroupEntry(entry: AnyEntry, partition: Partition): void {
    const { kind, data, address } = entry;
    switch (kind) {
      case 'batchFetched': {
        tracer.end(getBatchTrack(address));
        const record = data.records.find(({ itemId }) => itemId === job);
        if (record === undefined) break;
        place = record;
        tracer.begin(getBatchTrack(address), { ...waitSpan(`Waits in ${address}’s batch`), heldBy: address });
        break;
      }
      case 'partitionBlocked':
        if (data.partition === partition)
          tracer.end(getBatchTrack(address), `blocked by record ${data.itemId}`, 'suspect');
        break;
      case 'partitionsRevoked':
        if (data.partitions.includes(partition)) tracer.end(getBatchTrack(address), 'partition revoked', 'suspect');
        break;
      case 'offsetsCommitted':
        if (data.offsets.some(passes)) tracer.addInstant(`Offset committed by ${data.consumer}`, 'active');
        break;
      case 'offsetsReset':
        if (data.offsets.some((change) => passes({ ...change, from: change.offset, offset: change.from })))
          tracer.addInstant('Offsets reset to before it', 'suspect');
        break;
      case 'messageDropped':
        if ('itemId' in data.message && data.message.itemId === job) traceDrop(tracer, entry);
        break;
    }
  }

  function readFact(entry: AnyEntry): void {
    const { kind, data, address } = entry;
    switch (kind) {
      case 'itemCreated':
        tracer.setIdle(`Sent to ${BROKER}`);
        break;
      case 'recordAppended':
        place = data;
        waitsIn = data.partition;
        break;
      case 'workStarted':
        attempts++;
        tracer.end(getBatchTrack(address));
        beginAttempt(tracer, attempts, address);
        break;
      case 'workFinished':
        beginSave(tracer, address);
        break;
      case 'workFailed':
        tracer.end(address, 'failed', 'failed');
        break;
      case 'recordSkipped':
        tracer.addInstant(`Skipped by ${address}`, 'failed');
        break;
      case 'recordForwarded':
        if (data.to === 'retryTopic') waitsIn = RETRY_TOPIC;
        else tracer.addInstant('Dead-lettered', 'failed', { ending: 'deadLettered' });
        break;
      default:
        traceSharedFact(tracer, entry);
        endSavedAttempt(tracer, entry);
    }
  }

  return { read };
}
