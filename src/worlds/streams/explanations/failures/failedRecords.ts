import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { BACKOFF_MS, MAX_FAILURES, RETRY_DELAY_MS } from '../../model/protocol/constants.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { findAppend, findForward, isAboutRecord } from '../why/history.ts';
import { procedures } from './procedures.ts';
import { getDurationMs, getLongestBatchMs, getWaits, maxBy } from './timing.ts';
import { type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Records that fail, and records that overtake each other. A failed record costs either progress or order. */

const isTransient = (run: StreamsEvidence): boolean => run.periods.every(({ poisonFailures }) => poisonFailures > 0);

/** Only for failures that pass, because a permanent one would stop its partition. */
export const getRetryInPlace = (run: StreamsEvidence): StreamsFix | false =>
  isTransient(run) && { id: 'retry-in-place', changes: { onFailure: 'block' }, trades: WAITS };

const RETRY_TOPIC_FIX: StreamsFix = {
  id: 'retry-topic',
  changes: { onFailure: 'retryTopic' },
  trades: ['deadLetters', 'customerOrderKept'],
};

const formatTimes = (count: number): string => ['once', 'twice'][count - 1] ?? formatCounted(count, 'time');

export const poisonBlocksPartition: StreamsFailure = {
  id: 'poison-blocks-partition',
  harms: WAITS,
  detect(run) {
    const blockedIds = new Set(run.all('partitionBlocked').map(({ data }) => data.itemId));
    const wait = maxBy(
      getWaits(run).filter(({ record }) => blockedIds.has(record.itemId)),
      getDurationMs,
    );
    if (wait === undefined) return undefined;
    const { itemId, partition } = wait.record;
    const blocks = run.all('partitionBlocked', ({ data }) => data.partition === partition);
    const failures = run.all('workFailed', isAboutRecord(itemId)).length;
    const deadLetter: StreamsFix = {
      id: 'dead-letter-topic',
      changes: { onFailure: 'deadLetter' },
      trades: ['deadLetters'],
    };
    return {
      cause: `Record ${itemId} failed ${formatTimes(failures)}. A failed record is retried in place without a limit, so the rest of ${formatPartition(partition)} waited behind it.`,
      explanation: `Each part of the stream is processed strictly in order. One record failed, and its consumer ${failures > 1 ? 'kept retrying it' : 'stopped to retry it'}. So the records behind it had to wait.`,
      fixes: isTransient(run) ? [RETRY_TOPIC_FIX] : [deadLetter, RETRY_TOPIC_FIX],
      advice:
        isTransient(run) && !wait.isOpen
          ? 'The failure passed. Waiting for that is the cost of keeping the order.'
          : undefined,
      expectedDelayMs: blocks.length * (BACKOFF_MS + getLongestBatchMs(run)),
    };
  },
};

export const transientDeadLettered: StreamsFailure = {
  id: 'transient-dead-lettered',
  harms: ['deadLetters'],
  detect(run) {
    const forward = run.first('recordForwarded', ({ data }) => data.to === 'deadLetters');
    if (forward === undefined || !isTransient(run)) return undefined;
    const { itemId, failures } = forward.data;
    const poisonFailures = run.setting('poisonFailures', forward.id);
    return {
      cause: `Record ${itemId} became a dead letter after ${formatCounted(failures, 'attempt')}, but attempt ${poisonFailures + 1} would have succeeded.`,
      explanation: `A failing record was set aside after ${formatCounted(failures, 'try', 'tries')}. Its trouble was only temporary, so a later try would have worked, but it never got one.`,
      fixes: [poisonFailures < MAX_FAILURES && RETRY_TOPIC_FIX, getRetryInPlace(run)],
      adviceWithFixes: 'Retry in place before you use a retry topic, because that keeps the order.',
    };
  },
};

export const deadLetteredPoison: StreamsFailure = {
  id: 'dead-lettered-poison',
  harms: ['deadLetters'],
  isGeneral: true,
  detect(run) {
    const forward = run.first('recordForwarded', ({ data }) => data.to === 'deadLetters');
    if (forward === undefined || isTransient(run)) return undefined;
    return {
      cause: `Record ${forward.data.itemId} is a poison message. It went to the dead-letter topic ${timeLink(forward)}, after ${formatCounted(forward.data.failures, 'attempt')}.`,
      explanation:
        'A broken record fails however often it’s tried. So its consumer deliberately set it aside for a person to look at, and the records behind it could go on.',
      advice: 'Setting it aside was right. Fix the code or the data, and then send the record again.',
    };
  },
};

export const retryDelay: StreamsFailure = {
  id: 'retry-delay',
  harms: ['longestWaitMs'],
  isGeneral: true,
  detect(run) {
    const itemId = maxBy(getWaits(run), getDurationMs)?.record.itemId;
    const retries = run.all('recordForwarded', ({ data }) => data.itemId === itemId && data.to === 'retryTopic').length;
    if (retries === 0) return undefined;
    return {
      cause: `Record ${itemId} went to the retry topic ${formatTimes(retries)}, where a record waits ${formatMs(RETRY_DELAY_MS)} for its next attempt.`,
      explanation: `A record failed, and was put aside so that the others could go on. It has to wait ${formatMs(RETRY_DELAY_MS)} there before each new try.`,
      advice: 'The delay gives the failure time to pass. The other records don’t wait for it.',
      expectedDelayMs: retries * (RETRY_DELAY_MS + getLongestBatchMs(run)),
    };
  },
};

/** The first two records of one customer that reached the album in the wrong order. */
export function findOvertaking(run: StreamsEvidence) {
  const violation = run.recorded.broken.find(({ id }) => id === 'customerOrderKept');
  const late = violation && run.first('effectApplied', ({ id }) => id === violation.entryId);
  if (late === undefined) return undefined;
  const appends = new Map(run.all('recordAppended').map((append) => [append.data.itemId, append]));
  const earlier = findAppend(late.data.itemId, run)!;
  const isLater = ({ id, data }: Entry<'recordAppended'>) => id > earlier.id && data.customer === earlier.data.customer;
  const overtaker = run.first('effectApplied', ({ data }) => isLater(appends.get(data.itemId)!))!;
  return { earlier: earlier.data, later: appends.get(overtaker.data.itemId)!.data, overtaker };
}

export const keyBreaksOrder: StreamsFailure = {
  id: 'key-breaks-order',
  harms: ['customerOrderKept'],
  detect(run) {
    const overtaking = findOvertaking(run);
    if (overtaking === undefined || overtaking.earlier.partition === overtaking.later.partition) return undefined;
    const { earlier, later } = overtaking;
    return {
      cause: `With the photo id as the key, ${earlier.customer}’s record ${earlier.itemId} went to ${formatPartition(earlier.partition)}, and record ${later.itemId} to ${formatPartition(later.partition)}. Nothing orders records across partitions. That’s only a problem if you need order.`,
      explanation:
        'Records stay in order only within one part of the stream. Two records of one customer went to different parts, and the newer one was processed first.',
      fixes: [{ id: 'key-by-entity', changes: { key: 'customer' }, trades: WAITS }],
    };
  },
};

export const retryBreaksOrder: StreamsFailure = {
  id: 'retry-breaks-order',
  harms: ['customerOrderKept'],
  detect(run) {
    const overtaking = findOvertaking(run);
    const forward = overtaking && findForward(overtaking.earlier.itemId, 'retryTopic', run);
    if (overtaking === undefined || forward === undefined) return undefined;
    const { earlier, later } = overtaking;
    return {
      cause: `${earlier.customer}’s record ${earlier.itemId} failed, and went to the retry topic. Its partition went on, so record ${later.itemId} overtook it.`,
      explanation:
        'A record failed, and was put aside for a later try. The records behind it went on, so a newer one of the same customer was processed first.',
      fixes: [getRetryInPlace(run)],
      advice: `That is the cost of not blocking the partition. ${formatProcedure(procedures['version-records'])}`,
    };
  },
};
