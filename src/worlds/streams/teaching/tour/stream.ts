import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Instant } from '#engine/tours/tour.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { type StreamsTotals, streamsTotals } from '../../model/metrics/totals.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { findOwner, getCommittedOffset } from '../../model/protocol/coordinator.ts';
import { listPartitions } from '../../model/protocol/records.ts';
import { getGroup, getLag, getTopics } from '../../model/queries.ts';
import type { View } from '../../model/types.ts';

/** One instant of the run, in the tour's words. */
export function readStream(instant: Instant) {
  const view = instant.view as unknown as View;
  const { counts } = instant.fold<StreamsTotals>(streamsTotals.id);
  const group = getGroup(view);
  const consumers = getProcesses(view, 'consumer').filter(({ status }) => status === 'up');
  const partitions = listPartitions(view.parameters.partitions).map((partition) => ({
    owner: findOwner(group, partition)?.address,
    committed: getCommittedOffset(group, partition),
    lag: getLag(view, partition),
    kept: getLog(getTopics(view), partition).size,
  }));
  return {
    nowMs: microsToMs(view.nowMicros),
    partitions,
    /** The only partition, until the topic is split. */
    log: partitions[0]!,
    appended: counts.arrivals,
    expired: counts.expired,
    /** The photos in the order in which they reached the album. */
    album: getProcess(view, RESULT_STORE)!.data!.latestIds,
    saved: counts.completions,
    duplicates: counts.duplicates,
    ignored: counts.duplicatesIgnored,
    working: consumers.filter(({ state }) => state === 'working').map(({ address }) => address),
    /** The consumers that are in the group, and ask for records. */
    polling: consumers.filter(({ state }) => state === 'polling').map(({ address }) => address),
    isEmptyReplyInFlight: view
      .inFlight()
      .some(({ message }) => message.kind === 'records' && message.records.length === 0),
  };
}

export type Stream = ReturnType<typeof readStream>;
