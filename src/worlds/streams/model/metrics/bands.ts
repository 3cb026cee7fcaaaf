import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Band, Metric } from '#engine/simulation/metrics/metric.ts';
import { describeRebalanceReason } from '../../explanations/eventLog.ts';
import { getSilentMembers } from '../members.ts';
import { usesLeases } from '../parameters.ts';
import { getGroup } from '../queries.ts';
import type { AnyEntry, Streams, View } from '../types.ts';

type GroupPeriods = {
  readonly over: ChunkedVector<Band>;
  readonly unnoticed?: Band;
  readonly rebalance?: Band;
};

/** Timeline bands for the time in which the group counts on a consumer that is gone, and for rebalances. */
export const groupPeriodsMetric: Metric<GroupPeriods, Streams> = {
  id: 'group-periods',
  entryKinds: [
    'started',
    'restarted',
    'crashed',
    'diskWiped',
    'paused',
    'resumed',
    'memberJoined',
    'memberReturned',
    'memberRemoved',
    'leasesFreed',
    'leaseTaken',
    'rebalanceStarted',
    'rebalanceCompleted',
  ],
  start: { over: emptyVector() },
  step: (periods, entry, view) => trackRebalance(trackSilence(periods, entry, view), entry, view),
  getValues: () => [],
  bands: ({ over, unnoticed, rebalance }) =>
    [...over, ...[unnoticed, rebalance].flatMap((band) => band ?? [])].sort((a, b) => a.fromMicros - b.fromMicros),
};

function trackSilence(periods: GroupPeriods, { atMicros }: AnyEntry, view: View): GroupPeriods {
  const silent = getSilentMembers(view).find(({ partitions }) => partitions.length > 0 || !usesLeases(view.parameters));
  if (silent === undefined) return close(periods, 'unnoticed', atMicros);
  const unnoticed: Band = periods.unnoticed ?? {
    kind: 'unnoticed',
    fromMicros: atMicros,
    toMicros: undefined,
    words: 'nobody notices',
    because: `${silent.address} went silent, and ${usesLeases(view.parameters) ? 'its leases stay valid until they expire' : 'a silent member stays in the group until the session timeout'}`,
    short: ['nobody notices', 'unnoticed'],
  };
  return { ...periods, unnoticed };
}

function trackRebalance(periods: GroupPeriods, { kind, data, atMicros }: AnyEntry, view: View): GroupPeriods {
  if (kind === 'rebalanceCompleted' || getGroup(view).members.length === 0)
    return close(periods, 'rebalance', atMicros);
  // Like the metric, it leaves out the rebalance that forms the group.
  if (kind !== 'rebalanceStarted' || data.generation === 1) return periods;
  const rebalance: Band = {
    kind: 'rebalance',
    fromMicros: atMicros,
    toMicros: undefined,
    words: 'the group rebalances',
    because: describeRebalanceReason(data),
    short: ['rebalance'],
  };
  return { ...periods, rebalance };
}

function close(periods: GroupPeriods, kind: 'unnoticed' | 'rebalance', toMicros: Micros): GroupPeriods {
  const band = periods[kind];
  if (band === undefined) return periods;
  return { ...periods, [kind]: undefined, over: periods.over.append({ ...band, toMicros }) };
}
