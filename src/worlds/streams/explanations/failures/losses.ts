import { formatExactMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { DAY_MS, HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { countedWere } from '#engine/simulation/scenarios/harm.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { commitsAheadOfWork } from '../../model/protocol/consumerCommit.actions.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { findResult, isAboutRecord, isAt } from '../why/history.ts';
import { OFFSET_WITH_RESULT } from './duplicates.ts';
import { findOvertaking, getRetryInPlace } from './failedRecords.ts';
import { procedures } from './procedures.ts';
import { findExitFault } from './removals.ts';
import { type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Records that are never processed. */

/** The default of Kafka's `retention.ms`. */
const USUAL_RETENTION_MS = 7 * DAY_MS;

/** The losses that no replay has made good. If it has made all good, they still explain the violation. */
function getLosses(run: StreamsEvidence): readonly Entry<'jobLost'>[] {
  const doneIds = new Set(run.all('effectApplied').map(({ data }) => data.itemId));
  const remaining = run.all('jobLost', ({ data }) => !doneIds.has(data.itemId));
  return remaining.length > 0 ? remaining : run.all('jobLost');
}

function getExpiredLosses(run: StreamsEvidence): readonly Entry<'jobLost'>[] {
  const expiryIds = new Map(
    run.all('recordsExpired').flatMap(({ id, data }) => data.itemIds.map((item) => [item, id])),
  );
  return getLosses(run).filter(({ id, data }) => (expiryIds.get(data.itemId) ?? Infinity) < id);
}

export const offsetOutOfRange: StreamsFailure = {
  id: 'offset-out-of-range',
  harms: ['lost', ...WAITS],
  detect(run, harmId) {
    const expired = getExpiredLosses(run);
    const stuck = run.first('pollFailed');
    if (expired[0] === undefined || (harmId !== 'lost' && stuck === undefined)) return undefined;
    const { retentionMs } = run.getParametersAt(getEntryMs(expired[0]));
    const jump = run.first('positionReset', ({ data }) => data.to === 'latest');
    const sequel =
      (jump &&
        ` The offset reset is “Latest”, so ${run.name(jump.address)} jumped to the end of the log ${timeLink(jump)}.`) ??
      (stuck && ` The offset reset is “None”, so nobody could read ${formatPartition(stuck.data.partition)} any more.`);
    return {
      cause: `The retention is ${formatExactMs(retentionMs)}, and the group was further behind, so ${countedWere(expired.length, 'unprocessed record')} deleted.${sequel ?? ''}`,
      explanation: `The stream deletes a record after ${formatExactMs(retentionMs)}, even if nobody has read it. The consumers were further behind than that, so ${harmId === 'lost' ? 'records were gone before their turn came' : 'their next record was gone, and they couldn’t read on'}.`,
      fixes: [
        {
          id: 'longer-retention',
          changes: { retentionMs: Math.max(USUAL_RETENTION_MS, HEADROOM * retentionMs), offsetReset: 'earliest' },
          trades: ['lag'],
        },
        { id: 'reset-earliest', changes: { offsetReset: 'earliest' }, trades: ['lag'] },
      ],
    };
  },
};

export const failedRecordSkipped: StreamsFailure = {
  id: 'failed-record-skipped',
  harms: ['lost'],
  detect(run) {
    const lostIds = new Set(getLosses(run).map(({ data }) => data.itemId));
    const skipped = run.first('recordSkipped', ({ data }) => lostIds.has(data.itemId));
    if (skipped === undefined) return undefined;
    return {
      cause: `Record ${skipped.data.itemId} failed ${timeLink(skipped)}. Failed records are skipped, so ${run.name(skipped.address)} went on, and nothing kept a copy.`,
      explanation:
        'A record failed, and its consumer skipped it to keep the others moving. Nothing keeps track of skipped records, so it’s never tried again.',
      fixes: [
        getRetryInPlace(run),
        { id: 'dead-letter-topic', changes: { onFailure: 'deadLetter' }, trades: ['deadLetters'] },
      ],
    };
  },
};

const COMMIT_AFTER: StreamsFix = { id: 'commit-after', changes: { commit: 'after', idempotent: true } };

const describeEarlyCommit = ({ commit, autoCommitMs }: Params): string =>
  commit === 'before'
    ? 'A consumer commits each batch before it processes it.'
    : `Every ${formatExactMs(autoCommitMs)}, a timer commits all that was fetched, processed or not.`;

/** The last fetch of a record before an entry, if commits then ran ahead of the work. */
function findEarlyFetch(itemId: number, beforeId: number, run: StreamsEvidence) {
  const fetch = run.last(
    'batchFetched',
    ({ id, data }) => id < beforeId && data.records.some((record) => record.itemId === itemId),
  );
  const parameters = fetch && run.getParametersAt(getEntryMs(fetch));
  return parameters && commitsAheadOfWork(parameters) ? { fetch, parameters } : undefined;
}

function describeEarlyLoss(run: StreamsEvidence): string | undefined {
  if (!run.periods.some(commitsAheadOfWork)) return undefined;
  const expired = new Set(getExpiredLosses(run));
  for (const loss of getLosses(run)) {
    const { itemId } = loss.data;
    const isOtherLoss = expired.has(loss) || run.first('recordSkipped', isAboutRecord(itemId)) !== undefined;
    const early = isOtherLoss ? undefined : findEarlyFetch(itemId, loss.id, run);
    if (early === undefined) continue;
    const { address, id } = early.fetch;
    const exit = run.first(['crashed', 'left'], isAt(address, id, loss.id));
    const ending = (exit && findExitFault(exit, run)?.text) ?? `${run.name(address)} lost its partition`;
    const result = findResult(itemId, run);
    const sequel = result ? `it was skipped, and processed only ${timeLink(result)}` : 'nobody read it again';
    return `${describeEarlyCommit(early.parameters)} Record ${itemId} was committed, but not done. After ${ending}, ${sequel}.`;
  }
  return undefined;
}

/** A new owner starts after the committed batch, while the old one may still finish it. */
function describeEarlyOvertaking(run: StreamsEvidence): string | undefined {
  const overtaking = findOvertaking(run);
  if (overtaking === undefined || overtaking.earlier.partition !== overtaking.later.partition) return undefined;
  const { earlier, later, overtaker } = overtaking;
  const early = findEarlyFetch(earlier.itemId, overtaker.id, run);
  if (early === undefined || early.fetch.address === overtaker.data.by) return undefined;
  return `${describeEarlyCommit(early.parameters)} ${run.capitalisedName(early.fetch.address)} still held record ${earlier.itemId} when ${run.name(overtaker.data.by)} took over, and finished record ${later.itemId} first.`;
}

export const commitBeforeProcessing: StreamsFailure = {
  id: 'commit-before-processing',
  harms: ['lost', 'customerOrderKept'],
  detect(run, harmId) {
    const cause = harmId === 'lost' ? describeEarlyLoss(run) : describeEarlyOvertaking(run);
    if (cause === undefined) return undefined;
    return {
      cause,
      explanation: `A consumer reported records as done before it had processed them, and was then interrupted. Reading went on after those records, so ${harmId === 'lost' ? 'they were skipped' : 'a newer one was finished first'}.`,
      fixes: [COMMIT_AFTER, OFFSET_WITH_RESULT],
    };
  },
};

export const logLost: StreamsFailure = {
  id: 'log-lost',
  harms: ['lost'],
  detect(run) {
    const fault = run.findFault('wipeDisk', { target: BROKER });
    return (
      fault && {
        fault,
        cause: `${capitalize(fault.text)} destroyed the only copy of the log.`,
        explanation:
          'The broker kept the only copy of the stream on its disk. When that was wiped, the records that no consumer had fetched yet were gone for good.',
        advice: `${formatProcedure(procedures['keep-replicas'])} Lockstep’s broker has no replicas.`,
      }
    );
  },
};

export const resetSkipsRecords: StreamsFailure = {
  id: 'reset-skips-records',
  harms: ['lost'],
  detect(run) {
    const reset = getLosses(run)
      .map(({ causeId }) => run.get(causeId))
      .find((cause) => cause?.kind === 'offsetsReset');
    return (
      reset && {
        cause: `The offsets were reset ${timeLink(reset)}, to a place after records that nobody had processed.`,
        explanation:
          'The consumers keep a note of how far they’ve read. That note was moved forward, so they skipped records that nobody had processed.',
        advice:
          'The records stay in the log until the retention deletes them. Reset the offsets to an earlier place, and make the write idempotent first.',
      }
    );
  },
};
