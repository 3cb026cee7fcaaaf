import { formatCounted } from '#common/format/format.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { isLikeCommit } from '../likeCommits.ts';

/** Both copies live in the database's process. These stand in for processes, so that each copy has its own lanes. */
export const COPIES = { primary: 'primary', replica: 'replica' } as const;

type Commit = Entry<'rowCommitted'>;

/** When each commit reached the replica, and which copy answered each read. */
export const getReplicaFacts = (trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] => [
  ...getReplication(trace, untilMicros),
  ...getReads(trace),
];

function getReplication(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const facts: ResultFact[] = [];
  /** The rows of each transaction that the replica lacks. It applies them in this order. */
  const pending: Commit[][] = [];
  for (const entry of trace) {
    const { kind, address, atMicros } = entry;
    if (entry.kind === 'rowCommitted') {
      const last = pending.at(-1);
      if (last?.[0]?.atMicros === atMicros && last[0].data.by === entry.data.by) last.push(entry);
      else pending.push([entry]);
    } else if (kind === 'replicaApplied') {
      const rows = pending.shift() ?? [];
      facts.push(...describeLags(rows, atMicros), ...describeCopiedLikes(rows, atMicros));
    } else if (kind === 'failedOver' || (kind === 'crashed' && address === DATABASE))
      facts.push(...describeLags(pending.splice(0).flat(), atMicros));
  }
  return [...facts, ...describeLags(pending.flat(), untilMicros)];
}

const describeLags = (rows: readonly Commit[], toMicros: Micros): ResultFact[] =>
  rows
    .filter(({ data }) => data.table === 'photos' && data.before === undefined)
    .map(({ data: { itemId }, atMicros }) => ({
      kind: 'lag',
      process: COPIES.replica,
      label: `lacks row ${itemId}`,
      shortLabel: `lacks ${itemId}`,
      tone: 'suspect',
      shape: 'dashed',
      fromMicros: atMicros,
      toMicros,
    }));

const describeCopiedLikes = (rows: readonly Commit[], fromMicros: Micros): ResultFact[] =>
  rows.filter(isLikeCommit).map(({ data: { row } }) => ({
    kind: 'copiedLike',
    process: COPIES.replica,
    label: 'copied',
    shortLabel: String(row?.likes),
    result: formatCounted(Number(row?.likes), 'like'),
    tone: 'waiting',
    shape: 'card',
    fromMicros,
  }));

function getReads(trace: readonly AnyEntry[]): ResultFact[] {
  return trace.flatMap((entry, index): ResultFact[] => {
    if (entry.kind !== 'statementExecuted') return [];
    const { statement, result, itemId: job } = entry.data;
    if (statement.kind !== 'select' || statement.table !== 'photos' || result.status !== 'ok') return [];
    // The database notes a replica's part just before the statement.
    const previous = trace[index - 1];
    const outcome = previous?.kind === 'replicaRead' ? previous.data.outcome : undefined;
    const process = outcome === 'fresh' || outcome === 'stale' ? COPIES.replica : COPIES.primary;
    const read = { process, job, lane: 'reads', fromMicros: entry.atMicros };
    const answer: ResultFact =
      result.row === undefined
        ? {
            ...read,
            kind: 'emptyRead',
            label: `row ${job} not found`,
            shortLabel: 'not found',
            tone: 'failed',
            shape: 'cross',
          }
        : {
            ...read,
            kind: 'copyRead',
            label: 'found',
            shortLabel: String(job),
            result: `row ${job}`,
            tone: 'working',
            shape: 'card',
          };
    if (outcome !== 'retried') return [answer];
    const refusal = {
      label: 'refused: the token is newer',
      shortLabel: 'token: refused',
      tone: 'active',
      shape: 'cross',
    } as const;
    return [{ ...read, ...refusal, kind: 'refusedRead', process: COPIES.replica }, answer];
  });
}
