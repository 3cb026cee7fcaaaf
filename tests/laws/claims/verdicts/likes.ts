import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { DroppedCommit } from '#worlds/shared-state/model/protocol/facts.ts';
import type { GroundTruth } from '../groundTruth.ts';

/* Finds each commit's fate in the whole trace, where the tracker keeps running counts. */

/** A failover has `lost` a confirmed commit, and `withdrawn` any other. */
type Commit = Readonly<{ likeId: string; fate: 'stands' | 'lost' | 'withdrawn' }>;

function getFate({ id, data: { by } }: TraceEntry, truth: GroundTruth): Commit['fate'] {
  const { seq } = truth.findEntries('statementExecuted', { by }).findLast((entry) => entry.id < id)!.data;
  const failover = truth
    .findEntries('failedOver')
    .find(({ data }) => (data.dropped as DroppedCommit[]).some((commit) => commit.by === by && commit.seq === seq));
  if (failover === undefined) return 'stands';
  const meanwhile = truth.entries.filter((entry) => entry.id > id && entry.id < failover.id);
  const replies = meanwhile.filter(({ kind, address, data }) => {
    const message = data.message as { kind: string; seq: number } | undefined;
    return message?.kind === 'result' && message.seq === seq && (kind === 'messageSent' ? data.to : address) === by;
  });
  const sent = replies.filter(({ kind }) => kind === 'messageSent').length;
  const dropped = replies.filter(({ kind }) => kind === 'messageDropped').length;
  const hasStopped = meanwhile.some(({ kind, address }) => address === by && (kind === 'crashed' || kind === 'left'));
  return sent > (hasStopped ? 0 : dropped) ? 'lost' : 'withdrawn';
}

/** A wipe leaves nothing of a like, so its retry counts as a new one. */
function getLikeId({ id, data }: TraceEntry, truth: GroundTruth): string {
  const countBefore = (kind: string, address: unknown) =>
    truth.findEntries(kind, { address }).filter((entry) => entry.id < id).length;
  return [data.by, countBefore('likeStarted', data.by), countBefore('diskWiped', 'database')].join();
}

/** The commits that the counter should show. A retry replaces a lost one. */
function listCommits(truth: GroundTruth): readonly Commit[] {
  const all = truth
    .findEntries('rowCommitted', { table: 'counters' })
    .map((entry) => ({ likeId: getLikeId(entry, truth), fate: getFate(entry, truth) }));
  const isRetried = (commit: Commit) => all.findLast(({ likeId }) => likeId === commit.likeId) !== commit;
  return all.filter((commit) => commit.fate === 'stands' || (commit.fate === 'lost' && !isRetried(commit)));
}

export const countCommittedLikes = (truth: GroundTruth): number => listCommits(truth).length;

export function countDuplicateLikes(truth: GroundTruth): number {
  const commits = listCommits(truth);
  return commits.length - new Set(commits.map(({ likeId }) => likeId)).size;
}
