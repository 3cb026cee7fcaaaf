import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  countEntries,
  findNumber,
  getClusterAt,
  getSentTerm,
  isAppend,
  listCalls,
  listRepliesTo,
} from '../history.ts';
import { listLeaders } from './elections.ts';

/** A leader has moved its nextIndex past an entry that the follower never got from it. */
export type SkippedEntry = {
  readonly kind: 'skippedEntry';
  readonly index: number;
  /** The first request that began after the entry. */
  readonly request: Call;
  /** The request that had the entry, if there was one. It hadn't arrived. */
  readonly undelivered: Call | undefined;
  /** The last reply before the skip, if the leader went on from where its log ended when that reply arrived. */
  readonly replyBeforeJump: Call | undefined;
};

const getPrevLogIndex = (request: Call): number => findNumber(request, 'prevLogIndex') ?? 0;

/** Undefined unless the request began beyond the end of the follower's log, through the leader's fault. */
export function findSkippedEntry(run: RaftRun, delivered: Call | undefined): SkippedEntry | undefined {
  if (delivered?.deliveryId === undefined || !isAppend(delivered)) return undefined;
  const { server, entryId, deliveryId: arrivalId } = delivered;
  const follower = delivered.sent!.to;
  const term = getSentTerm(delivered);
  const index = getClusterAt(run, arrivalId)[follower]!.state.log.length;
  const leader = listLeaders(run).find((other) => other.server === server && other.term === term)!;
  // A new leader rightly assumes that its followers have all of its log.
  const isOwnEntry = index >= leader.call.before.log.length && index < delivered.before.log.length;
  if (getPrevLogIndex(delivered) < index || !isOwnEntry) return undefined;

  const requests = listCalls(run)
    .filter((call) => isAppend(call) && call.server === server && call.entryId <= entryId)
    .filter((call) => call.sent!.to === follower && getSentTerm(call) === term);
  const carriers = requests.filter(
    (call) => getPrevLogIndex(call) < index && index <= getPrevLogIndex(call) + countEntries(call),
  );
  if (carriers.some(({ deliveryId = Infinity }) => deliveryId < arrivalId)) return undefined;
  // With the consistency check, a leader may send ahead of the replies (pipelining).
  if (carriers.length > 0 && findNumber(delivered, 'prevLogTerm') !== undefined) return undefined;

  const request = requests.find((call) => getPrevLogIndex(call) >= index)!;
  const reply = listRepliesTo(run, server, request.entryId).findLast((call) => requests.includes(call.request!));
  const lastIndexAtReply = reply && getClusterAt(run, reply.deliveryId!)[server]!.state.log.length - 1;
  const replyBeforeJump = lastIndexAtReply === getPrevLogIndex(request) ? reply : undefined;
  return { kind: 'skippedEntry', index, request, undelivered: carriers.at(-1), replyBeforeJump };
}
