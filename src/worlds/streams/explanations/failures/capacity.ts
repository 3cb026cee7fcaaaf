import { formatMs } from '#common/format/duration.ts';
import { formatCounted, formatRate } from '#common/format/format.ts';
import { maxOf, round1, sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { describeDrain, estimateDrain } from '#engine/failures/drain.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { batchSizeFor, capacityFor, HEADROOM, SECOND_MS, TARGET_UTILISATION } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { MAX_CONSUMERS, type Params, usesLeases } from '../../model/parameters.ts';
import type { MemberAssignment } from '../../model/protocol/facts.ts';
import { CUSTOMERS } from '../../model/protocol/partitioner.ts';
import { formatPartition, listPartitions, type Partition } from '../../model/protocol/records.ts';
import type { AnyEntry } from '../../model/types.ts';
import { getCostMs, getRecordMs } from '../recordCost.ts';
import { procedures } from './procedures.ts';
import { getLongestBatchMs, KAFKA_DEFAULTS, maxBy } from './timing.ts';
import { type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Records arrive faster than a consumer can process them. "Load" is the number of consumers that they keep busy. */

/** A partition is hot if it gets this many times its even share. */
const HOT_FACTOR = 1.5;
/** Records are a burst if they arrive within this share of the time that they need. */
const BURST_SHARE = 0.1;
/** A larger batch is worth a try if it leaves at most this share of a record's cost. */
const MAX_COST_SHARE = 0.9;

export const getLoad = (parameters: Params): number =>
  (parameters.arrivalRatePerSecond * getCostMs(parameters)) / SECOND_MS;

/** Whether the records would be too many even for a complete group that wastes no time. */
export const isOverloaded = (parameters: Params): boolean =>
  getLoad(parameters) >= Math.min(parameters.consumers, parameters.partitions);

/** The share of the records that each partition gets, while the key and its skew are these. */
function getShares(run: StreamsEvidence, { key, hotKey }: Params): ReadonlyMap<Partition, number> {
  const appends = run.all('recordAppended', (append) => {
    const parameters = run.getParametersAt(getEntryMs(append));
    return parameters.key === key && parameters.hotKey === hotKey;
  });
  const shares = new Map<Partition, number>();
  for (const { data } of appends) shares.set(data.partition, (shares.get(data.partition) ?? 0) + 1 / appends.length);
  return shares;
}

/** Who had which partitions after each rebalance, or after each change of a lease. */
export function getAssignments(
  run: StreamsEvidence,
): readonly { entry: AnyEntry; members: readonly MemberAssignment[] }[] {
  if (!usesLeases(run.parameters))
    return run.all('rebalanceCompleted').map((entry) => ({ entry, members: entry.data.assignment }));
  const held = new Map<Address, readonly Partition[]>();
  return run.recorded.entries.flatMap((entry) => {
    const { kind, data, address } = entry;
    const own = held.get(address) ?? [];
    if (kind === 'partitionsAssigned') held.set(address, [...own, ...data.offsets.map(({ partition }) => partition)]);
    else if (kind === 'partitionsRevoked')
      held.set(
        address,
        own.filter((partition) => !data.partitions.includes(partition)),
      );
    else if (kind === 'crashed' || kind === 'left') held.delete(address);
    else return [];
    return { entry, members: [...held].map(([consumer, partitions]) => ({ consumer, partitions })) };
  });
}

/** The periods with one assignment and one set of settings, until the last record arrives. */
function getPhases(run: StreamsEvidence) {
  const lastArrivalMs = maxOf(run.all('recordAppended').map(getEntryMs));
  const assignments = getAssignments(run);
  const changes = [...assignments.map(({ entry }) => entry), ...run.all('parameterChanged')].toSorted(
    (a, b) => a.id - b.id,
  );
  const sharesByKey = new Map<string, ReadonlyMap<Partition, number>>();
  return changes.flatMap((change, index) => {
    const next = changes[index + 1];
    const fromMs = getEntryMs(change);
    const durationMs = Math.min(lastArrivalMs, next ? getEntryMs(next) : Infinity) - fromMs;
    const members = assignments.findLast(({ entry }) => entry.id <= change.id)?.members ?? [];
    if (durationMs <= 0 || members.length === 0) return [];
    const parameters = run.getParametersAt(fromMs);
    const keying = `${parameters.key} ${parameters.hotKey}`;
    const shares = sharesByKey.get(keying) ?? getShares(run, parameters);
    sharesByKey.set(keying, shares);
    const getShare = (partitions: readonly Partition[]) => sumBy(partitions, (partition) => shares.get(partition) ?? 0);
    const busiest = maxBy(members, ({ partitions }) => getShare(partitions))!;
    const hottest = maxBy([...shares.keys()], (partition) => shares.get(partition)!) ?? 0;
    const load = getLoad(parameters);
    const busiestLoad = load * getShare(busiest.partitions);
    return {
      fromMs,
      parameters,
      members,
      memberCount: members.length,
      load,
      busiest,
      busiestLoad,
      hottest,
      hottestShare: getShare([hottest]),
      /** The work that the busiest consumer falls behind by. */
      backlogMs: Math.max(0, busiestLoad - 1) * durationMs,
    };
  });
}

/** The phase in which a consumer fell furthest behind. */
function findOverload(run: StreamsEvidence) {
  const phases = getPhases(run).filter(({ busiestLoad }) => busiestLoad >= 1);
  const worst = maxBy(phases, ({ backlogMs }) => backlogMs);
  // A record that arrives last can wait for the whole backlog. A batch also takes its partitions one after the other.
  return worst && { ...worst, expectedDelayMs: sumBy(phases, ({ backlogMs }) => backlogMs) + getLongestBatchMs(run) };
}

const formatLoad = (load: number): string => (round1(load) === 1 ? '1 consumer' : `${round1(load)} consumers`);

export const describeLoad = (parameters: Params): string =>
  `Records arrive at ${formatRate(parameters.arrivalRatePerSecond)}, and each takes ${formatMs(getCostMs(parameters))} with its round trips. That is work for ${formatLoad(getLoad(parameters))}.`;

/** Enough consumers for the peak, if each gets an even share of the partitions. Partitions are added only if they must be. */
function planCapacity(run: StreamsEvidence, { key }: Pick<Params, 'key'>, changes: Partial<Params> = {}) {
  const load = maxOf(run.periods.map((period) => getLoad({ ...period, ...changes })));
  const { partitions } = run.parameters;
  const consumers = listPartitions(Math.min(partitions, MAX_CONSUMERS))
    .map((index) => index + 1)
    .find((count) => (load * Math.ceil(partitions / count)) / partitions <= TARGET_UTILISATION);
  if (consumers !== undefined) return { consumers };
  const needed = Math.min(MAX_CONSUMERS, capacityFor(load));
  // A handful of customers spreads evenly only over a number of partitions that divides theirs.
  const isUneven = key === 'customer' && needed < CUSTOMERS.length && CUSTOMERS.length % needed !== 0;
  const count = isUneven ? CUSTOMERS.length : needed;
  return { consumers: count, partitions: Math.max(partitions, count) };
}

/** The largest batch that is safe, and the share of a record's cost that is left with it. */
function planBatch(parameters: Params) {
  const limitMs = Math.min(parameters.maxPollIntervalMs, parameters.sessionTimeoutMs);
  const maxPollRecords = Math.min(KAFKA_DEFAULTS.maxPollRecords, batchSizeFor(limitMs, getRecordMs(parameters)));
  return { maxPollRecords, costShare: getCostMs({ ...parameters, maxPollRecords }) / getCostMs(parameters) };
}

/** Partitions can never be removed. If a fix adds some, the changes that can be undone go before it, even if they only help. */
export function withReversibleFirst(fix: StreamsFix | undefined, parameters: Params): readonly StreamsFix[] {
  const { consumers, partitions } = parameters;
  if (fix === undefined) return [];
  if ((fix.changes.partitions ?? 0) <= partitions) return [fix];
  const { maxPollRecords, costShare } = planBatch(parameters);
  const fixes: StreamsFix[] = [];
  if (costShare <= MAX_COST_SHARE) fixes.push({ id: 'larger-batch', changes: { maxPollRecords } });
  if (consumers < Math.min(partitions, MAX_CONSUMERS))
    fixes.push({ id: 'consumer-per-partition', changes: { consumers: partitions }, trades: ['revocations'] });
  return [...fixes, fix];
}

const FASTER_HANDLER = formatProcedure(procedures['cheaper-records']);

export const hotPartition: StreamsFailure = {
  id: 'hot-partition',
  harms: WAITS,
  detect(run) {
    const overload = findOverload(run);
    if (overload === undefined) return undefined;
    const { parameters, load, memberCount, hottest, hottestShare, expectedDelayMs } = overload;
    const { key, partitions } = parameters;
    const hasRoom = load < Math.min(partitions, memberCount);
    const hotLoad = hottestShare * load;
    if (key !== 'customer' || hottestShare <= HOT_FACTOR / partitions || !(hasRoom || hotLoad >= 1)) return undefined;
    const trades = ['customerOrderKept', 'revocations'] as const;
    const finerKey: StreamsFix = hasRoom
      ? { id: 'finer-key', changes: { key: 'photo' }, trades }
      : { id: 'finer-key-and-consumers', changes: { key: 'photo', ...planCapacity(run, { key: 'photo' }) }, trades };
    return {
      cause: `The key is the customer, so ${formatPartition(hottest)} gets ${Math.round(100 * hottestShare)}% of the records. That is work for ${formatLoad(hotLoad)}, but ${hotLoad >= 1 ? 'only one can read a partition' : 'its owner has other partitions too'}.`,
      explanation: `A customer’s records all go to one part of the stream, and only one consumer can read each part. One part got ${Math.round(100 * hottestShare)}% of the records, so they piled up in front of its consumer.`,
      fixes: [
        hotLoad < 1 &&
          partitions > memberCount && {
            id: 'more-consumers',
            changes: { consumers: partitions },
            trades: ['revocations'],
          },
        ...withReversibleFirst(finerKey, parameters),
      ],
      expectedDelayMs,
    };
  },
};

/** What larger batches leave to do: more consumers for the existing partitions, and only then more partitions. */
function growWithBatch(run: StreamsEvidence, parameters: Params, maxPollRecords: number): readonly StreamsFix[] {
  const plan = planCapacity(run, parameters, { maxPollRecords });
  const wanted = Math.max(plan.consumers, parameters.consumers + 1);
  const consumers = Math.min(wanted, parameters.partitions, MAX_CONSUMERS);
  const trades = ['revocations'] as const;
  const fixes: StreamsFix[] = [];
  if (consumers > parameters.consumers)
    fixes.push({ id: 'larger-batch-and-consumers', changes: { maxPollRecords, consumers }, trades });
  if ((plan.partitions ?? 0) > parameters.partitions) {
    const changes = { maxPollRecords, ...plan, consumers: Math.max(plan.consumers, parameters.consumers) };
    fixes.push({ id: 'more-partitions', changes, trades });
  }
  return fixes;
}

export const batchTooSmall: StreamsFailure = {
  id: 'batch-too-small',
  harms: WAITS,
  detect(run) {
    const overload = findOverload(run);
    if (overload === undefined) return undefined;
    const { parameters, load, busiestLoad, expectedDelayMs } = overload;
    const recordMs = getRecordMs(parameters);
    const { maxPollRecords, costShare } = planBatch(parameters);
    // The round trips must be a large part of the cost.
    if (costShare > TARGET_UTILISATION) return undefined;
    const isEnough = busiestLoad * costShare < 1;
    const rest = isEnough ? '' : ` Even with larger batches, the records are work for ${formatLoad(load * costShare)}.`;
    const tripsMs = (getCostMs(parameters) - recordMs) * parameters.maxPollRecords;
    return {
      cause: `A poll returns at most ${formatCounted(parameters.maxPollRecords, 'record')}, and a record takes ${formatMs(recordMs)}. Each batch also costs ${formatMs(tripsMs)} of round trips, and with those the consumers can’t keep up.${rest}`,
      explanation: `A consumer takes at most ${formatCounted(parameters.maxPollRecords, 'record')} at a time, and waits for the network after each batch. That waiting took so much of its time that records piled up.`,
      fixes: [
        { id: 'larger-batch', changes: { maxPollRecords } },
        ...(isEnough ? [] : growWithBatch(run, parameters, maxPollRecords)),
      ],
      adviceWithFixes: formatProcedure(procedures['commit-less-often']),
      expectedDelayMs,
    };
  },
};

export const burst: StreamsFailure = {
  id: 'burst',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const arrivalsMs = run.all('recordAppended').map(getEntryMs);
    const [fromMs] = arrivalsMs;
    const count = arrivalsMs.length;
    const hasEnded = run.periods.some(({ itemCount }) => itemCount === count);
    if (fromMs === undefined || !hasEnded) return undefined;

    const drain = estimateDrain(run, { fromMs, jobCount: count }, (parameters) => ({
      workers: Math.min(parameters.consumers, parameters.partitions),
      jobMs: getCostMs(parameters),
    }));
    const spanMs = maxOf(arrivalsMs) - fromMs;
    // It is a burst for the group that it met, even if the group grew afterwards.
    const [{ workers, jobMs }] = drain.phases;
    if (count <= HEADROOM * workers || spanMs >= BURST_SHARE * ((count * jobMs) / workers)) return undefined;
    return {
      cause: `${formatCounted(count, 'record')} arrived within ${formatMs(spanMs)}. ${describeDrain(drain, { job: 'record', worker: 'active consumer' })}`,
      explanation:
        'Many records arrived almost at the same time, and a consumer handles only one at a time. So most of them had to wait for their turn.',
      advice:
        'Absorbing a burst is what a log is for. If it must be done sooner, add partitions and consumers before it comes.',
      expectedDelayMs: drain.durationMs,
    };
  },
};

export const tooFewPartitions: StreamsFailure = {
  id: 'too-few-partitions',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const overload = findOverload(run);
    if (overload === undefined || overload.memberCount <= overload.parameters.partitions) return undefined;
    const { parameters, memberCount, expectedDelayMs } = overload;
    const plan = planCapacity(run, parameters);
    const consumers = Math.max(memberCount, plan.consumers);
    return {
      cause: `${describeLoad(parameters)} But the topic has ${formatCounted(parameters.partitions, 'partition')}, so ${memberCount - parameters.partitions} of the ${memberCount} consumers got none.${describeResize(run, overload)}`,
      explanation: `The stream has ${formatCounted(parameters.partitions, 'part')}, and only one consumer can read a part. So ${formatCounted(memberCount - parameters.partitions, 'consumer')} had nothing to do, while records arrived too fast for the rest and piled up.`,
      fixes: withReversibleFirst(
        { id: 'more-partitions', changes: { consumers, partitions: Math.max(consumers, plan.partitions ?? 0) } },
        parameters,
      ),
      advice: FASTER_HANDLER,
      expectedDelayMs,
    };
  },
};

/** Says so if the group got another size after an overload began. Empty, or a space and a sentence. */
function describeResize(run: StreamsEvidence, { fromMs, parameters }: { fromMs: number; parameters: Params }): string {
  const change = run.last('parameterChanged', ({ data }) => data.name === 'consumers');
  if (change === undefined || getEntryMs(change) <= fromMs || change.data.value === parameters.consumers) return '';
  return ` The number of consumers was set to ${change.data.value} ${timeLink(change)}.`;
}

/** The fault that kept a consumer out of the group at a moment. */
const findAbsence = (run: StreamsEvidence, members: readonly MemberAssignment[], atMs: number) =>
  run
    .findFaults([...SILENCING_FAULTS, 'terminate'], { target: 'consumer', fromMs: atMs, toMs: atMs })
    .find(({ addresses }) => !members.some(({ consumer }) => addresses.includes(consumer)));

export const consumerLag: StreamsFailure = {
  id: 'consumer-lag',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const overload = findOverload(run);
    if (overload === undefined || overload.memberCount > overload.parameters.partitions) return undefined;
    const { parameters, memberCount, load, busiest, expectedDelayMs } = overload;
    const missing = Math.max(0, parameters.consumers - memberCount);
    const plan = planCapacity(run, parameters);
    // The members that were down are replaced by spare ones.
    const consumers = Math.max(parameters.consumers + 1, plan.consumers + missing);
    const absence = findAbsence(run, overload.members, overload.fromMs);
    const after = absence === undefined ? '' : `after ${absence.text}, `;
    const group =
      missing > 0
        ? capitalize(
            `${after}only ${memberCount} of the ${parameters.consumers} ${memberCount === 1 ? 'was' : 'were'} in the group`,
          )
        : `The group had ${memberCount}`;
    const imbalance =
      load < memberCount
        ? `, and ${run.name(busiest.consumer)} read ${busiest.partitions.length} of the ${parameters.partitions} partitions`
        : '';
    const fix: StreamsFix = { id: 'more-consumers', changes: { ...plan, consumers }, trades: ['revocations'] };
    return {
      cause: `${describeLoad(parameters)} ${group}${imbalance}.${describeResize(run, overload)}`,
      explanation:
        load < memberCount
          ? `Each consumer has its own share of the stream, and no other can help with it. The share of ${run.name(busiest.consumer)} brought more records than it could process, so they piled up.`
          : `Records arrived faster than ${formatCounted(memberCount, missing > 0 ? 'working consumer' : 'consumer')} could process them. Nothing slows the arrivals down, so the rest piled up.`,
      fixes: withReversibleFirst(fix, parameters),
      advice: plan.consumers >= MAX_CONSUMERS ? FASTER_HANDLER : undefined,
      expectedDelayMs,
    };
  },
};
