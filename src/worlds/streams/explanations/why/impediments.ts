import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  findDowntimes,
  findProcessImpediments,
  findScaleIn,
  findTrafficImpediments,
  type Impediments,
  isBetween,
} from '../../../common/explanations/jobImpediments.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { usesLeases } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { findOffset, type Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { isAt, type StreamsHistory } from './history.ts';

/* The faults that acted on a consumer's work, on its membership, or on a partition. Periods are entry ids. */

type Sent = Entry<'messageSent'>;

const isCommitTraffic = ({ data: { message } }: Sent): boolean =>
  ('request' in message ? message.request : message.kind) === 'commit' || message.kind === 'leaseLost';

/** What dropped or delayed a consumer's commits, or the answers to them. */
export const findCommitImpediments = (
  consumer: Address,
  run: StreamsHistory,
  fromId: number,
  toId: number,
): Impediments =>
  findTrafficImpediments((sent) => isBetween(consumer, COORDINATOR)(sent) && isCommitTraffic(sent), run, fromId, toId);

/** What held up a consumer's batches: its own faults, and those of its requests to store and to commit. */
export const findBatchImpediments = (
  consumer: Address,
  run: StreamsHistory,
  fromId: number,
  toId: number,
): Impediments => [
  ...findProcessImpediments(consumer, run, fromId, toId),
  ...findCommitImpediments(consumer, run, fromId, toId),
  ...findTrafficImpediments(
    (sent) =>
      isBetween(consumer, RESULT_STORE)(sent) ||
      (isBetween(consumer, BROKER)(sent) && sent.data.message.kind.startsWith('forward')),
    run,
    fromId,
    toId,
  ),
];

/** What kept a consumer and the coordinator from hearing each other. */
export const findMembershipImpediments = (
  consumer: Address,
  run: StreamsHistory,
  fromId: number,
  toId: number,
): Impediments => [
  ...findDowntimes(consumer, run, fromId, toId),
  ...findTrafficImpediments(isBetween(consumer, COORDINATOR), run, fromId, toId),
];

/** What kept a member's heartbeats from the coordinator. Lost answers matter only if they kept it from sending any. */
export function findHeartbeatImpediments(
  consumer: Address,
  run: StreamsHistory,
  fromId: number,
  toId: number,
): Impediments {
  const isHeartbeat = ({ address, data }: Sent) =>
    address === consumer && ['heartbeat', 'renewLeases'].includes(data.message.kind);
  const outbound = findTrafficImpediments(isHeartbeat, run, fromId + 1, toId);
  return outbound.length === 0
    ? findMembershipImpediments(consumer, run, fromId, toId)
    : [...outbound, ...findDowntimes(consumer, run, fromId, toId)];
}

/** What held up the rebalances of a period: the faults of the members that they waited for. */
function findRebalanceImpediments(run: StreamsHistory, fromId: number, toId: number): Impediments {
  const consumers = [...new Set(run.all('memberJoined').map(({ data }) => data.consumer))];
  return run
    .all('rebalanceStarted', ({ id }) => id <= toId)
    .flatMap((start) => {
      const endId = Math.min(toId, run.first('rebalanceCompleted', ({ id }) => id > start.id)?.id ?? toId);
      if (endId < fromId) return [];
      return consumers.flatMap((consumer) => {
        const joinId = run.first(
          'memberJoined',
          ({ id, data }) => id >= start.id - 1 && id <= endId && data.consumer === consumer,
        )?.id;
        return [
          ...findMembershipImpediments(consumer, run, start.id, joinId ?? endId),
          ...findBatchImpediments(consumer, run, start.id, joinId ?? endId),
        ];
      });
    });
}

/** What kept all consumers from a lease while it was free, and its taker from learning of it. */
function findTakeoverImpediments(partition: Partition, run: StreamsHistory, fromId: number, toId: number): Impediments {
  if (!usesLeases(run.recorded.end.parameters)) return [];
  const consumers = run.all('started', ({ data }) => data.process === 'consumer').map(({ address }) => address);
  const gaps = run.all('leasesFreed', ({ id, data }) => id <= toId && data.partitions.includes(partition));
  return [0, ...gaps.map(({ id }) => id)].flatMap((freedId) => {
    const takenId = run.first(
      'partitionsAssigned',
      ({ id, data }) => id > freedId && findOffset(data.offsets, partition) !== undefined,
    )?.id;
    const [sinceId, untilId] = [Math.max(freedId, fromId), Math.min(takenId ?? toId, toId)];
    return untilId < sinceId
      ? []
      : consumers.flatMap((consumer) => findMembershipImpediments(consumer, run, sinceId, untilId));
  });
}

/** What kept the owners of a partition from reading it, or the group from giving it an owner. */
export function findPartitionImpediments(
  partition: Partition,
  run: StreamsHistory,
  fromId: number,
  toId: number,
): Impediments {
  const assignments = run.all(
    'partitionsAssigned',
    ({ id, data }) => id <= toId && findOffset(data.offsets, partition) !== undefined,
  );
  const owners = assignments.flatMap(({ id, address }, index) => {
    const [sinceId, untilId] = [Math.max(id, fromId), assignments[index + 1]?.id ?? toId];
    if (untilId < fromId) return [];
    const removal = run.first(
      ['memberRemoved', 'leasesFreed'],
      (entry) => isAt(COORDINATOR, id, untilId)(entry) && entry.data.consumer === address,
    );
    return [
      ...findBatchImpediments(address, run, sinceId, untilId),
      ...findTrafficImpediments(isBetween(address, BROKER), run, sinceId, untilId),
      // Only the coordinator can give the partition of an absent owner to another.
      ...(findDowntimes(address, run, sinceId, untilId).length === 0
        ? []
        : findDowntimes(COORDINATOR, run, sinceId, untilId)),
      ...(removal === undefined ? [] : findHeartbeatImpediments(address, run, id, removal.id)),
    ];
  });
  const findRebalanceId = (afterId: number) => run.first('rebalanceCompleted', ({ id }) => id > afterId)?.id ?? toId;
  const scaleIn = findScaleIn('consumers', run, toId).filter(({ evidence }) =>
    evidence.some(({ id }) => findRebalanceId(id) >= fromId),
  );
  return [
    ...owners,
    ...scaleIn,
    ...findTakeoverImpediments(partition, run, fromId, toId),
    ...findRebalanceImpediments(run, fromId, toId),
  ];
}
