import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  countEntries,
  findLastCall,
  findNumber,
  getBody,
  getClusterAt,
  getSentTerm,
  getStateAfter,
  isAppend,
  isYes,
  listRepliesTo,
  wasReturned,
} from '../history.ts';
import { countSharedEntries, isSameEntry, type LogEntry } from '../state.ts';

/* What followers have told their leader about their logs, and whether it's true. */

/** A reply has acknowledged entry `index`, which its sender doesn't have. */
export type FalseAcknowledgement = {
  readonly kind: 'falseAcknowledgement';
  readonly reply: Call;
  readonly index: number;
  /** The crash or edit that took the entry away, if the follower had it when it replied. */
  readonly loss: Call | undefined;
};

type Leadership = { readonly leader: Address; readonly term: number };

export const getLastSentIndex = (request: Call): number =>
  (findNumber(request, 'prevLogIndex') ?? 0) + countEntries(request);

/** The acceptances that a leader had received by that trace entry, in the order of arrival. */
export const listAcceptances = (run: RaftRun, { leader, term }: Leadership, untilId: number): readonly Call[] =>
  listRepliesTo(run, leader, untilId).filter(
    (reply) => isAppend(reply.request) && getSentTerm(reply.request!) === term && isYes(reply) && wasReturned(reply),
  );

/** A program may add its own field to a reply, to say how far the logs match. */
export const findMatchField = (reply: Call): string | undefined =>
  Object.keys(getBody(reply)).find(
    (name) => /^match(ed)?(Index)?$/i.test(name) && findNumber(reply, name) !== undefined,
  );

export function getAcknowledgedIndex(reply: Call): number {
  const field = findMatchField(reply);
  return field === undefined ? getLastSentIndex(reply.request!) : findNumber(reply, field)!;
}

/** Compares a log with the request as it was sent, so that a leader's wrong request isn't held against the follower. */
function findMissingIndex(reply: Call, log: readonly LogEntry[]): number | undefined {
  const request = reply.request!;
  const previous = findNumber(request, 'prevLogIndex');
  const last = getAcknowledgedIndex(reply);
  if (previous === undefined || last < previous) return undefined;
  const previousTerm = findNumber(request, 'prevLogTerm');
  if (previousTerm !== undefined && log[previous]?.term !== previousTerm) return previous;
  const sent = countEntries(request) > 0 ? (getBody(request).entries as readonly LogEntry[]) : [];
  const acknowledged = sent.slice(0, last - previous);
  const storedCount = countSharedEntries(acknowledged, log.slice(previous + 1));
  if (storedCount < acknowledged.length) return previous + 1 + storedCount;
  if (last <= getLastSentIndex(request)) return undefined;
  const leaderEntry = reply.cluster[request.server]!.state.log[last];
  return leaderEntry !== undefined && isSameEntry(log[last], leaderEntry) ? undefined : last;
}

/** Those of the `acceptances` whose sender lacks an acknowledged entry at that trace entry. */
export const listFalseAcknowledgements = (
  run: RaftRun,
  acceptances: readonly Call[],
  atId: number,
): readonly FalseAcknowledgement[] =>
  acceptances.flatMap((reply) => {
    const index = findMissingIndex(reply, getClusterAt(run, atId)[reply.server]!.state.log);
    if (index === undefined) return [];
    const wasTrue = findMissingIndex(reply, getStateAfter(reply).log) === undefined;
    const isLoss = (call: Call) =>
      call.server === reply.server && findMissingIndex(reply, call.before.log) === undefined;
    const loss = wasTrue ? findLastCall(run, atId, isLoss) : undefined;
    return { kind: 'falseAcknowledgement', reply, index, loss };
  });
