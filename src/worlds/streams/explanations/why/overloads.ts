import { formatExactMs } from '#common/format/duration.ts';
import { formatRate } from '#common/format/format.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainSlowdown, findSlowdown, NOW } from '../../../common/explanations/faultExplanations.ts';
import {
  describeFaults,
  findDowntimes,
  findRaisedDelay,
  findScaleIn,
  type Impediments,
} from '../../../common/explanations/jobImpediments.ts';
import type { Params } from '../../model/parameters.ts';
import { COLD_RECORD_EVERY, getCustomer, getCustomers, getPartition } from '../../model/protocol/partitioner.ts';
import { findOffset, listPartitions, type Partition } from '../../model/protocol/records.ts';
import { getCostMs } from '../recordCost.ts';
import { formatPartitions } from '../wording.ts';
import { getParametersAt, joinSentences, type Moment, type StreamsHistory } from './history.ts';

/* When the owner of a partition got more records than it could process, and which settings and faults made it so. */

/** A consumer's load at an entry. Rates are in records per second. */
type Load = {
  readonly id: number;
  readonly owner: Address;
  readonly partitions: readonly Partition[];
  readonly arrivalRate: number;
  readonly capacity: number;
};

/** `load` is the present one if the overload goes on, and otherwise the one that added most records. */
export type Overload = { readonly fromId: number; readonly end: Moment | undefined; readonly load: Load };

/** The share of all records that goes to these partitions. */
function getShare(owned: readonly Partition[], { key, hotKey, partitions }: Params): number {
  if (key !== 'customer') return owned.length / partitions;
  const { length } = getCustomers(partitions);
  const cycle = Array.from({ length: hotKey ? COLD_RECORD_EVERY * (length - 1) : length }, (_, index) =>
    getPartition(getCustomer(index + 1, hotKey, partitions), partitions),
  );
  return cycle.filter((partition) => owned.includes(partition)).length / cycle.length;
}

function getLoad(partition: Partition, id: number, run: StreamsHistory): Load | undefined {
  const findOwner = (log: Partition) =>
    run.last('partitionsAssigned', (entry) => entry.id <= id && findOffset(entry.data.offsets, log) !== undefined)
      ?.address;
  const owner = findOwner(partition);
  if (owner === undefined) return undefined;
  const parameters = getParametersAt(id, run);
  const partitions = listPartitions(parameters.partitions).filter((other) => findOwner(other) === owner);
  const processingMs = parameters.processingMs * (findSlowdown(owner, run, id)?.factor ?? 1);
  const arrivalRate = parameters.arrivalRatePerSecond * getShare(partitions, parameters);
  return { id, owner, partitions, arrivalRate, capacity: 1_000 / getCostMs({ ...parameters, processingMs }) };
}

/** The last append, if the next one is overdue: the producer has finished, or can't reach the broker. */
function findEndOfArrivals(run: StreamsHistory): Moment | undefined {
  const last = run.last('recordAppended');
  if (last === undefined) return undefined;
  const rate = Math.min(run.setting('arrivalRatePerSecond', last.id), run.setting('arrivalRatePerSecond'));
  const missedCount = (rate * (run.recorded.end.nowMicros - last.atMicros)) / 1_000_000;
  return missedCount > 2 ? last : undefined;
}

/** The periods since a moment in which a partition's owner could not keep up, oldest first. */
export function findOverloads(partition: Partition, since: Moment, run: StreamsHistory): readonly Overload[] {
  const endOfArrivals = findEndOfArrivals(run);
  const changes = [...run.all('parameterChanged'), ...run.all('partitionsAssigned'), ...run.all('slowed')]
    .filter(({ id }) => id > since.id && id < (endOfArrivals?.id ?? NOW))
    .sort((a, b) => a.id - b.id);
  const overloads: (Overload & { readonly excess: number })[] = [];
  for (const [index, start] of [since, ...changes].entries()) {
    const load = getLoad(partition, start.id, run);
    if (load === undefined || load.arrivalRate <= load.capacity) continue;
    const end = changes[index] ?? endOfArrivals;
    const excess = (load.arrivalRate - load.capacity) * ((end?.atMicros ?? NOW) - start.atMicros);
    const previous = overloads.at(-1)?.end === start ? overloads.pop() : undefined;
    const worst = previous !== undefined && previous.excess > excess ? previous : { load, excess };
    overloads.push({ ...worst, fromId: previous?.fromId ?? start.id, end });
  }
  return overloads;
}

/** The latest change of a setting, if it left the value above that at the start. */
function findRaise(name: 'arrivalRatePerSecond' | 'processingMs', untilId: number, run: StreamsHistory) {
  const change = run.findChange(name, untilId);
  return run.setting(name, untilId) > run.setting(name, 0) ? change : undefined;
}

/**
 * The consumers whose partitions the owner had taken on. They are not to blame if a later change would have overloaded
 * the complete group too.
 */
function findAbsences(load: Load, latestChangeId: number, run: StreamsHistory): Impediments {
  const { id, owner, partitions, arrivalRate, capacity } = load;
  const consumers = new Set(
    run.all('started', ({ data }) => data.process === 'consumer').map(({ address }) => address),
  );
  const downtimes = [...consumers]
    .slice(0, run.setting('consumers', id))
    .flatMap((consumer) => (consumer === owner ? [] : findDowntimes(consumer, run, id)));
  return [...downtimes, ...findScaleIn('consumers', run, id)].filter(({ evidence: [start] }) => {
    const sizeBefore = run.setting('consumers', start!.id - 1);
    const evenCount = Math.ceil(run.setting('partitions') / sizeBefore);
    const wouldKeepUp = (arrivalRate * evenCount) / partitions.length <= capacity;
    return evenCount < partitions.length && (wouldKeepUp || start!.id > latestChangeId);
  });
}

/** The changes and faults behind an overload. There are none if the run began that way. */
export function findOverloadCauses({ load }: Overload, run: StreamsHistory): Impediments {
  const rate = findRaise('arrivalRatePerSecond', load.id, run);
  const time = findRaise('processingMs', load.id, run);
  const changes = [
    rate && cite(`The load was set to ${formatRate(Number(rate.data.value))} ${timeLink(rate)}.`, rate),
    time && cite(`The job time was set to ${formatExactMs(Number(time.data.value))} ${timeLink(time)}.`, time),
    explainSlowdown(load.owner, run, load.id),
    ...findRaisedDelay(run, load.id),
  ].filter((change) => change !== undefined);
  const latestChangeId = Math.max(0, ...changes.map(({ evidence }) => evidence[0]!.id));
  return [...changes, ...findAbsences(load, latestChangeId, run)];
}

export function describeOverload(overload: Overload, run: StreamsHistory): ExplanationSentence {
  const { end, load } = overload;
  const verb = end === undefined ? 'can’t' : 'could not';
  return joinSentences(
    describeFaults(findOverloadCauses(overload, run), run),
    cite(`${run.capitalisedName(load.owner)} ${verb} keep up with ${formatPartitions(load.partitions)}.`),
    end && cite('That left a backlog.'),
  );
}
