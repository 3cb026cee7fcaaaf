import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { findDropFault, findProcessFault, getEntryIdAt, getParametersAt } from '../../../../narration/activeFaults.ts';
import { findDelays } from '../../../../narration/impediments.ts';
import { describeImpediments, explainDrops, joinSentences } from '../../../../narration/lostContact.ts';
import { cite, type ExplanationSentence } from '../../../../narration/runHistory.ts';
import { getActiveFaults } from '../../../../narration/timelineQueries.ts';
import { timeLink } from '../../../../narration/wording.ts';
import type { Address, Micros } from '../../../../simulation/kernel/values.ts';
import { capitalize } from '../../../../utils/text.ts';
import { findRaisedDelay, findRaisedLoss } from '../../../shared/explanations/jobImpediments.ts';
import type { Params } from '../../model/parameters.ts';
import type { Operation } from '../../model/protocol/operations.ts';
import { IS_COMMITTED } from '../../model/protocol/rules.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry, RequestTraceEntry } from '../../model/types.ts';
import { findInvocation, findOperation, summarizeOperation } from '../requests.ts';
import { formatOperation } from '../wording.ts';
import { findLeadership, getCause, getTerm, hasCustomRule, type Returned } from './clusterHistory.ts';
import { explainDiskHangs, findDiskFaults } from './disks.ts';
import { findGapAt } from './gaps.ts';
import { explainQueuedJob, isSameRequest } from './jobs.ts';
import { findCommit } from './logHistory.ts';
import { explainStuckLeader } from './majority.ts';
import { hasMajority } from './membership.ts';
import { findCommitImpediments } from './replies.ts';
import { explainStaleRead, formatReadQuestion } from './staleReads.ts';

type Sent = RaftTraceEntry<'messageSent'>;

/** Completes "Client 1 wants …". */
function formatGoal(operation: Operation): string {
  if (operation.op === 'submit') return `${summarizeOperation(operation)} in the queue`;
  if (operation.op === 'write' || operation.op === 'compareAndSet') return `${summarizeOperation(operation)} written`;
  return `to ${formatOperation(operation)}`;
}

const findLastAttempt = (invoked: RequestTraceEntry, run: RaftHistory, untilId: number): Sent | undefined =>
  run.last('messageSent', (entry) => {
    const { message } = entry.data;
    return (
      entry.id <= untilId &&
      entry.address === invoked.address &&
      message.kind === 'request' &&
      message.number === invoked.data.number
    );
  });

/** What became of a request that got no result. `isOver`: its sender no longer waits. */
function explainUnansweredRequest(
  sent: Sent,
  run: RaftHistory,
  untilId: number,
  isOver = false,
): RaftReason['sentences'] {
  const { to: server, message: request } = sent.data;
  if (request.kind !== 'request') return [];
  const name = run.name(server);
  const drop = run.last('messageDropped', ({ id, data }) => data.messageId === sent.id && id <= untilId);
  if (drop !== undefined) {
    const { clientTimeoutMs, delivery } = getParametersAt(run, sent.id);
    const action = delivery === 'atMostOnce' ? 'gives up' : 'retries';
    const outlook = isOver
      ? undefined
      : cite(`After ${formatExactMs(clientTimeoutMs)} without an answer, ${run.name(sent.address)} ${action}.`);
    const fault = findDropFault(drop, run);
    return fault?.kind === 'crashed'
      ? [
          cite(`Its request went to ${name}, which had crashed ${timeLink(fault)}.`, sent, drop, fault),
          undefined,
          outlook,
        ]
      : [cite(`Its request went to ${name}, and got lost on the way.`, sent, drop), explainDrops([drop], run), outlook];
  }
  const delivery = run.last('messageDelivered', ({ id, causeId }) => causeId === sent.id && id <= untilId);
  if (delivery === undefined) {
    const fault = findProcessFault(server, run, untilId);
    const text =
      fault?.kind === 'paused'
        ? `Its request went to ${name}, which ${isOver ? 'couldn’t' : 'can’t'} read it yet.`
        : `Its request ${isOver ? 'was still' : 'is'} on its way to ${name}.`;
    return [cite(text, sent), joinSentences(fault && run.explainFault(fault), ...findDelays(sent, run))];
  }
  const reply = run.last('messageSent', ({ id, address, data: { to, message } }) => {
    const isBack = address === server && to === sent.address && id > delivery.id && id <= untilId;
    return isBack && message.kind === 'reply' && message.number === request.number;
  });
  if (reply !== undefined) return explainUnhelpfulReply(sent, reply, run, untilId, isOver);
  const outage =
    run.first('crashed', ({ id, address }) => address === server && id > delivery.id && id <= untilId) ??
    findProcessFault(server, run, untilId);
  if (outage !== undefined)
    return [cite(`${capitalize(name)} had its request, but sent no answer.`, sent), run.explainFault(outage)];
  return explainPendingRequest(sent, request.operation, run, untilId, isOver);
}

/** The server replied, but with no result, or the reply hasn't arrived. */
function explainUnhelpfulReply(
  sent: Sent,
  reply: Sent,
  run: RaftHistory,
  untilId: number,
  isOver: boolean,
): RaftReason['sentences'] {
  const name = run.capitalisedName(reply.address);
  const { message } = reply.data;
  const status = message.kind === 'reply' ? message.status : undefined;
  const drop = run.last('messageDropped', ({ id, data }) => data.messageId === reply.id && id <= untilId);
  const hasArrived = run.last('messageDelivered', ({ id, causeId }) => causeId === reply.id && id <= untilId);
  // A refusal tells the sender nothing until it arrives.
  if (status === 'refused' && drop === undefined && (hasArrived || !isOver)) {
    if (findLeadership(reply.address, run, reply.id) !== undefined)
      return [cite(`${name} turned its request away.`, sent, reply)];
    return [cite(`${name} didn’t lead, and turned its request away.`, sent, reply), explainGapAt(run, reply.atMicros)];
  }
  if (status === 'unknown') return [cite(`${name} stepped down before it could commit the request.`, sent, reply)];
  if (drop !== undefined)
    return [
      cite(`${name} answered, but the reply got lost ${timeLink(drop)}.`, reply, drop),
      explainDrops([drop], run),
    ];
  const fault = findProcessFault(sent.address, run, untilId);
  const progress = isOver ? 'had answered, but its reply was still' : 'has answered, and its reply is';
  return [
    cite(`${name} ${progress} on the way.`, reply),
    joinSentences(fault && run.explainFault(fault), ...findDelays(reply, run)),
  ];
}

/** A running server has the request, and has not replied. */
function explainPendingRequest(
  sent: Sent,
  { op }: Operation,
  run: RaftHistory,
  untilId: number,
  isOver: boolean,
): RaftReason['sentences'] {
  const server = sent.data.to;
  const received = `${run.capitalisedName(server)} ${isOver ? 'had' : 'has'} its request`;
  const period = { sinceMicros: sent.atMicros, untilMicros: run.get(untilId)?.atMicros ?? sent.atMicros };
  const ownDisk = findDiskFaults(server, period, run);
  if (findLeadership(server, run, untilId) === undefined)
    return [
      cite(`${received}, but sent no answer.`, sent),
      explainDiskHangs([server], run, untilId) ?? joinSentences(...ownDisk),
    ];
  const isRead = op === 'read';
  const task = isRead ? 'make sure that it still leads' : 'commit anything';
  const stuck = explainStuckLeader(server, run, untilId, { task, isOver, needsDisk: !isRead });
  if (stuck.length > 0) return stuck;
  if (!isRead && hasCustomRule(run, IS_COMMITTED))
    return [cite(`${received}, but the rule ${isOver ? 'had' : 'has'} not called it committed yet.`, sent)];
  const subject = isRead ? 'that it still leads' : 'it';
  const text = isOver
    ? `${received}, but no quorum had confirmed ${subject} yet.`
    : `${received}, and answers as soon as a quorum has confirmed ${subject}.`;
  // Until the sender gives up, a fault of a minority is no reason to wait.
  if (!isOver) return [cite(text, sent)];
  return [cite(text, sent), describeImpediments(findCommitImpediments(server, period, run), run)];
}

function explainGapAt(run: RaftHistory, atMicros: Micros): ExplanationSentence | undefined {
  const gap = findGapAt(atMicros, run);
  return gap && cite(`There was no leader${gap.hasStaleLeader ? ' with a quorum' : ''} at that moment.`);
}

/** What is wrong with the network, unless the `told` sentences say so. An earlier attempt may have failed because of it. */
function describeNetwork(run: RaftHistory, untilId: number, told: RaftReason['sentences']) {
  const last = getActiveFaults(run.timeline, ['partitioned'], untilId).at(-1);
  const isTold = told.some((sentence) => sentence?.evidence.some(({ id }) => id === last?.id));
  const isLossTold = told.some((sentence) => sentence?.evidence.some(({ data }) => data.reason === 'lost'));
  const partition = last !== undefined && !isTold && !isLossTold ? run.explainFault(last) : undefined;
  return joinSentences(
    partition,
    ...findRaisedDelay(run, untilId),
    ...(isLossTold ? [] : findRaisedLoss(run, untilId)),
  );
}

/** The crash or pause of a leader that left the cluster without one while a request was open. */
function explainLeaderFault(open: RaftTraceEntry, run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const sinceMicros = findGapAt(open.atMicros, run)?.fromMicros ?? open.atMicros;
  const fault = run.last(
    ['crashed', 'paused'],
    ({ id, address, atMicros }) =>
      atMicros >= sinceMicros && id <= untilId && findLeadership(address, run, id - 1) !== undefined,
  );
  return fault && run.explainFault(fault, 'the leader');
}

/** What a client or a worker waits for. */
export function explainRequester(address: Address, run: RaftHistory, atMicros: Micros): RaftReason {
  const untilId = getEntryIdAt(run, atMicros);
  const name = run.capitalisedName(address);
  const question = `What does ${run.name(address)} wait for?`;
  const isOwn = (entry: RaftTraceEntry) => entry.address === address && entry.id <= untilId;
  const work = run.last(['workStarted', 'workSucceeded', 'workFailed', 'crashed'], isOwn);
  if (work?.kind === 'workStarted') {
    const text = `It has worked on job ${work.data.jobId} since {${work.atMicros}}.`;
    return { kind: 'neutral', question: `Why is ${run.name(address)} busy?`, sentences: [cite(text, work)] };
  }
  const crash = run.last('crashed', isOwn);
  const open = run.last(
    'operationInvoked',
    (entry) =>
      isOwn(entry) &&
      entry.id > (crash?.id ?? 0) &&
      run.last(['operationReturned', 'operationUnknown'], (end) => end.id <= untilId && isSameRequest(entry)(end)) ===
        undefined,
  );
  const sent = open && findLastAttempt(open, run, untilId);
  if (open === undefined || sent === undefined) {
    const last = run.last('operationReturned', isOwn);
    const isEmpty = last?.data.result !== undefined && 'isEmpty' in last.data.result;
    const text =
      crash !== undefined && crash.id > (last?.id ?? 0)
        ? `${name} has no open request.`
        : last === undefined
          ? `${name} has had no answer yet, and has no open request.`
          : isEmpty
            ? `The queue was empty when ${run.name(address)} last asked for a job, ${timeLink(last)}.`
            : `${name} got its last answer ${timeLink(last)}, and has no open request.`;
    return { kind: 'neutral', question, sentences: [cite(text, last)] };
  }
  const operation = open.data.operation;
  const waited = formatMs((atMicros - open.atMicros) / 1_000);
  const [fate, detail] = explainUnansweredRequest(sent, run, untilId).filter((sentence) => sentence !== undefined);
  return {
    kind: 'neutral',
    question,
    sentences: [
      cite(`${name} wants ${formatGoal(operation)}, and has waited for ${waited}.`, open),
      fate,
      joinSentences(detail ?? explainLeaderFault(open, run, untilId), describeNetwork(run, untilId, [fate, detail])),
    ],
  };
}

/** A client that gives up can't know whether its request was carried out, but the trace shows it. */
export function explainUnknownOutcome(
  entry: RaftTraceEntry<'operationUnknown'>,
  run: RaftHistory,
): RaftReason | undefined {
  const invoked = findInvocation(entry, run.events);
  const sent = invoked && findLastAttempt(invoked, run, entry.id);
  if (invoked === undefined || sent === undefined) return undefined;
  const goal = formatGoal(invoked.data.operation);
  const elapsed = formatMs((entry.atMicros - invoked.atMicros) / 1_000);
  const wasTold = entry.data.because !== 'noAnswer';
  const end = wasTold
    ? `was told after ${elapsed} that the outcome is unknown`
    : `gave up after ${elapsed} without an answer`;
  const [fate, fault] = explainUnansweredRequest(sent, run, wasTold ? entry.id : entry.id - 1, true);
  return {
    kind: 'trouble',
    question: `Why does ${run.name(entry.address)} not know what became of its request?`,
    sentences: [
      cite(`${run.capitalisedName(entry.address)} wanted ${goal}, and ${end}.`, invoked, entry),
      joinSentences(fate, fault),
      explainOutcome(entry, run),
    ],
  };
}

/** What really became of a request. */
function explainOutcome(entry: RequestTraceEntry, run: RaftHistory): ExplanationSentence | undefined {
  const appended = run.last('entryAppended', (event) => {
    const cause = getCause(event, run)?.data;
    return (
      cause?.message.kind === 'request' && cause.from === entry.address && cause.message.number === entry.data.number
    );
  });
  if (appended === undefined) {
    const attempts = run.all('messageSent', (event) => {
      const { message } = event.data;
      return event.address === entry.address && message.kind === 'request' && message.number === entry.data.number;
    });
    const isLost = (event: RaftTraceEntry) =>
      run.last('messageDropped', ({ data }) => data.messageId === event.id) !== undefined;
    const isRead = findOperation(entry, run.events)?.op === 'read';
    return attempts.every(isLost) && !isRead
      ? cite('No server ever got it, so nothing came of it.', ...attempts)
      : undefined;
  }
  const index = appended.data.index;
  const commit = findCommit(index, getTerm(appended), run, Number.POSITIVE_INFINITY);
  if (commit !== undefined)
    return cite(`The request was applied all the same: it was committed ${timeLink(commit)}.`, appended, commit);
  const discard = run.first(
    'entriesDiscarded',
    ({ id, address, data }) => address === appended.address && id > appended.id && data.from <= index,
  );
  return (
    discard &&
    cite(
      `Its entry was never committed: ${run.name(discard.address)} truncated it ${timeLink(discard)}.`,
      appended,
      discard,
    )
  );
}

export function explainRetry(entry: RaftTraceEntry<'operationRetried'>, run: RaftHistory): RaftReason | undefined {
  const invoked = findInvocation(entry, run.events);
  const sent = invoked && findLastAttempt(invoked, run, entry.id);
  if (sent === undefined) return undefined;
  return {
    kind: 'trouble',
    question: `Why did ${run.name(entry.address)} retry?`,
    sentences: explainUnansweredRequest(sent, run, entry.id - 1, true),
  };
}

export function explainReply(entry: Returned, run: RaftHistory): RaftReason | undefined {
  const operation = findOperation(entry, run.events);
  const reply = run.get(run.get(entry.causeId)?.causeId ?? 0);
  if (operation === undefined || reply === undefined) return undefined;
  const server = run.capitalisedName(reply.address);
  if (entry.data.status !== 'ok') {
    const refusal = cite(`${server} ${describeRefusal(reply, operation, run)}.`, reply, entry);
    return {
      kind: 'trouble',
      question: `Why was ${run.name(entry.address)} refused?`,
      sentences: [
        refusal,
        joinSentences(explainGapAt(run, reply.atMicros), explainLeaderFault(reply, run, reply.id)),
        describeNetwork(run, reply.id, [refusal]),
      ],
    };
  }
  if (operation.op === 'submit') return explainQueuedJob(entry, operation.jobId, run);
  if (operation.op !== 'read') return undefined;
  const question = formatReadQuestion(entry, operation, run);
  const method = READ_METHODS[getParametersAt(run, reply.id).readMode];
  const answer = cite(`${server} answered ${method}.`, reply);
  return explainStaleRead(entry, run) ?? { kind: 'neutral', question, sentences: [answer] };
}

function describeRefusal({ address, id }: RaftTraceEntry, { op }: Operation, run: RaftHistory): string {
  if (findLeadership(address, run, id) === undefined)
    return hasMajority(address, run, id)
      ? 'didn’t lead, and refused'
      : 'refused: it didn’t lead, and reached too few servers to elect a leader';
  const needsLease = op === 'read' && getParametersAt(run, id).readMode === 'lease';
  return needsLease ? 'led, but refused, because it had no valid lease' : 'led, but refused';
}

const READ_METHODS: Readonly<Record<Params['readMode'], string>> = {
  readIndex: 'after a quorum had confirmed that it leads',
  lease: 'at once, because a quorum had confirmed it a short time before',
  leaderLocal: 'from memory, because it took itself for the leader',
  stale: 'from its own copy',
};
