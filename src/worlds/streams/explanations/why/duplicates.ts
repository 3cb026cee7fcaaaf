import { formatTimes } from '#common/format/inWords.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults, findTrafficImpediments, isBetween } from '../../../common/explanations/jobImpediments.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { getCommittedOffset } from '../../model/protocol/coordinator.ts';
import { findOffset } from '../../model/protocol/records.ts';
import { getGroup, getTopics } from '../../model/queries.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { explainRebalanceLoop } from './deferrals.ts';
import { describeForward, describeJump } from './failures.ts';
import { explainCommittedOffset, explainHandover, findEndOfMembership, sortByAssignment } from './handovers.ts';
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
        ...sentences.slice(0, -1),
        joinSentences(sentences.at(-1), cite('The album recognised it and didn’t store it again.', result)),
      ],
    };
  return {
    kind: 'trouble',
    question: `Why was record ${itemId} processed ${formatTimes(result.data.times)}?`,
    sentences,
  };
}

function explainRepeatedRequest(work: Work, repeat: AnyEntry, run: StreamsHistory): Sentences {
  const text = `The album didn’t answer, so ${run.name(work.address)} sent the result of record ${work.data.itemId} again ${timeLink(repeat)}.`;
  return [
    describeFaults(findTrafficImpediments(isBetween(work.address, RESULT_STORE), run, work.id, repeat.id - 1), run),
    cite(text, work, repeat),
  ];
}

function explainRepeatedWork(work: Work, other: Work, run: StreamsHistory): Sentences {
  const [first, second] = work.id < other.id ? [work, other] : [other, work];
  const { itemId, partition, offset } = second.data;
  const names = formatProcesses([first.address, second.address], run.name);
  const outcome =
    first.address === second.address ? `processed record ${itemId} again` : `both processed record ${itemId}`;
  const twice = cite(`So ${names} ${outcome}.`, first, second);
  if (first.data.partition !== partition || first.data.offset !== offset) {
    const forward = findForward(itemId, 'retryTopic', run, second.id);
    const wipe = run.last('diskWiped', isAt(BROKER, 0, second.id));
    const copy = forward ? describeForward(forward, run) : wipe && run.explainFault(wipe);
    return [joinSentences(copy, cite(`Record ${itemId} was in the logs twice.`)), twice];
  }
  const [older, newer] = sortByAssignment([first, second], run);
  const start = newer && findOffset(newer.assignment.data.offsets, partition);
  if (older === undefined || newer === undefined || older.assignment === newer.assignment || start! > offset) {
    const jump = run.last(
      'positionReset',
      (entry) => isAt(second.address, first.id, second.id)(entry) && entry.data.partition === partition,
    );
    return [jump && describeJump(jump, run), twice];
  }
  const change = findOffsetChange(partition, run, newer.assignment.id);
  if (change !== undefined && change.kind !== 'offsetsCommitted' && change.id > older.assignment.id)
    return [explainCommittedOffset(partition, start!, run, newer.assignment.id), twice];
  const handover = explainHandover(older.assignment, partition, run, newer.assignment);
  const { address, id } = older.work;
  const end = findEndOfMembership(older.assignment, partition, run, newer.assignment.id);
  const endId = end?.id ?? newer.assignment.id;
  // Whatever kept the first owner from committing its work.
  const faults = describeFaults(findBatchImpediments(address, run, Math.min(id, endId), endId), run, [handover]);
  const loop = end?.kind === 'memberRemoved' ? explainRebalanceLoop(end, run) : undefined;
  const uncommitted = decidedBy(
    cite(
      `Record ${itemId} wasn’t committed when ${run.name(newer.assignment.address)} got its partition ${timeLink(newer.assignment)}.`,
      newer.assignment,
    ),
    ['commit'],
    [older.work, newer.assignment],
  );
  return [joinSentences(faults, handover), joinSentences(uncommitted, twice), loop];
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
  const cause = isReset
    ? explainCommittedOffset(partition, committed, run)
    : explainHandover(findAssignment(work.address, partition, run, work.id)!, partition, run);
  const isRecognised = parameters.idempotent || parameters.commit === 'withResult';
  return {
    kind: 'forecast',
    question: isRecognised
      ? `Why will record ${itemId} be read again?`
      : `Why will record ${itemId} be processed twice?`,
    sentences: [
      cause,
      cite(`Record ${itemId} is processed but not committed. The next owner repeats that work.`, work),
      isRecognised ? cite('The album will recognise it, and not store it again.') : undefined,
    ],
  };
}
