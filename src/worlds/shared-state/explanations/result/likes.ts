import { formatCounted } from '#common/format/format.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { DroppedCommit } from '../../model/protocol/facts.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { countConfirmedLosses, countDroppedCommits, isLikeCommit } from '../likeCommits.ts';

type Commit = Entry<'rowCommitted'>;

/** Each commit of a like, what failovers removed, and what retries did. */
export function getLikeFacts(trace: readonly AnyEntry[]): ResultFact[] {
  const repeats = findRepeatedCommits(trace);
  const dropped = findDroppedCommits(trace);
  const moments = trace.flatMap((entry): ResultFact | ResultFact[] => {
    const at = { process: entry.address, fromMicros: entry.atMicros };
    switch (entry.kind) {
      case 'rowCommitted':
        if (!isLikeCommit(entry)) return [];
        if (dropped.has(entry)) return describeDropped(entry, dropped.get(entry)!);
        return repeats.has(entry) ? describeRepeat(entry) : describeCommit(entry);
      case 'failedOver':
        return describeFailover(entry);
      case 'programRestarted':
        return { ...at, kind: 'retry', label: 'retries', tone: 'suspect' };
      case 'statementExecuted':
        return getExistingKey(entry);
      case 'effectApplied':
        if (entry.data.times === 1) return [];
        return { ...at, process: entry.data.by, kind: 'repeat', label: 'sends the email again', tone: 'duplicate' };
      default:
        return [];
    }
  });
  return [...moments, ...getLostReplies(trace)];
}

/** An app that retries a committed like never got the reply. The period lasts from the failover, or else the commit, to the retry. */
function getLostReplies(trace: readonly AnyEntry[]): ResultFact[] {
  const facts: ResultFact[] = [];
  const sinceMicros = new Map<Address, Micros>();
  for (const entry of trace) {
    const { kind, address, atMicros } = entry;
    if (entry.kind === 'rowCommitted' && isLikeCommit(entry)) sinceMicros.set(entry.data.by, atMicros);
    if (kind === 'failedOver') for (const app of sinceMicros.keys()) sinceMicros.set(app, atMicros);
    const fromMicros = sinceMicros.get(address);
    if (kind === 'programRestarted' && fromMicros !== undefined)
      facts.push({
        kind: 'lostReply',
        process: address,
        label: 'reply to COMMIT lost',
        shortLabel: 'reply lost',
        tone: 'failed',
        shape: 'dashed',
        fromMicros,
        toMicros: atMicros,
      });
    if (kind === 'programRestarted' || kind === 'likeStarted' || kind === 'crashed') sinceMicros.delete(address);
  }
  return facts;
}

function getExistingKey({ atMicros, data: { by, statement, result } }: Entry<'statementExecuted'>): ResultFact[] {
  if (statement.kind !== 'insert' || result.status !== 'ok' || result.row) return [];
  return [{ kind: 'existingKey', process: by, fromMicros: atMicros, label: 'key exists', tone: 'working' }];
}

function findRepeatedCommits(trace: readonly AnyEntry[]): ReadonlySet<Commit> {
  const repeats = new Set<Commit>();
  /** How many commits of each app's current like still stand. */
  const counts = new Map<Address, number>();
  for (const entry of trace) {
    if (entry.kind === 'likeStarted') counts.delete(entry.address);
    else if (entry.kind === 'diskWiped' && entry.address === DATABASE) counts.clear();
    else if (entry.kind === 'failedOver')
      for (const [app, count] of counts) counts.set(app, Math.max(0, count - countDroppedCommits(entry, app)));
    else if (entry.kind === 'rowCommitted' && isLikeCommit(entry)) {
      const count = counts.get(entry.data.by) ?? 0;
      if (count > 0) repeats.add(entry);
      counts.set(entry.data.by, count + 1);
    }
  }
  return repeats;
}

function findDroppedCommits(trace: readonly AnyEntry[]): ReadonlyMap<Commit, DroppedCommit> {
  const survivingCommits: Commit[] = [];
  const dropped = new Map<Commit, DroppedCommit>();
  for (const entry of trace) {
    if (entry.kind === 'rowCommitted' && isLikeCommit(entry)) survivingCommits.push(entry);
    if (entry.kind !== 'failedOver') continue;
    // A replica lacks the latest commits.
    for (const drop of entry.data.dropped.toReversed()) {
      const commit = survivingCommits.pop();
      if (commit) dropped.set(commit, drop);
    }
  }
  return dropped;
}

const describeDropped = (commit: Commit, { isHeld }: DroppedCommit): ResultFact =>
  isHeld
    ? { ...describeCommit(commit), kind: 'droppedCommit', label: 'unconfirmed', tone: 'neutral' }
    : { ...describeCommit(commit), kind: 'lostLike', label: 'lost', tone: 'failed' };

const describeCommit = ({ data: { by, row }, atMicros }: Commit): ResultFact => ({
  kind: 'likeCommit',
  process: by,
  fromMicros: atMicros,
  label: 'commits',
  shortLabel: String(row?.likes),
  result: formatCounted(Number(row?.likes), 'like'),
  tone: 'active',
  shape: 'card',
});

const describeRepeat = (commit: Commit): ResultFact => ({
  ...describeCommit(commit),
  kind: 'duplicateLike',
  label: 'again',
  tone: 'duplicate',
  sentence: 'The retry counted the same like again.',
  severity: FACT_SEVERITY.serious,
});

function describeFailover(failover: Entry<'failedOver'>): ResultFact {
  const at = { fromMicros: failover.atMicros, label: 'failover' };
  const lost = countConfirmedLosses(failover);
  if (lost === 0) return { ...at, kind: 'failover', tone: 'suspect' };
  const sentence = `The failover lost ${formatCounted(lost, 'confirmed like')}.`;
  return { ...at, kind: 'failover', tone: 'failed', sentence, severity: FACT_SEVERITY.serious };
}
