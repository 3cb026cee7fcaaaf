import { formatMsPair } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { agree } from '#engine/narration/captionContext.ts';
import { type CaptionRule, type CaptionSentence, Priority, unchanged } from '#engine/narration/captionRule.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getMemberState, getSilentMembers, isMember } from '../../model/members.ts';
import { getRoundTripMs, usesLeases } from '../../model/parameters.ts';
import { isCooperative } from '../../model/protocol/assignors.ts';
import { findOwner, type Member } from '../../model/protocol/coordinator.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import { getGroup, getLiveConsumers, getPartitions } from '../../model/queries.ts';
import type { Entry } from '../../model/types.ts';
import { describeProgress, describeRebalanceReason } from '../eventLog.ts';
import { formatPartitions } from '../wording.ts';
import {
  aboutEntry,
  formatSetting,
  getRecordInHand,
  isWorkingOn,
  keyIfFirst,
  READING_MS,
  rule,
  type StreamsCaptionContext,
} from './context.ts';

/* Captions about the group: its members, their removal, and rebalances. */

/** Each record needs its work, and a round trip to the album. */
const getBatchMs = (size: number, { parameters }: StreamsCaptionContext): number =>
  size * (parameters.processingMs + getRoundTripMs(parameters.linkMs));

function getBatchLeftMs(address: Address, run: StreamsCaptionContext): number {
  const data = getProcess(run.view, 'consumer', address)?.data;
  return getBatchMs(data ? data.batch.length - data.batchIndex : 0, run);
}

const isStaying = (address: Address, run: StreamsCaptionContext): boolean =>
  run.isUp(address) && run.view.process(address)?.termination === undefined;

/** A consumer that was removed during its pause is a zombie. */
export function describeResume(address: Address, run: StreamsCaptionContext): CaptionSentence | undefined {
  const itemId = getRecordInHand(address, run);
  const removal = run.last('memberRemoved', ({ data }) => data.consumer === address);
  if (itemId === undefined || removal === undefined || isMember(address, run.view)) return undefined;
  return {
    text: `${run.subject(address)} continues with record ${itemId}, although it is no longer in the group.`,
    holds: () => isWorkingOn(address, itemId, run) && !isMember(address, run.view),
    past: `${run.subject(address)} continued, although it had been removed from the group.`,
    about: aboutEntry(removal),
  };
}

/** A silent member whose partitions wait for it. */
function findUnnoticed(run: StreamsCaptionContext): Member | undefined {
  if (getGroup(run.view).isRebalancing) return undefined;
  return getSilentMembers(run.view).find(({ address, partitions }) => {
    const fault = run.last(['crashed', 'paused'], (entry) => entry.address === address);
    return partitions.length > 0 && fault !== undefined && run.nowMs - getEntryMs(fault) >= READING_MS;
  });
}

function describeRemoval(
  { data: { consumer, reason }, id }: Entry<'memberRemoved'>,
  run: StreamsCaptionContext,
): string {
  if (reason === 'rebalanceTimeout') return `${run.subject(consumer)} did not rejoin in time, and was removed.`;
  const timeout = `the session timeout${formatSetting('sessionTimeoutMs', run)}`;
  const restart = run.last('restarted', (entry) => entry.address === consumer && entry.id < id);
  return restart !== undefined && isMember(consumer, run.view)
    ? `The old session of ${run.name(consumer)} reached ${timeout}, and was removed.`
    : `${run.subject(consumer)} was silent for ${timeout}, and was removed.`;
}

/** Returns a predicate that is true until the current rebalance ends. */
function whileRebalancing(run: StreamsCaptionContext): () => boolean {
  const isSame = run.untilNext('rebalanceStarted');
  return () => isSame() && getGroup(run.view).isRebalancing;
}

/** Whom a rebalance waits for, and why. A member that is about to rejoin is not worth a sentence. */
function describeAwaited(run: StreamsCaptionContext): string | undefined {
  const { isRebalancing, members } = getGroup(run.view);
  const awaited = isRebalancing ? members.filter(({ hasJoined }) => !hasJoined) : [];
  for (const member of awaited) {
    const state = getMemberState(member, run.view);
    if (state === 'replaced') return `the old session of ${run.name(member.address)}`;
    if (getSilentMembers(run.view).includes(member))
      return `${run.name(member.address)}, which ${state === 'crashed' ? 'has' : 'is'} ${state === 'paused' ? 'frozen' : state}`;
  }
  const busy = awaited.find(({ address }) => isStaying(address, run) && getRecordInHand(address, run) !== undefined);
  return busy && `${run.name(busy.address)} to finish its batch`;
}

const getUnreadPartitions = ({ view }: StreamsCaptionContext) =>
  getPartitions(view).filter(
    (partition) =>
      !getLiveConsumers(view).some(({ data }) => data?.partitions.some((own) => own.partition === partition)),
  );

function describeAssignment(entry: Entry<'rebalanceCompleted'>, run: StreamsCaptionContext): string {
  const { assignment, withheld } = entry.data;
  if (withheld.length > 0)
    return `Only ${formatPartitions(withheld)} must stop and move. That takes one more rebalance.`;
  const before = run.last('rebalanceCompleted', ({ id }) => id < entry.id)?.data.assignment ?? [];
  const gains = assignment.flatMap(({ consumer, partitions }) => {
    const had = before.find((share) => share.consumer === consumer)?.partitions ?? [];
    const gained = partitions.filter((partition) => !had.includes(partition));
    return gained.length === 0 ? [] : [{ consumer, gained }];
  });
  const [gain] = gains;
  if (gain === undefined || gains.length > 1) return 'The rebalance is over. Reading resumes at the committed offsets.';
  return `${run.subject(gain.consumer)} takes over ${formatPartitions(gain.gained)}, and starts at the committed ${agree(gain.gained, 'offset', 'offsets')}.`;
}

/** Whether the group still has this assignment, and every owner runs. A restarted consumer is not its old member. */
function isAssignmentInForce({ data }: Entry<'rebalanceCompleted'>, { view }: StreamsCaptionContext): boolean {
  const { generation, isRebalancing, members } = getGroup(view);
  if (isRebalancing || generation !== data.generation) return false;
  return members.every((member) => member.partitions.length === 0 || getMemberState(member, view) === 'up');
}

/** The members without a partition, if there are too few partitions for all. */
function getSpareConsumers({ view }: StreamsCaptionContext): Address[] {
  const { members, isRebalancing } = getGroup(view);
  if (isRebalancing || members.length <= view.parameters.partitions || getSilentMembers(view).length > 0) return [];
  return members.filter(({ partitions }) => partitions.length === 0).map(({ address }) => address);
}

export const groupRules: readonly CaptionRule[] = [
  rule({
    id: 'unnoticed',
    // Nothing marks this state, so it is checked whenever a record arrives or a timer fires.
    on: ['recordAppended', 'timerFired'],
    maxCount: 2,
    priority: (_, run) => (findUnnoticed(run) ? Priority.High : undefined),
    format(_, run) {
      const { address, partitions } = findUnnoticed(run)!;
      return {
        text: `Nobody has noticed yet. Until ${usesLeases(run.parameters) ? 'its leases expire' : 'the session timeout'}, ${run.name(address)} keeps ${formatPartitions(partitions)}.`,
        holds: unchanged(() => [findUnnoticed(run)?.id, findUnnoticed(run)?.partitions]),
        about: { kind: 'address', id: address },
      };
    },
  }),
  rule({
    id: 'memberRemoved',
    on: ['memberRemoved'],
    maxCount: 3,
    priority: ({ data: { reason } }) =>
      reason === 'sessionTimeout' || reason === 'rebalanceTimeout' ? Priority.Key : undefined,
    format(entry, run) {
      const startsRebalance =
        run.last('rebalanceStarted')?.atMicros === entry.atMicros && getGroup(run.view).members.length > 0;
      const removal = describeRemoval(entry, run);
      if (!startsRebalance) return { text: removal, about: aboutEntry(entry) };
      return {
        text: `${removal} A rebalance begins.`,
        holds: whileRebalancing(run),
        past: `${removal} A rebalance began.`,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'groupEmpty',
    on: ['memberRemoved'],
    maxCount: 1,
    priority: ({ data }, { view }) =>
      data.reason === 'closed' && getGroup(view).members.length === 0 ? Priority.High : undefined,
    format: (_, run) => ({
      text: 'The group has no members now. Its committed offsets are kept.',
      holds: run.untilNext('memberJoined', 'offsetsReset', 'diskWiped'),
    }),
  }),
  rule({
    id: 'pollIntervalExceeded',
    on: ['pollIntervalExceeded'],
    maxCount: 2,
    // After a pause, it has long been removed.
    priority: (entry, run) => (isMember(entry.address, run.view) ? keyIfFirst(entry, run) : undefined),
    format: (entry, run) => ({
      text: `${run.subject(entry.address)} exceeded the max poll interval${formatSetting('maxPollIntervalMs', run)}, ${describeProgress(entry.data)}. It dropped out of the group.`,
      about: aboutEntry(entry),
    }),
  }),
  rule({
    id: 'batchTooLong',
    on: ['batchFetched'],
    maxCount: 1,
    priority({ data }, run) {
      const { maxPollIntervalMs, poisonItems } = run.parameters;
      const isTooLong = poisonItems.length === 0 && getBatchMs(data.records.length, run) > maxPollIntervalMs;
      return isTooLong && run.last('commitRefused') ? Priority.High : undefined;
    },
    format({ data: { records } }, run) {
      const exceeded = run.last('pollIntervalExceeded');
      const [batch, interval] = formatMsPair(getBatchMs(records.length, run), run.parameters.maxPollIntervalMs);
      return {
        text: `A batch of ${formatCounted(records.length, 'record')} takes ${batch}, but the max poll interval is ${interval}.`,
        holds: run.untilNext('parameterChanged'),
        about: exceeded && aboutEntry(exceeded),
      };
    },
  }),
  rule({
    id: 'rebalanceStarted',
    on: ['rebalanceStarted'],
    priority({ data: { generation, reason } }, run) {
      const interruptsSomeone = getGroup(run.view).members.some(
        ({ address, partitions }) => partitions.length > 0 && isStaying(address, run),
      );
      // A timeout has a sentence of its own.
      if (!interruptsSomeone || reason.endsWith('Timeout')) return undefined;
      const isDeploying = run.last(['deployStarted', 'deployFinished'])?.kind === 'deployStarted';
      return generation === 2 || isDeploying ? Priority.High : Priority.Normal;
    },
    maxCount: 6,
    format(entry, run) {
      const count = run.all('rebalanceStarted', ({ data }) => data.generation > 1).length;
      const reason = describeRebalanceReason(entry.data);
      if (count > 1)
        return {
          text: `The ${formatOrdinal(count)} rebalance begins, because ${reason}.`,
          holds: whileRebalancing(run),
          past: `Another rebalance began, because ${reason}.`,
          about: aboutEntry(entry),
        };
      const effect = isCooperative(run.parameters) ? 'The members keep working.' : 'All must give up their partitions.';
      const [isGoingOn, hasSameAssignor] = [whileRebalancing(run), unchanged(() => run.parameters.assignor)];
      return {
        text: `A rebalance begins, because ${reason}. ${effect}`,
        holds: () => isGoingOn() && hasSameAssignor(),
        past: `A rebalance began, because ${reason}.`,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'rebalanceWaits',
    on: ['partitionsRevoked', 'recordAppended'],
    maxCount: 2,
    priority({ kind }, run) {
      if (describeAwaited(run) === undefined) return undefined;
      return kind === 'partitionsRevoked' && run.all('rebalanceCompleted').length === 1
        ? Priority.High
        : Priority.Normal;
    },
    format(_, run) {
      const unread = getUnreadPartitions(run);
      const meanwhile = unread.length === 0 ? '' : ` Nobody reads ${formatPartitions(unread)}.`;
      return {
        text: `The rebalance waits for ${describeAwaited(run)}.${meanwhile}`,
        holds: unchanged(() => [
          describeAwaited(run),
          ...unread.map((partition) => getUnreadPartitions(run).includes(partition)),
        ]),
        about: aboutEntry(run.last('rebalanceStarted')!),
      };
    },
  }),
  rule({
    id: 'rebalanceCompleted',
    on: ['rebalanceCompleted'],
    maxCount: 3,
    priority({ data: { generation, assignment } }, run) {
      if (generation === 1 || assignment.length === 0) return undefined;
      const isCooperativeMove = run
        .all('rebalanceCompleted')
        .slice(-2)
        .some(({ data }) => data.withheld.length > 0);
      return generation === 2 || isCooperativeMove ? Priority.High : Priority.Normal;
    },
    format(entry, run) {
      return {
        text: describeAssignment(entry, run),
        holds: () => isAssignmentInForce(entry, run),
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'assignmentDeferred',
    on: ['assignmentDeferred'],
    maxCount: 2,
    priority: ({ address }, run) =>
      getBatchLeftMs(address, run) > run.parameters.sessionTimeoutMs ? Priority.High : undefined,
    format: (entry, run) => ({
      text: `${run.subject(entry.address)} has rejoined, and sends no heartbeats until its batch is done.`,
      holds: () => getProcess(run.view, 'consumer', entry.address)?.data?.deferredReply !== undefined,
      past: `${run.subject(entry.address)} had rejoined, and sent no heartbeats during its batch.`,
      about: aboutEntry(entry),
    }),
  }),
  rule({
    id: 'memberReturned',
    on: ['memberReturned'],
    maxCount: 3,
    priority: ({ data }) => (data.partitions.length > 0 ? Priority.High : undefined),
    format: (entry, run) => ({
      text: `${run.subject(entry.data.consumer)} is a static member, so it gets ${formatPartitions(entry.data.partitions)} back without a rebalance.`,
      holds: () => run.isUp(entry.data.consumer) && !getGroup(run.view).isRebalancing,
      past: `${run.subject(entry.data.consumer)} is a static member, so it got ${formatPartitions(entry.data.partitions)} back without a rebalance.`,
      about: aboutEntry(entry),
    }),
  }),
  rule({
    id: 'spareConsumers',
    on: ['recordAppended'],
    maxCount: 2,
    priority(_, run) {
      const completed = run.last('rebalanceCompleted');
      const isSettled = completed !== undefined && run.nowMs - getEntryMs(completed) >= READING_MS;
      return isSettled && getSpareConsumers(run).length > 0 ? Priority.High : undefined;
    },
    format(_, run) {
      const spare = getSpareConsumers(run);
      return {
        text: `${run.subject(spare)} ${agree(spare, 'has', 'have')} nothing to read: a partition has one owner, and the topic has only ${formatCounted(run.parameters.partitions, 'partition')}.`,
        holds: unchanged(() => getSpareConsumers(run)),
        about: { kind: 'address', id: spare[0]! },
      };
    },
  }),
  rule({
    id: 'zombieWork',
    on: ['workStarted', 'workFinished'],
    maxCount: 1,
    priority({ address, data }, { view }) {
      const isTakenOver = !isMember(address, view) && findOwner(getGroup(view), data.partition) !== undefined;
      return isTakenOver ? Priority.Normal : undefined;
    },
    format(entry, run) {
      const { itemId, partition } = entry.data;
      const getOwner = () => findOwner(getGroup(run.view), partition)?.address;
      const hasSameOwner = unchanged(getOwner);
      const subject = run.subject(entry.address);
      return {
        text: `${subject} ${entry.kind === 'workStarted' ? 'starts on' : 'finishes'} record ${itemId}, but ${formatPartition(partition)} now belongs to ${run.name(getOwner())}.`,
        holds: () => hasSameOwner() && isWorkingOn(entry.address, itemId, run),
        past: `${subject} worked on record ${itemId} after it had lost ${formatPartition(partition)}.`,
        about: aboutEntry(entry),
      };
    },
  }),
];
