import { capitalize, formatList } from '#common/utils/text.ts';
import { agree } from '#engine/narration/captionContext.ts';
import { type CaptionRule, isMilestone, Priority } from '#engine/narration/captionRule.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { isMember } from '../../model/members.ts';
import { usesLeases } from '../../model/parameters.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { formatPartition, RETRY_TOPIC } from '../../model/protocol/records.ts';
import { getTopics } from '../../model/queries.ts';
import type { Entry } from '../../model/types.ts';
import { FORWARD_TARGETS } from '../messageSummaries.ts';
import { formatRecords } from '../wording.ts';
import {
  aboutEntry,
  aboutRecord,
  getSince,
  isInAlbum,
  isWorkingOn,
  keyIfFirst,
  rule,
  type StreamsCaptionContext,
} from './context.ts';

/* Captions about single records: repeats, losses, failures and order. */

const MAX_NAMED_CUSTOMERS = 2;

const findAppend = (itemId: number, run: StreamsCaptionContext) =>
  run.last('recordAppended', ({ data }) => data.itemId === itemId);

/** Why a record was lost, in words that fit one record or several. */
function describeLoss({ data: { itemId } }: Entry<'jobLost'>, run: StreamsCaptionContext): string {
  const { partition, offset } = findAppend(itemId, run)!.data;
  if (run.last('recordSkipped', ({ data }) => data.itemId === itemId)) return 'skipped after a failure';
  if (run.last('recordsExpired', ({ data }) => data.itemIds.includes(itemId))) return 'deleted by the retention';
  const wasJumped = run.last(['positionReset', 'offsetsReset'], ({ kind, data }) =>
    (kind === 'positionReset' ? [data] : data.offsets).some(
      (jump) => jump.partition === partition && jump.from <= offset && offset < jump.offset,
    ),
  );
  return wasJumped ? 'skipped by the jump' : 'committed, but never processed';
}

/** A later record of the same customer that reached the album first. */
function findOvertaker({ data: { itemId, times } }: Entry<'effectApplied'>, run: StreamsCaptionContext) {
  const append = times === 1 ? findAppend(itemId, run) : undefined;
  if (append === undefined) return undefined;
  return getSince('recordAppended', append, run).find(
    ({ data }) =>
      data.customer === append.data.customer &&
      isInAlbum(data.itemId, run) &&
      run.last(
        'effectApplied',
        (effect) => [itemId, data.itemId].includes(effect.data.itemId) && effect.data.times === 1,
      )?.data.itemId === itemId,
  )?.data;
}

export const recordRules: readonly CaptionRule[] = [
  rule({
    id: 'lost',
    on: ['jobLost'],
    maxCount: 4,
    // Each new way of losing records is a key moment.
    priority(entry, run) {
      const previous = run.last('jobLost', ({ atMicros }) => atMicros < entry.atMicros);
      return previous && describeLoss(previous, run) === describeLoss(entry, run) ? Priority.Normal : Priority.Key;
    },
    format(entry, run, batch) {
      const cause = describeLoss(entry, run);
      const ids = batch.filter((loss) => describeLoss(loss, run) === cause).map(({ data }) => data.itemId);
      // Without "more", a count would read as the total.
      const isFurther = run.all('jobLost', ({ data }) => !isInAlbum(data.itemId, run)).length > ids.length;
      const records = isFurther ? formatRecords(ids).replace(/^\d+/, '$& more') : formatRecords(ids);
      return {
        text: `${capitalize(records)} ${agree(ids, 'is lost: it was', 'are lost: they were')} ${cause}.`,
        holds: run.untilNext('offsetsReset'),
        about: aboutRecord(entry.data.itemId),
      };
    },
  }),
  rule({
    id: 'doneAgain',
    on: ['effectApplied'],
    maxCount: 3,
    priority: ({ data }) => (data.times > 1 ? Priority.Normal : undefined),
    format({ data: { itemId, times, by } }, run) {
      const text = `Record ${itemId} was processed for the ${formatOrdinal(times)} time, by ${run.name(by)}.`;
      const about = aboutRecord(itemId);
      if (isMember(by, run.view) || usesLeases(run.parameters)) return { text, about };
      return { text: `${text} Storage doesn’t check membership.`, about };
    },
  }),
  rule({
    id: 'duplicateRecognised',
    on: ['duplicateRecognised'],
    maxCount: 2,
    priority: keyIfFirst,
    format: ({ data: { itemId, by } }, run) => ({
      text: `${run.subject(by)} repeated record ${itemId}. The album already had it, and ignored the result.`,
      about: aboutRecord(itemId),
    }),
  }),
  rule({
    id: 'overtaken',
    on: ['effectApplied'],
    maxCount: 2,
    priority: (entry, run) => (findOvertaker(entry, run) ? Priority.Normal : undefined),
    format(entry, run) {
      const { customer, itemId } = findOvertaker(entry, run)!;
      return {
        text: `${customer}’s record ${itemId} has overtaken record ${entry.data.itemId}: they were stored in the wrong order.`,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'blocked',
    on: ['workFailed'],
    maxCount: 4,
    priority({ atMicros, data: { itemId, failures } }, run) {
      const block = run.last('partitionBlocked');
      if (block?.atMicros !== atMicros || block.data.itemId !== itemId) return undefined;
      if (failures === 1) return Priority.Key;
      return isMilestone(failures, 4) ? Priority.High : undefined;
    },
    format({ data: { itemId, partition, offset, failures } }, run) {
      const behind = getLog(getTopics(run.view), partition)
        .slice(offset + 1)
        .filter((record) => !isInAlbum(record.itemId, run));
      const customers = [...new Set(behind.map(({ customer }) => `${customer}’s`))].slice(0, MAX_NAMED_CUSTOMERS);
      const past =
        failures === 1
          ? `Record ${itemId} failed.`
          : `Record ${itemId} failed for the ${formatOrdinal(failures)} time.`;
      const waiting =
        failures === 1 || behind.length === 0
          ? `It will be retried, and ${formatPartition(partition)} waits behind it.`
          : `${formatList(customers)} records wait behind it in ${formatPartition(partition)}.`;
      const isUnsolved = run.untilNext('recordForwarded', 'recordSkipped', 'recordsExpired', 'offsetsReset');
      return {
        text: `${past} ${waiting}`,
        holds: () => isUnsolved() && ![{ itemId }, ...behind].some((record) => isInAlbum(record.itemId, run)),
        past,
        about: aboutRecord(behind[0]?.itemId ?? itemId),
      };
    },
  }),
  rule({
    id: 'skipped',
    on: ['recordSkipped'],
    maxCount: 1,
    priority: keyIfFirst,
    format: ({ address, data: { itemId } }, run) => ({
      text: `Record ${itemId} failed, and ${run.name(address)} skipped it.`,
      about: aboutRecord(itemId),
    }),
  }),
  rule({
    id: 'forwarded',
    on: ['recordForwarded'],
    maxCount: 4,
    priority: () => Priority.High,
    format: ({ data: { itemId, to, failures } }) => ({
      text: `Record ${itemId} failed${failures === 1 ? '' : ` for the ${formatOrdinal(failures)} time`}, and was copied to ${FORWARD_TARGETS[to]}. No record waits for it.`,
      about: aboutRecord(itemId),
    }),
  }),
  rule({
    id: 'retried',
    on: ['workStarted'],
    maxCount: 1,
    priority: ({ data }) => (data.partition === RETRY_TOPIC ? Priority.High : undefined),
    format: ({ address, data: { itemId } }, run) => ({
      text: `${run.subject(address)} reads record ${itemId} from the retry topic, and tries it again.`,
      holds: () => isWorkingOn(address, itemId, run),
      past: `${run.subject(address)} read record ${itemId} from the retry topic, to try it again.`,
      about: aboutRecord(itemId),
    }),
  }),
];
