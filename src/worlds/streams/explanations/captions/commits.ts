import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { agree, getAddresses } from '#engine/narration/captionContext.ts';
import {
  type CaptionRule,
  type CaptionSentence,
  isMilestone,
  Priority,
  unchanged,
} from '#engine/narration/captionRule.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { usesLeases } from '../../model/parameters.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { commitsAutomatically } from '../../model/protocol/consumerCommit.actions.ts';
import { findOwner, getCommittedOffset } from '../../model/protocol/coordinator.ts';
import type { RecordRef } from '../../model/protocol/facts.ts';
import { CUSTOMERS } from '../../model/protocol/partitioner.ts';
import { findOffset, formatPartition, type LogRecord, type Partition } from '../../model/protocol/records.ts';
import { getGroup, getLag, getPartitions, getTopics } from '../../model/queries.ts';
import { getOwnership } from '../../picture/ownership.ts';
import { REFUSALS } from '../eventLog.ts';
import { formatOffsets, formatRecords } from '../wording.ts';
import {
  aboutEntry,
  aboutRecord,
  getUncommitted,
  isInAlbum,
  keyIfFirst,
  READING_MS,
  rule,
  type StreamsCaptionContext,
} from './context.ts';

/* Captions about offsets: what is committed, what is not, and the lag. */

const MIN_NOTABLE_UNCOMMITTED = 3;
const MIN_NOTABLE_LAG = 8;
const MIN_NOTABLE_REFUSALS = 4;
/** The hot key is named where it has more than this share of a partition's backlog. */
const HOT_KEY_SHARE = 2 / 3;

const OUTAGES: Record<Address, string> = {
  [BROKER]: 'Nobody can upload or fetch a record.',
  [COORDINATOR]: 'Nobody can commit, or join the group.',
  [RESULT_STORE]: 'No result can be saved.',
};

const getIds = (records: readonly LogRecord[]): number[] => records.map(({ itemId }) => itemId).sort((a, b) => a - b);
const getTotalLag = ({ view }: StreamsCaptionContext): number =>
  sumBy(getPartitions(view), (partition) => getLag(view, partition));

/** The basics are explained after the scenario's hint has been read, and before anything goes wrong. */
const isOpening = (run: StreamsCaptionContext): boolean =>
  run.nowMs >= READING_MS && !run.last(['crashed', 'paused', 'terminated', 'workFailed', 'parameterChanged']);

/** The records that a consumer's successor will repeat. Its last result and commit count even if still on their way. */
function getRepeats(consumer: Address, partitions: readonly Partition[], run: StreamsCaptionContext): number[] {
  const messages = run.view.inFlight().flatMap(({ from, message }) => (from === consumer ? [message] : []));
  const committing = messages.flatMap((message) => (message.kind === 'commit' ? message.offsets : []));
  const isDone = (id: number) =>
    isInAlbum(id, run) || messages.some((message) => message.kind === 'store' && message.itemId === id);
  return getIds(
    partitions
      .flatMap((partition) => getUncommitted(partition, run))
      .filter(({ itemId, partition, offset }) => offset >= (findOffset(committing, partition) ?? 0) && isDone(itemId)),
  );
}

/** What a crash will cost, before it happens. */
export function describeCrash(address: Address, run: StreamsCaptionContext): CaptionSentence | undefined {
  if (address === COORDINATOR && usesLeases(run.parameters))
    return { text: 'It is the lease store: nobody can commit, or take a lease.' };
  if (address in OUTAGES) return { text: OUTAGES[address]! };
  const partitions = getGroup(run.view).members.flatMap((member) =>
    member.address === address ? member.partitions : [],
  );
  // A loss has a sentence of its own.
  if (run.last('jobLost')?.atMicros === run.last('crashed')?.atMicros) return undefined;
  if (partitions.length === 0) {
    const isUnused =
      run.view.process(address)?.kind === 'consumer' && !run.last('workStarted', (work) => work.address === address);
    return isUnused
      ? { text: 'It had not worked on any record, so it leaves nothing to repeat.', holds: run.untilNext('restarted') }
      : undefined;
  }
  const ids = getRepeats(address, partitions, run);
  const hasSameRepeats = unchanged(() => getRepeats(address, partitions, run));
  if (ids.length === 0) return { text: 'It leaves no finished record uncommitted.', holds: hasSameRepeats };
  const isIgnored = () => run.parameters.idempotent || run.parameters.commit === 'withResult';
  const [hasSameAlbum, isUnassigned] = [
    unchanged(isIgnored),
    run.untilNext('rebalanceCompleted', 'memberReturned', 'leaseTaken'),
  ];
  // The outcome comes first, because a phone shows only two lines during playback.
  const outcome = isIgnored()
    ? `${agree(ids, 'is', 'are')} processed but not committed. The album will ignore the ${agree(ids, 'repeat', 'repeats')}.`
    : `will be processed again: ${agree(ids, 'it is', 'they are')} not committed.`;
  return {
    text: `${capitalize(formatRecords(ids))} ${outcome}`,
    holds: () => hasSameRepeats() && hasSameAlbum() && isUnassigned(),
    about: aboutRecord(ids[0]!),
  };
}

/** The milestone that the lag has just passed. Each commit lowers the lag, so the first crossing may not last. */
function findLagMilestone(partition: Partition, { view }: StreamsCaptionContext): number | undefined {
  const lag = getLag(view, partition);
  // Naming a partition suggests that it's the worst one.
  if (getPartitions(view).some((other) => getLag(view, other) > lag)) return undefined;
  return [lag, lag - 1, lag - 2, lag - 3].find((count) => isMilestone(count, MIN_NOTABLE_LAG));
}

/** Empty while the owner is in doubt: during a rebalance, and while it or the coordinator is silent. */
function describeOwner(partition: Partition, run: StreamsCaptionContext): string {
  const group = getGroup(run.view);
  const owner = findOwner(group, partition);
  if (owner === undefined) return ' It has no owner.';
  const ownership = getOwnership(run.view, partition);
  // A consumer that has dropped its membership holds on to its partitions until its next poll.
  const isHeld = ownership.kind === 'read' && ownership.by.data?.membership !== 'lost';
  const isReading = isHeld && !group.isRebalancing && run.isUp(owner.address) && run.isUp(COORDINATOR);
  return isReading ? ` Only ${run.name(owner.address)} may read it.` : '';
}

function describeLag({ partition, itemId }: RecordRef, run: StreamsCaptionContext): CaptionSentence {
  const backlog = getUncommitted(partition, run);
  const [name, lag] = [formatPartition(partition), findLagMilestone(partition, run)!];
  const [customer] = CUSTOMERS;
  const share = backlog.filter((record) => record.customer === customer).length / backlog.length;
  const isHot = run.parameters.hotKey && run.parameters.key === 'customer' && share > HOT_KEY_SHARE;
  const subject = isHot ? `${customer}’s records all go to ${name}, and its lag` : `The lag of ${name}`;
  const hasSameCause = unchanged(() => [describeOwner(partition, run), run.parameters.key]);
  return {
    text: `${subject} is at least ${lag}.${describeOwner(partition, run)}`,
    holds: () => hasSameCause() && getLag(run.view, partition) >= lag,
    about: aboutRecord(itemId),
  };
}

export const commitRules: readonly CaptionRule[] = [
  rule({
    id: 'uncommitted',
    on: ['effectApplied'],
    isRoutine: () => true,
    maxCount: 1,
    priority: (_, run) => (commitsAutomatically(run.parameters) && isOpening(run) ? Priority.Normal : undefined),
    format(_, run) {
      const getDone = () =>
        getIds(getPartitions(run.view).flatMap((partition) => getUncommitted(partition, run))).filter((id) =>
          isInAlbum(id, run),
        );
      const ids = getDone();
      if (ids.length < MIN_NOTABLE_UNCOMMITTED) return undefined;
      const records = formatRecords(ids);
      return {
        text: `${ids.length > 4 ? `At least ${records}` : capitalize(records)} are processed, but not committed yet.`,
        holds: () => getDone().filter((id) => ids.includes(id)).length === ids.length,
        about: aboutRecord(ids[0]!),
      };
    },
  }),
  rule({
    id: 'committed',
    on: ['offsetsCommitted'],
    isRoutine: () => true,
    maxCount: 1,
    priority: ({ data }, run) => (data.offsets.length > 0 && isOpening(run) ? Priority.Normal : undefined),
    format: ({ data: { consumer, offsets } }, run) => ({
      text: `${run.subject(consumer)} commits ${formatOffsets(offsets.slice(0, 1))}. A commit says where to resume.`,
      holds: unchanged(() => getCommittedOffset(getGroup(run.view), offsets[0]!.partition)),
      past: `${run.subject(consumer)} committed ${formatOffsets(offsets.slice(0, 1))}. A commit says where to resume.`,
    }),
  }),
  rule({
    id: 'commitRefused',
    on: ['commitRefused'],
    maxCount: 2,
    priority: keyIfFirst,
    format: (entry, run) => ({
      text: `The commit of ${run.name(entry.data.consumer)} was refused: ${REFUSALS[entry.data.error]}. It moved no offset.`,
      about: aboutEntry(entry),
    }),
  }),
  rule({
    id: 'refusedAgain',
    on: ['commitRefused'],
    priority: (entry, run) => (isMilestone(run.ordinal(entry), MIN_NOTABLE_REFUSALS) ? Priority.High : undefined),
    format: (entry) => ({
      text: 'Commit after commit was refused. Each time, the batch counts as not processed.',
      about: aboutEntry(entry),
    }),
  }),
  rule({
    id: 'lag',
    on: ['recordAppended'],
    maxCount: 3,
    priority: ({ data }, run) => (findLagMilestone(data.partition, run) === undefined ? undefined : Priority.Normal),
    format: ({ data }, run) => describeLag(data, run),
  }),
  rule({
    id: 'lagHidesLosses',
    on: ['offsetsCommitted'],
    maxCount: 1,
    priority: (_, run) =>
      run.last('positionReset') && getTotalLag(run) <= run.parameters.partitions ? Priority.Normal : undefined,
    format(_, run) {
      const lost = run.all('jobLost', ({ data }) => !isInAlbum(data.itemId, run));
      if (lost.length === 0) return undefined;
      const hasSameLosses = run.untilNext('jobLost', 'offsetsReset');
      return {
        text: `The lag is small again, but it doesn’t count the ${formatCounted(lost.length, 'lost record')}.`,
        holds: () => hasSameLosses() && getTotalLag(run) < MIN_NOTABLE_LAG,
        about: aboutRecord(lost.at(-1)!.data.itemId),
      };
    },
  }),
  rule({
    id: 'allCommitted',
    on: ['offsetsCommitted'],
    isRoutine: () => true,
    priority(_, run) {
      const count = run.all('recordAppended').length;
      const isComplete = count > 1 && count === run.parameters.itemCount && getTotalLag(run) === 0;
      return isComplete && !run.last(['recordsExpired', 'diskWiped']) ? Priority.High : undefined;
    },
    format: (_, run) => ({
      text: `All ${run.parameters.itemCount} records are committed, and still in the log. Reading deletes nothing.`,
      holds: run.untilNext('recordAppended', 'recordForwarded', 'recordsExpired', 'offsetsReset', 'diskWiped'),
    }),
  }),
  rule({
    id: 'offsetsReset',
    on: ['offsetsReset'],
    priority: () => Priority.Key,
    format(entry, run) {
      const countAhead = () =>
        getPartitions(run.view)
          .flatMap((partition) => getUncommitted(partition, run))
          .filter(({ itemId }) => isInAlbum(itemId, run)).length;
      const count = countAhead();
      const past = 'The offsets were reset.';
      if (count === 0) return { text: past, about: aboutEntry(entry) };
      return {
        text: `The offsets are reset. The group will read ${formatCounted(count, 'finished record')} again.`,
        holds: unchanged(countAhead),
        past,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'positionReset',
    on: ['positionReset'],
    maxCount: 2,
    priority: keyIfFirst,
    format(entry, run, batch) {
      const consumers = getAddresses(batch);
      const skipped = sumBy(batch, ({ data }) =>
        Math.max(0, data.offset - getLog(getTopics(run.view), data.partition).firstIndex),
      );
      const target =
        entry.data.to === 'earliest'
          ? 'the oldest record that was left'
          : `the end of the log${skipped === 0 ? '' : `, past ${formatCounted(skipped, 'more record')}`}`;
      return {
        text: `${run.subject(consumers)} ${agree(consumers, 'found its offset', 'found their offsets')} deleted, and jumped to ${target}.`,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'pollFailed',
    on: ['pollFailed'],
    maxCount: 2,
    priority: keyIfFirst,
    format: (entry, run) => ({
      text: `A poll of ${run.name(entry.address)} failed: ${formatOffsets([entry.data])} was not in the log.`,
      about: aboutEntry(entry),
    }),
  }),
];
