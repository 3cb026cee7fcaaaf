import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { findSubmissionImpediments } from '../../../common/explanations/jobExplanations.ts';
import type { Impediments } from '../../../common/explanations/jobImpediments.ts';
import { isCooperative } from '../../model/protocol/assignors.ts';
import { findOffset, formatPartition, type Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { describeRebalanceLoop, findRebalanceLoop, hasSettled } from './deferrals.ts';
import { isAboutRecord, type StreamsHistory } from './history.ts';
import { findPartitionImpediments } from './impediments.ts';
import { describeOverload, findOverloadCauses, findOverloads } from './overloads.ts';

/* What a partition's backlog is due to: the causes that go on, and past ones whose records are still not worked off. */

/** A past cause is named only if it accounts for this share of the present backlog. */
const MIN_SHARE = 0.3;

/** `toId` is undefined while the cause goes on. */
type Cause = { readonly fromId: number; readonly toId: number | undefined; readonly sentence: ExplanationSentence };

/** The number of a partition's unfinished records after each change, since it last had none. */
type Backlog = readonly { readonly entry: TraceEntry; readonly size: number }[];

/** A record counts from its creation, so that the burst after an outage of the broker is put down to that outage. */
function getBacklog(partition: Partition, run: StreamsHistory): Backlog {
  const itemIds = new Set(
    run.all('recordAppended', ({ data }) => data.partition === partition).map(({ data }) => data.itemId),
  );
  const changes = [
    ...run.all('itemCreated'),
    ...run.all('effectApplied'),
    ...run.all('recordForwarded'),
    ...run.all('jobLost'),
  ]
    .filter(({ data }) => itemIds.has(data.itemId))
    .sort((a, b) => a.id - b.id);
  const open = new Set<number>();
  const sizes = changes.map((entry) => {
    if (entry.kind === 'itemCreated') open.add(entry.data.itemId);
    else open.delete(entry.data.itemId);
    return { entry, size: open.size };
  });
  return sizes.slice(sizes.findLastIndex(({ size }) => size === 0) + 1);
}

/** The share of the present backlog that built up in a period, and has never been worked off. */
function getRemainingShare({ fromId, toId = NOW }: Cause, backlog: Backlog): number {
  const getSize = (id: number) => backlog.findLast(({ entry }) => entry.id < id)?.size ?? 0;
  const leastSince = backlog.reduce(
    (least, { entry, size }) => (entry.id > toId ? Math.min(least, size) : least),
    getSize(toId),
  );
  return (leastSince - getSize(fromId)) / Math.max(1, getSize(NOW));
}

const stillMatters = (cause: Cause, backlog: Backlog): boolean =>
  cause.toId === undefined || getRemainingShare(cause, backlog) >= MIN_SHARE;

/** A consumer's fault stops acting on a partition once that has a new owner. After a crash, a restart is not enough. */
function findEndOfEffect(fault: TraceEntry, partition: Partition, run: StreamsHistory): number | undefined {
  const endId = findRecovery(run.timeline, fault)?.id;
  const isOfConsumer = run.first('started', ({ address }) => address === fault.address)?.data.process === 'consumer';
  const isScaleIn = fault.kind === 'parameterChanged' && fault.data.name === 'consumers';
  if (!isOfConsumer && !isScaleIn) return endId;
  const assignments = run.all('partitionsAssigned', ({ data }) => findOffset(data.offsets, partition) !== undefined);
  const later = assignments.filter(({ id }) => id > fault.id);
  const isOfOwner = assignments.findLast(({ id }) => id < fault.id)?.address === fault.address;
  // Any other member can only hold up a rebalance, and is blamed only for what that has cost.
  if (!isOfOwner)
    return Math.min(later[0]?.id ?? NOW, run.first('rebalanceCompleted', ({ id }) => id > fault.id)?.id ?? NOW);
  if (fault.kind === 'crashed') return later[0]?.id;
  return later.find(({ id, address }) => address !== fault.address && id < (endId ?? NOW))?.id ?? endId;
}

function findBlocks(partition: Partition, sinceId: number, run: StreamsHistory): readonly Cause[] {
  const blocks = run.all('partitionBlocked', ({ id, data }) => id > sinceId && data.partition === partition);
  return [...new Set(blocks.map(({ data }) => data.itemId))].map((itemId) => {
    const [first, last] = [blocks.find(isAboutRecord(itemId))!, blocks.findLast(isAboutRecord(itemId))!];
    const end = run.first(
      ['recordForwarded', 'recordSkipped', 'workFinished'],
      ({ id, data }) => id > last.id && data.itemId === itemId,
    );
    const period = end ? `from {${first.atMicros}} until {${end.atMicros}}` : `since {${first.atMicros}}`;
    const text = `Record ${itemId}, a poison message, ${end ? 'blocked' : 'has blocked'} ${formatPartition(partition)} ${period}.`;
    return { fromId: first.id, toId: end?.id, sentence: cite(text, first, end) };
  });
}

function findLoops(sinceId: number, run: StreamsHistory): readonly Cause[] {
  const { parameters, nowMicros } = run.recorded.end;
  const causes: Cause[] = [];
  for (const removal of run.all('memberRemoved', ({ id }) => id > sinceId).toReversed()) {
    const loop = removal.id < (causes[0]?.fromId ?? NOW) ? findRebalanceLoop(removal, run) : undefined;
    if (loop === undefined) continue;
    const goesOn =
      causes.length === 0 && isCooperative(parameters) && !hasSettled(removal, { id: NOW, atMicros: nowMicros }, run);
    causes.unshift({
      fromId: loop.first.id,
      toId: goesOn ? undefined : removal.id,
      sentence: describeRebalanceLoop(loop),
    });
  }
  return causes;
}

export const findOngoingLoop = (run: StreamsHistory): ExplanationSentence | undefined =>
  findLoops(0, run).find(({ toId }) => toId === undefined)?.sentence;

export type BacklogCauses = {
  /** Overloads, rebalance loops and poison messages that go on. */
  readonly present: readonly ExplanationSentence[];
  /** Of those that are over, the one that left most. */
  readonly past?: ExplanationSentence | undefined;
  readonly faults: Impediments;
};

export function findBacklogCauses(append: Entry<'recordAppended'>, run: StreamsHistory): BacklogCauses {
  const { partition, itemId } = append.data;
  const backlog = getBacklog(partition, run);
  const since = backlog[0]?.entry ?? append;
  const loops = findLoops(since.id, run);
  const overloads = findOverloads(partition, since, run)
    // A loop leaves all partitions to the member that remains, so that overload is only its symptom.
    .filter((overload) => loops.length === 0 || findOverloadCauses(overload, run).length > 0)
    .map((overload) => ({
      fromId: overload.fromId,
      toId: overload.end?.id,
      sentence: describeOverload(overload, run),
    }));
  const causes = [...findBlocks(partition, since.id, run), ...loops, ...overloads].filter((cause) =>
    stillMatters(cause, backlog),
  );
  const impediments = [
    ...findPartitionImpediments(partition, run, since.id, NOW),
    ...findSubmissionImpediments(itemId, run, append.id),
  ];
  const faults = [...new Map(impediments.map((fault) => [fault.text, fault])).values()].filter((sentence) => {
    const [start] = sentence.evidence;
    return (
      start === undefined ||
      stillMatters({ fromId: start.id, toId: findEndOfEffect(start, partition, run), sentence }, backlog)
    );
  });
  return {
    present: causes.filter(({ toId }) => toId === undefined).map(({ sentence }) => sentence),
    past: causes
      .filter(({ toId }) => toId !== undefined)
      .sort((a, b) => getRemainingShare(b, backlog) - getRemainingShare(a, backlog))[0]?.sentence,
    // If nothing stands out, several small faults have added up.
    faults: causes.length + faults.length === 0 ? impediments : faults,
  };
}
