import { capitalize } from '#common/utils/text.ts';
import { findProcessFault, getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { findDelays } from '#engine/narration/impediments.ts';
import { describeImpediments, explainDrops, joinSentences } from '#engine/narration/lostContact.ts';
import { findOnset } from '#engine/narration/onset.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { getActiveFaults } from '#engine/narration/timelineQueries.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import { findRaisedDelay, findRaisedLoss } from '../../../common/explanations/jobImpediments.ts';
import type { Params } from '../../model/parameters.ts';
import type { Operation } from '../../model/protocol/operations.ts';
import { IS_COMMITTED } from '../../model/protocol/rules.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry, RequestTraceEntry } from '../../model/types.ts';
import { findInvocation, findOperation, summarizeOperation } from '../requests.ts';
import { formatOperation } from '../wording.ts';
import {
  findLastHeartbeat,
  findLeadership,
  getCause,
  getTerm,
  hasCustomRule,
  type Returned,
} from './clusterHistory.ts';
import { explainDiskHangs, findDiskFaults } from './disks.ts';
import { findGapAt } from './gaps.ts';
import { explainQueuedJob, isSameRequest } from './jobs.ts';
import { findCommit } from './logHistory.ts';
import { explainFaultsBetween, explainIsolation, explainStuckLeader } from './majority.ts';
import { getOtherMembers, hasMajority } from './membership.ts';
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

/** Why a request got no result: the cause, then what became of it. `isOver`: its sender no longer waits. */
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
  if (drop !== undefined) return [explainDrops([drop], run), cite(`The request never reached ${name}.`, sent, drop)];
  const delivery = run.last('messageDelivered', ({ id, causeId }) => causeId === sent.id && id <= untilId);
  if (delivery === undefined) {
    const fault = findProcessFault(server, run, untilId);
    const text =
      fault?.kind === 'paused'
        ? `${capitalize(name)} ${isOver ? 'couldn’t' : 'can’t'} read the request.`
        : `The request ${isOver ? 'was still' : 'is'} on its way to ${name}.`;
    return [joinSentences(fault && run.explainFault(fault), ...findDelays(sent, run)), cite(text, sent)];
  }
  const reply = run.last('messageSent', ({ id, address, data: { to, message } }) => {
    const isBack = address === server && to === sent.address && id > delivery.id && id <= untilId;
    return isBack && message.kind === 'reply' && message.number === request.number;
  });
  if (reply !== undefined) return explainUnhelpfulReply(sent, request.operation, reply, run, untilId, isOver);
  const outage =
    run.first('crashed', ({ id, address }) => address === server && id > delivery.id && id <= untilId) ??
    findProcessFault(server, run, untilId);
  if (outage !== undefined) return [run.explainFault(outage), cite(`${capitalize(name)} sent no answer.`, sent)];
  return explainPendingRequest(sent, request.operation, run, untilId, isOver);
}

/** The server replied, but with no result, or the reply hasn't arrived. */
function explainUnhelpfulReply(
  sent: Sent,
  operation: Operation,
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
  if (status === 'refused' && drop === undefined && (hasArrived || !isOver))
    return explainRefusal(reply, operation, run);
  if (status === 'unknown')
    return [
      explainIsolation(reply.address, run, sent.id) ?? explainIsolation(reply.address, run, reply.id),
      cite(`${name} stepped down before it could commit the request.`, sent, reply),
    ];
  if (drop !== undefined)
    return [explainDrops([drop], run), cite(`The reply of ${run.name(reply.address)} never arrived.`, reply, drop)];
  const fault = findProcessFault(sent.address, run, untilId);
  return [
    joinSentences(fault && run.explainFault(fault), ...findDelays(reply, run)),
    cite(`The reply of ${run.name(reply.address)} ${isOver ? 'was still' : 'is'} on its way.`, reply),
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
  const name = run.capitalisedName(server);
  const period = { sinceMicros: sent.atMicros, untilMicros: run.get(untilId)?.atMicros ?? sent.atMicros };
  const ownDisk = findDiskFaults(server, period, run);
  if (findLeadership(server, run, untilId) === undefined)
    return [
      explainDiskHangs([server], run, untilId) ?? joinSentences(...ownDisk),
      cite(`${name} sent no answer.`, sent),
    ];
  const isRead = op === 'read';
  const task = isRead ? 'make sure that it still leads' : 'commit anything';
  const stuck = explainStuckLeader(server, run, untilId, { task, isOver, needsDisk: !isRead });
  if (stuck.length > 0) return stuck;
  if (!isRead && hasCustomRule(run, IS_COMMITTED))
    return [undefined, cite(`The rule ${isOver ? 'had' : 'has'} not called the request committed yet.`, sent)];
  const text = `${name} ${isOver ? 'was still waiting' : 'waits'} for a quorum to confirm ${isRead ? 'that it leads' : 'the request'}.`;
  // Until the sender gives up, a fault of a minority is no reason to wait.
  return [isOver ? describeImpediments(findCommitImpediments(server, period, run), run) : undefined, cite(text, sent)];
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
        ? `${name} has no request in flight.`
        : last === undefined
          ? `${name} has had no answer yet, and has no request in flight.`
          : isEmpty
            ? `The queue was empty when ${run.name(address)} last asked for a job, ${timeLink(last)}.`
            : `${name} got its last answer ${timeLink(last)}, and has no request in flight.`;
    return { kind: 'neutral', question, sentences: [cite(text, last)] };
  }
  const [cause, fate] = explainUnansweredRequest(sent, run, untilId);
  return {
    kind: 'neutral',
    question,
    sentences: [
      joinSentences(cause ?? explainLeaderFault(open, run, untilId), describeNetwork(run, untilId, [cause, fate])),
      joinSentences(cite(`${name} wants ${formatGoal(open.data.operation)}.`, open), fate),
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
  const wasTold = entry.data.because !== 'noAnswer';
  const [cause, fate] = explainUnansweredRequest(sent, run, wasTold ? entry.id : entry.id - 1, true);
  const end = wasTold
    ? undefined
    : decidedBy(cite(`${run.capitalisedName(entry.address)} gave up waiting.`, invoked, entry), [
        run.setting('delivery', entry.id) === 'atMostOnce' && 'delivery',
      ]);
  const question = `Why does ${run.name(entry.address)} not know what became of its request?`;
  const outcome = explainOutcome(entry, run);
  const commit = outcome?.evidence.find(({ kind }) => kind !== 'entryAppended' && kind !== 'entriesDiscarded');
  if (!run.isPlayground || commit === undefined || commit.id > entry.id)
    return { kind: 'trouble', question, sentences: [cause, joinSentences(fate, end), outcome] };
  const committed = cite(`The request of ${run.name(entry.address)} was committed ${timeLink(commit)}.`, commit);
  return { kind: 'trouble', question, sentences: [committed, cause, joinSentences(fate, end)] };
}

/** What really became of a request. */
function explainOutcome(entry: RequestTraceEntry, run: RaftHistory): ExplanationSentence | undefined {
  const appended = run.last('entryAppended', (event) => {
    const cause = getCause(event, run)?.data;
    return (
      cause?.message.kind === 'request' && cause.from === entry.address && cause.message.number === entry.data.number
    );
  });
  if (appended === undefined) return undefined;
  const index = appended.data.index;
  const commit = findCommit(index, getTerm(appended), run, Number.POSITIVE_INFINITY);
  if (commit !== undefined) return cite(`The request was committed anyway ${timeLink(commit)}.`, appended, commit);
  const discard = run.first(
    'entriesDiscarded',
    ({ id, address, data }) => address === appended.address && id > appended.id && data.from <= index,
  );
  return discard && cite('The request was never committed.', appended, discard);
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
    const [cause, refusal] = explainRefusal(reply, operation, run);
    return {
      kind: 'trouble',
      question: `Why was ${run.name(entry.address)} refused?`,
      sentences: [cause ?? describeNetwork(run, reply.id, []), refusal],
    };
  }
  if (operation.op === 'submit') return explainQueuedJob(entry, operation.jobId, run);
  if (operation.op !== 'read') return undefined;
  const question = formatReadQuestion(entry, operation, run);
  const method = READ_METHODS[getParametersAt(run, reply.id).readMode];
  const answer = cite(`${server} answered ${method}.`, reply);
  return explainStaleRead(entry, run) ?? { kind: 'neutral', question, sentences: [answer] };
}

/** The cause, then the refusal. */
function explainRefusal(reply: RaftTraceEntry, { op }: Operation, run: RaftHistory): RaftReason['sentences'] {
  const { address, id } = reply;
  const refused = (why: string) => cite(`${run.capitalisedName(address)} ${why}.`, reply);
  if (findLeadership(address, run, id) !== undefined) {
    const needsLease = op === 'read' && getParametersAt(run, id).readMode === 'lease';
    const why = needsLease ? 'refused because it had no valid lease' : 'led, but refused';
    return [explainIsolation(address, run, id), refused(why)];
  }
  const minority = explainMinority(address, run, id);
  return minority
    ? [minority, refused('was left in a minority, so it didn’t lead and refused')]
    : [explainLeaderFault(reply, run, id), refused('refused because it didn’t lead')];
}

/** What put a server in a minority, if it is still there or has not heard from a leader since. */
function explainMinority(address: Address, run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const repair = findOnset((id) => hasMajority(address, run, id), run, untilId);
  const heardId = findLastHeartbeat(address, run, untilId)?.id ?? 0;
  const ledId = run.last('leaderElected', (entry) => entry.address === address && entry.id <= untilId)?.id ?? 0;
  const id = repair !== undefined && repair.id > Math.max(heardId, ledId) ? repair.id - 1 : untilId;
  if (hasMajority(address, run, id) || findProcessFault(address, run, id)) return undefined;
  return explainFaultsBetween(address, getOtherMembers(address, run, id), run, id);
}

const READ_METHODS: Readonly<Record<Params['readMode'], string>> = {
  readIndex: 'after a quorum had confirmed that it leads',
  lease: 'immediately, because a quorum had confirmed it a short time before',
  leaderLocal: 'from memory, because it took itself for the leader',
  stale: 'from its own copy',
};
