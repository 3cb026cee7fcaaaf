import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { hasRestartPolicy } from '../../model/parameters.ts';
import { DATABASE, LINK_MS, RELAY, REST_MS } from '../../model/protocol/constants.ts';
import type { CloseReason } from '../../model/protocol/facts.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { explainExpiry } from './claims.ts';
import {
  type Explanation,
  findAccesses,
  findAppFaults,
  findRequest,
  findWipes,
  getParameters,
  type History,
  isAbout,
} from './history.ts';
import { describeSecondStart } from './restarts.ts';

type Result = Entry<'effectApplied' | 'duplicateRecognised'>;
type Work = Entry<'workStarted'>;

/** How much longer than the work itself a transaction is idle around it. */
const WORK_OVERHEAD_MS = 2 * REST_MS + 4 * LINK_MS;

const ROLLED_BACK: Readonly<Record<CloseReason, string>> = {
  idleTimeout: 'idle transaction',
  reconnected: 'transaction when a new connection replaced the old one',
  closed: 'transaction when its connection closed',
};

function findWork(result: Result, run: History): Work {
  const isBeforeRequest = isAbout(result.data.itemId, findRequest(result, run).id);
  return run.last('workStarted', (work) => work.address === result.data.by && isBeforeRequest(work))!;
}

export function explainDuplicate(repeat: Result, run: History): Explanation {
  const { itemId } = repeat.data;
  const previous = run.last(['effectApplied', 'duplicateRecognised'], isAbout(itemId, repeat.id - 1))!;
  const [first, second] = [previous, repeat].map((result) => findWork(result, run)).sort((a, b) => a.id - b.id);
  return {
    kind: 'trouble',
    question: `Why was job ${itemId} done again?`,
    sentences: describeRepeat(first!, second!, run),
  };
}

/** Why a job was begun twice. */
export function describeRepeat(first: Work, second: Work, run: History): Sentences {
  const { itemId } = first.data;
  const firstAccesses = findAccesses(first.address, itemId, run, first.id);
  const secondAccesses = findAccesses(second.address, itemId, run, second.id);
  const began = cite(
    `${run.capitalisedName(second.address)} began job ${itemId} again ${timeLink(second)}.`,
    first,
    second,
  );
  if (hasRestartPolicy(getParameters(run))) return describeSecondStart(first, second, run);
  // An app that was paused can start its work after the app that took over its lock.
  const [lock, nextLock] = [firstAccesses, secondAccesses]
    .flatMap(({ read, write }) => {
      if (write?.statement.table === 'inbox') return [write.entry];
      return read?.statement.kind === 'select' && read.statement.lock ? [read.entry] : [];
    })
    .sort((a, b) => a.id - b.id);
  if (lock && nextLock) return describeLostLock(began, lock, nextLock.id, run);
  if (run.setting('task') === 'upload') {
    const isInboxNew = secondAccesses.write?.statement.table === 'inbox';
    return [
      ...describeRedelivery(itemId, first.id, second.id, run),
      isInboxNew ? cite(`The inbox was still off when the worker first got job ${itemId}.`, first) : undefined,
    ];
  }
  const writeId = Math.min(...[firstAccesses, secondAccesses].map(({ write }) => write?.entry.id ?? 0));
  const lastWriteId = Math.max(...[firstAccesses, secondAccesses].map(({ write }) => write?.entry.id ?? 0));
  const expiry = run.last('claimExpired', (entry) => entry.id > writeId && isAbout(itemId, lastWriteId)(entry));
  if (expiry) return [...explainExpiry(expiry, run).sentences, began];
  const wipes = findWipes(run, writeId, second.id);
  if (![firstAccesses, secondAccesses].every(({ read }) => read && read.entry.id < writeId))
    return [joinSentences(...wipes), began];
  const apps = capitalize(formatProcesses([first.address, second.address].sort(), run.name));
  const race =
    run.setting('task') === 'claim'
      ? `read job ${itemId} as new before either marked it as taken`
      : `found no row for job ${itemId} before either inserted one`;
  return [
    decidedBy(cite(`${apps} both ${race}.`, firstAccesses.read?.entry, secondAccesses.read?.entry), ['claiming']),
    cite(
      'Nothing refused the second write, so both did the job.',
      firstAccesses.write?.entry,
      secondAccesses.write?.entry,
    ),
  ];
}

function describeLostLock(
  began: Sentences[number],
  lock: Entry<'statementExecuted'>,
  untilId: number,
  run: History,
): Sentences {
  const { by, itemId, statement } = lock.data;
  const isEnd = ({ kind, address, data }: AnyEntry) =>
    (kind === 'crashed' && address === DATABASE) ||
    (kind === 'sessionClosed' && data.app === by) ||
    (kind === 'rowCommitted' && data.by === by);
  const end = run.first(['crashed', 'sessionClosed', 'rowCommitted'], (entry) => entry.id > lock.id && isEnd(entry));
  if (end === undefined || end.kind === 'rowCommitted')
    return [joinSentences(...findWipes(run, lock.id, untilId)), began];
  const rollback =
    end.kind === 'crashed'
      ? [run.explainFault(end), cite('That rolled back every open transaction.')]
      : explainRollback(end, run).sentences;
  const effect =
    'table' in statement && statement.table === 'inbox'
      ? `That removed job ${itemId} from the inbox, so its redelivery got through.`
      : `That unlocked job ${itemId}, but can’t undo work outside the transaction.`;
  return [...rollback, joinSentences(cite(effect, lock, end), run.isPlayground ? began : undefined)];
}

export function explainRollback(close: Entry<'sessionClosed'>, run: History): Explanation {
  const { app, reason } = close.data;
  const sinceId = run.last('statementExecuted', ({ id, data }) => data.by === app && id < close.id)?.id ?? 0;
  const work = run.last('workStarted', ({ id, address }) => address === app && id > sinceId && id < close.id);
  const [timeoutMs, workMs] = [run.setting('idleTimeoutMs', sinceId), run.setting('processingMs', work?.id)];
  const isTooLong = reason === 'idleTimeout' && work !== undefined && workMs + WORK_OVERHEAD_MS >= timeoutMs;
  return {
    kind: 'trouble',
    question: `Why was the transaction of ${run.name(app)} rolled back?`,
    sentences: [
      joinSentences(
        describeFaults(findAppFaults(app, run, sinceId, close.id), run),
        isTooLong
          ? cite(`The idle timeout is ${formatExactMs(timeoutMs)}, and the work alone takes ${formatMs(workMs)}.`, work)
          : undefined,
      ),
      cite(`The database rolled back ${run.name(app)}’s ${ROLLED_BACK[reason]}.`, close),
    ],
  };
}

/** Why the worker had a job at two points of the run: it was either sent twice or delivered twice. */
export function describeRedelivery(itemId: number, firstId: number, secondId: number, run: History): Sentences {
  const [first, second] = [firstId, secondId].map((id) => run.last('jobDelivered', isAbout(itemId, id)));
  if (first === undefined || second === undefined) return [];
  const findSend = (delivery: Entry<'jobDelivered'>) =>
    run.last('jobQueued', ({ id, data }) => id < delivery.id && data.messageId === delivery.data.messageId)!;
  const sends = [findSend(first), findSend(second)].sort((a, b) => a.id - b.id);
  const [sent, resent] = [sends[0]!, sends[1]!];
  if (sent === resent)
    return [
      describeFaults(findAppFaults(first.data.to, run, first.id, second.id), run),
      cite(`Job ${itemId} wasn’t deleted, so it came back after the visibility timeout.`, first, second),
    ];
  const { by } = sent.data;
  const isResubmitted = (run.last('uploadStarted', isAbout(itemId, resent.id))?.id ?? 0) > sent.id;
  const text =
    by === RELAY
      ? `The outbox still had a row for job ${itemId}, so the relay queued it again.`
      : `${run.capitalisedName(by)} repeated ${isResubmitted ? 'the unconfirmed upload' : 'its transaction'}, so job ${itemId} was queued again.`;
  return [describeFaults(findAppFaults(by, run, findRequest(sent, run).id, resent.id), run), cite(text, sent, resent)];
}
