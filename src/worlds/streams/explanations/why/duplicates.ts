import { formatTimes } from '../../../../format/inWords.ts';
import { cite } from '../../../../narration/runHistory.ts';
import { timeLink } from '../../../../narration/wording.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { capitalize } from '../../../../utils/text.ts';
import type { Sentences } from '../../../shared/explanations/faultExplanations.ts';
import { describeFaults, findTrafficImpediments, isBetween } from '../../../shared/explanations/jobImpediments.ts';
import { BROKER, RESULT_STORE } from '../../../shared/model/addresses.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { getCommittedOffset } from '../../model/protocol/coordinator.ts';
import { findOffset, formatPartition } from '../../model/protocol/records.ts';
import { getGroup, getTopics } from '../../model/queries.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { explainRebalanceLoop } from './deferrals.ts';
import { describeForward, describeJump } from './failures.ts';
import {
  explainCommittedOffset,
  explainHandover,
  explainStart,
  findEndOfMembership,
  sortByAssignment,
} from './handovers.ts';
import {
  findAssignment,
  findForward,
  findMessageBehind,
  findOffsetChange,
  isAboutRecord,
  isAt,
  joinSentences,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';
import { findBatchImpediments } from './impediments.ts';

/* Why a record was done twice, or will be. */

type Result = Entry<'effectApplied' | 'duplicateRecognised'>;
type Work = Entry<'workFinished'>;

/** The request that brought a result to the album, and the work behind it. */
function traceResult(result: Result, run: StreamsHistory) {
  const sent = findMessageBehind(result, run) ?? result;
  const work = run.last(
    'workFinished',
    (entry) => isAt(result.data.by, 0, sent.id)(entry) && entry.data.itemId === result.data.itemId,
  );
  return { sent, work };
}

const describeWork = (work: Work, run: StreamsHistory): string =>
  `${run.name(work.address)} processed record ${work.data.itemId} (offset ${work.data.offset}) ${timeLink(work)}`;

export function explainDuplicate(result: Result, run: StreamsHistory): StreamsReason | undefined {
  const { itemId } = result.data;
  const previous = run.last(
    ['effectApplied', 'duplicateRecognised'],
    (entry) => entry.id < result.id && isAboutRecord(itemId)(entry),
  );
  if (previous === undefined) return undefined;
  const [first, second] = [traceResult(previous, run), traceResult(result, run)];
  if (first.work === undefined || second.work === undefined) return undefined;
  const sentences =
    first.work === second.work
      ? explainRepeatedRequest(first.work, first.sent.id > second.sent.id ? first.sent : second.sent, run)
      : explainRepeatedWork(first.work, second.work, run);
  if (result.kind === 'duplicateRecognised')
    return {
      kind: 'trouble',
      question: `Why did record ${itemId} reach storage again?`,
      sentences: [
        ...sentences.slice(0, 2),
        joinSentences(
          ...sentences.slice(2),
          cite(`The album recognised it ${timeLink(result)}, and did not store it again.`, result),
        ),
      ],
    };
  return {
    kind: 'trouble',
    question: `Why was record ${itemId} processed ${formatTimes(result.data.times)}?`,
    sentences,
  };
}

function explainRepeatedRequest(work: Work, repeat: AnyEntry, run: StreamsHistory): Sentences {
  const text = `${capitalize(describeWork(work, run))}. It sent the result again ${timeLink(repeat)}, because the album had not answered.`;
  return [
    cite(text, work, repeat),
    describeFaults(findTrafficImpediments(isBetween(work.address, RESULT_STORE), run, work.id, repeat.id - 1), run),
  ];
}

function explainRepeatedWork(work: Work, other: Work, run: StreamsHistory): Sentences {
  const [first, second] = work.id < other.id ? [work, other] : [other, work];
  const { itemId, partition, offset } = second.data;
  const again = first.address === second.address ? 'again' : `${run.name(second.address)} processed it again`;
  const twice = cite(`${capitalize(describeWork(first, run))}, and ${again} ${timeLink(second)}.`, first, second);
  if (first.data.partition !== partition || first.data.offset !== offset) {
    const forward = findForward(itemId, 'retryTopic', run, second.id);
    const wipe = run.last('diskWiped', isAt(BROKER, 0, second.id));
    const copy = forward ? describeForward(forward, run) : wipe && run.explainFault(wipe);
    return [twice, joinSentences(copy, cite('So the logs had it twice.'))];
  }
  const [older, newer] = sortByAssignment([first, second], run);
  if (older === undefined || newer === undefined || older.assignment === newer.assignment) {
    const jump = run.last(
      'positionReset',
      (entry) => isAt(second.address, first.id, second.id)(entry) && entry.data.partition === partition,
    );
    return [twice, jump && describeJump(jump, run)];
  }
  const start = explainStart(newer.assignment, partition, run);
  const change = findOffsetChange(partition, run, newer.assignment.id);
  if (change !== undefined && change.kind !== 'offsetsCommitted' && change.id > older.assignment.id)
    return [twice, joinSentences(cite('Reading deletes nothing.'), start)];
  const handover = explainHandover(older.assignment, partition, run, newer.assignment);
  const { address, id } = older.work;
  const end = findEndOfMembership(older.assignment, partition, run, newer.assignment.id);
  const endId = end?.id ?? newer.assignment.id;
  // Whatever kept the first owner from committing its work.
  const faults = describeFaults(findBatchImpediments(address, run, Math.min(id, endId), endId), run, [handover]);
  const loop = end?.kind === 'memberRemoved' ? explainRebalanceLoop(end, run) : undefined;
  return loop ? [joinSentences(twice, faults), handover, loop] : [joinSentences(twice, faults, handover), start];
}

/** The work whose result is in the album, if the group is bound to read its record again. */
export function findWorkToRepeat(itemId: number, run: StreamsHistory): Work | undefined {
  const work = run.last('workFinished', isAboutRecord(itemId));
  if (work === undefined || run.first('effectApplied', isAboutRecord(itemId)) === undefined) return undefined;
  const { partition, offset } = work.data;
  const view = run.recorded.end;
  const log = getLog(getTopics(view), partition);
  if (getCommittedOffset(getGroup(view), partition) > offset || offset < log.firstIndex || offset >= log.endIndex)
    return undefined;
  // A position before the log's start ends in a jump over it.
  if (getCommittedOffset(getGroup(view), partition) < log.firstIndex && view.parameters.offsetReset !== 'earliest')
    return undefined;
  const end = findEndOfMembership(findAssignment(work.address, partition, run, work.id)!, partition, run);
  const isCommitOnItsWay = view
    .inFlight()
    .some(
      ({ from, message }) =>
        from === work.address && message.kind === 'commit' && (findOffset(message.offsets, partition) ?? 0) > offset,
    );
  return end === undefined || (end.kind === 'crashed' && isCommitOnItsWay) ? undefined : work;
}

/** The records that this consumer did, and that will be done again. */
export const findRecordsToRepeat = (consumer: Address, run: StreamsHistory): readonly Work[] =>
  run.all(
    'workFinished',
    (work) =>
      work.address === consumer &&
      work.data.offset >= getCommittedOffset(getGroup(run.recorded.end), work.data.partition) &&
      findWorkToRepeat(work.data.itemId, run) === work,
  );

export function explainComingDuplicate(work: Work, run: StreamsHistory): StreamsReason {
  const { itemId, partition } = work.data;
  const { parameters } = run.recorded.end;
  const committed = getCommittedOffset(getGroup(run.recorded.end), partition);
  const change = findOffsetChange(partition, run);
  const isReset = change !== undefined && change.kind !== 'offsetsCommitted' && change.id > work.id;
  const handover = isReset
    ? undefined
    : explainHandover(findAssignment(work.address, partition, run, work.id)!, partition, run);
  const isRecognised = parameters.idempotent || parameters.commit === 'withResult';
  return {
    kind: 'forecast',
    question: isRecognised
      ? `Why will record ${itemId} be read again?`
      : `Why will record ${itemId} be processed twice?`,
    sentences: [
      joinSentences(cite(`${capitalize(describeWork(work, run))}.`, work), handover),
      joinSentences(
        explainCommittedOffset(partition, committed, run),
        cite(
          `The next owner of ${formatPartition(partition)} begins at offset ${committed}, and repeats what was processed from there.`,
        ),
      ),
      isRecognised ? cite('The album will recognise it, and not store it again.') : undefined,
    ],
  };
}
