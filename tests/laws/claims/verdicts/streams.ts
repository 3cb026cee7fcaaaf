import type { BrokerDisk } from '#worlds/streams/model/protocol/broker.ts';
import type { ConsumerData } from '#worlds/streams/model/protocol/consumer.ts';
import type { Group } from '#worlds/streams/model/protocol/coordinator.ts';
import type { StreamsMessage } from '#worlds/streams/model/protocol/messages.ts';
import type { LogRecord } from '#worlds/streams/model/protocol/records.ts';
import type { GroundTruth } from '../groundTruth.ts';
import type { InvariantOracles } from './oracle.ts';
import { getProcessDisk, isStoredTwice } from './processState.ts';

const SILENT_KINDS = [
  'messageDelivered',
  'messageSent',
  'stateEntered',
  'commandGiven',
  'terminated',
  'leaveRequested',
];

const getConsumers = (truth: GroundTruth) =>
  truth.processesOfKind('consumer').flatMap(({ data }) => (data === undefined ? [] : [data as ConsumerData]));

/** The photos that can still reach the album without a reset. */
function findReachable(truth: GroundTruth): ReadonlySet<number> {
  const topics: BrokerDisk | undefined = getProcessDisk(truth, 'broker');
  const group: Group | undefined = getProcessDisk(truth, 'coordinator');
  const consumers = getConsumers(truth);
  const records: Pick<LogRecord, 'itemId'>[] = consumers.flatMap(({ batch, batchIndex }) => batch.slice(batchIndex));
  for (const [name, log] of Object.entries(topics ? { ...topics.logs, retry: topics.retryLog } : {})) {
    const committed = group?.offsets.find(({ partition }) => `${partition}` === name)?.offset ?? 0;
    const positions = consumers
      .flatMap(({ partitions }) => partitions)
      .filter(({ partition, position }) => `${partition}` === name && position >= log.firstIndex)
      .map(({ position }) => position);
    records.push(...log.slice(Math.min(committed, ...positions)));
  }
  for (const flight of truth.view.inFlight()) {
    const message = flight.message as StreamsMessage;
    const awaited = (truth.view.process(flight.to)?.data as ConsumerData | undefined)?.pendingRequest?.key;
    if (message.kind === 'records' && message.key === awaited) records.push(...message.records);
    if (message.kind === 'forward') records.push(message.record);
    if (message.kind === 'store') records.push(message);
  }
  return new Set(records.map(({ itemId }) => itemId));
}

/**
 * Returns a function to call after each event. It keeps the photos that wait, with the time of their append, and says whether
 * one was lost. If a photo's last copy ends without a fact, the checker notices only at its next look: then `isSure` is false.
 */
function followPhotos() {
  const waiting = new Map<number, number>();
  let isSure = true;
  return (...[truth, news]: Parameters<ReturnType<InvariantOracles[string]>>) => {
    const oldestMs = Math.min(...waiting.values());
    for (const { kind, data } of news) {
      if (kind === 'recordAppended') waiting.set(data.itemId as number, truth.nowMs);
      if (kind === 'effectApplied' || data.to === 'deadLetters') waiting.delete(data.itemId as number);
    }
    const reachable = findReachable(truth);
    const lost = [...waiting.keys()].filter((itemId) => !reachable.has(itemId));
    for (const itemId of lost) waiting.delete(itemId);
    if (lost.length > 0 && news.every(({ kind }) => SILENT_KINDS.includes(kind))) isSure = false;
    return { oldestMs, hasLost: lost.length > 0, isSure };
  };
}

export const streamsOracles: InvariantOracles = {
  noJobLost() {
    const follow = followPhotos();
    return (truth, news) => {
      const { hasLost, isSure } = follow(truth, news);
      return hasLost && !isSure ? undefined : hasLost;
    };
  },

  eachJobTakesEffectOnce: () => isStoredTwice,

  /** Violated if a photo's first result comes after that of a later photo of its customer. */
  customerOrderKept: () => (truth, news) =>
    news.some(({ kind, data }) => {
      if (kind !== 'effectApplied' || truth.findEntries(kind, { itemId: data.itemId }).length > 1) return false;
      const [own] = truth.findEntries('recordAppended', { itemId: data.itemId });
      return truth
        .findEntries('recordAppended', { customer: own!.data.customer })
        .some((other) => other.id > own!.id && truth.has(kind, { itemId: other.data.itemId }));
    }),

  /** Violated if a consumer works on a partition that another has got later, and has worked on since. */
  oneConsumerPerPartition: () => (truth, news) =>
    news.some(({ kind, address, data: { partition } }) => {
      if (kind !== 'workStarted' && kind !== 'workFinished') return false;
      const takeovers = truth
        .findEntries('partitionsAssigned')
        .filter(({ data }) => (data.offsets as { partition: unknown }[]).some((one) => one.partition === partition));
      return takeovers
        .slice(takeovers.findLastIndex((takeover) => takeover.address === address) + 1)
        .some((later) =>
          truth.findEntries('workStarted', { address: later.address, partition }).some(({ id }) => id > later.id),
        );
    }),

  noLongWait() {
    const follow = followPhotos();
    return (truth, news) => {
      const { oldestMs, isSure } = follow(truth, news);
      return isSure
        ? Math.round((truth.nowMs - oldestMs) * 1_000) > Number(truth.view.parameters.maxWaitMs) * 1_000
        : undefined;
    };
  },
};
