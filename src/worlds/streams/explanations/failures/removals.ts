import { group } from 'd3-array';
import { formatExactMs } from '#common/format/duration.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import { COORDINATOR, REQUEST_TIMEOUT_MS } from '../../model/protocol/constants.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { findAssignment, isAt } from '../why/history.ts';
import { findLeaseEnd } from '../why/leases.ts';
import { findSeparation, getExtraTripMs, getSlowedRecordMs, type PeriodMs } from './timing.ts';
import type { HarmId, StreamsEvidence, StreamsFault } from './types.ts';

/* Why consumers lost their partitions against their will, and which of those removals made records repeat. */

type RemovalReason =
  /** It had crashed. */
  | 'crash'
  /** It had stopped cleanly, but a static member doesn't say so. */
  | 'stop'
  /** It was paused, or couldn't reach the coordinator. */
  | 'silence'
  /** Its batch outlasted the max poll interval. */
  | 'slowBatch'
  /** It waited for the album until the max poll interval was over. */
  | 'blockedWrite'
  /** It was in a batch when the reply to its join came, and sent no heartbeats until its next poll. */
  | 'unreadAssignment'
  | 'lateHeartbeat'
  | 'other';

export type Removal = {
  readonly entry: Entry<'memberRemoved' | 'pollIntervalExceeded'>;
  readonly consumer: Address;
  readonly atMs: number;
  readonly reason: RemovalReason;
  readonly fault?: StreamsFault | undefined;
};

type Explanation = Pick<Removal, 'reason' | 'fault'>;

/** In time order. A member that exceeds the max poll interval counts once, at that moment. */
export const getRemovals = cacheByRun((run: StreamsEvidence): readonly Removal[] => {
  const timedOut = run.all('memberRemoved', ({ data }) => data.reason !== 'closed' && data.reason !== 'pollTimeout');
  return [
    ...run
      .all('pollIntervalExceeded')
      .map((entry) => ({ entry, consumer: entry.address, ...explainLatePoll(entry, run) })),
    ...timedOut.map((entry) => ({ entry, consumer: entry.data.consumer, ...explainTimeout(entry, run) })),
  ]
    .map((removal) => ({ ...removal, atMs: getEntryMs(removal.entry) }))
    .toSorted((a, b) => a.entry.id - b.entry.id);
});

/** The batch that a consumer had fetched last before an entry, and what it takes without an outage. */
export function getBatch(consumer: Address, entry: AnyEntry, run: StreamsEvidence) {
  const fetched = run.last('batchFetched', isAt(consumer, 0, entry.id));
  const period: PeriodMs = { fromMs: getEntryMs(fetched ?? entry), toMs: getEntryMs(entry) };
  const size = fetched?.data.records.length ?? 0;
  const recordMs = getSlowedRecordMs(run, consumer, period);
  const commitMs = getRoundTripMs(run.parameters.linkMs) + getExtraTripMs(run, consumer, COORDINATOR, period);
  return { period, size, recordMs, commitMs, batchMs: size * recordMs + commitMs };
}

function explainLatePoll(entry: Entry<'pollIntervalExceeded'>, run: StreamsEvidence): Explanation {
  const { address } = entry;
  const { period, batchMs } = getBatch(address, entry, run);
  if (batchMs >= run.getParametersAt(period.fromMs).maxPollIntervalMs) return { reason: 'slowBatch' };
  const silence = findSeparation(run, [address, COORDINATOR], period);
  if (silence !== undefined) return { reason: 'silence', fault: silence };
  const outage = findSeparation(run, [address, RESULT_STORE], period);
  return { reason: outage === undefined ? 'other' : 'blockedWrite', fault: outage };
}

function explainTimeout(entry: Entry<'memberRemoved'>, run: StreamsEvidence): Explanation {
  const { consumer, reason } = entry.data;
  const toMs = getEntryMs(entry);
  const { sessionTimeoutMs, maxPollIntervalMs, heartbeatMs, linkMs } = run.getParametersAt(toMs);
  const limitMs = reason === 'sessionTimeout' ? sessionTimeoutMs : maxPollIntervalMs;
  // The last sign of life may have been on its way when the silence began.
  const marginMs = REQUEST_TIMEOUT_MS + linkMs;
  const period = { fromMs: toMs - Math.max(limitMs, sessionTimeoutMs) - marginMs, toMs };
  const isRecent = (other: AnyEntry) => isAt(consumer, 0, entry.id)(other) && getEntryMs(other) >= period.fromMs;
  const exit = run.first(['crashed', 'left'], isRecent);
  if (exit !== undefined) {
    const fault = findExitFault(exit, run);
    return { reason: fault?.command.do === 'crash' ? 'crash' : 'stop', fault };
  }
  const silence = findSeparation(run, [consumer, COORDINATOR], { fromMs: toMs - limitMs, toMs });
  if (silence !== undefined) return { reason: 'silence', fault: silence };
  const latePoll = run.last('pollIntervalExceeded', isRecent);
  if (latePoll !== undefined) return { reason: 'other' };
  const extraMs = getExtraTripMs(run, consumer, COORDINATOR, period);
  if (heartbeatMs + getRoundTripMs(linkMs) + extraMs >= limitMs) return { reason: 'lateHeartbeat' };
  const { batchMs, period: batchPeriod } = getBatch(consumer, entry, run);
  if (batchMs + marginMs >= limitMs && run.last('assignmentDeferred', isRecent)) return { reason: 'unreadAssignment' };
  const outage = findSeparation(run, [consumer, RESULT_STORE], batchPeriod);
  return { reason: outage === undefined ? 'other' : 'blockedWrite', fault: outage };
}

/** The command that made a consumer crash or stop. A scale-in is no fault. */
export function findExitFault(exit: Entry<'crashed' | 'left'>, run: StreamsEvidence): StreamsFault | undefined {
  if (exit.kind === 'left') return undefined;
  const atMs = getEntryMs(exit);
  const isCrash = ({ fromMs, addresses }: StreamsFault) => fromMs === atMs && addresses.includes(exit.address);
  if (exit.data.stop === undefined) return run.findFaults('crash').find(isCrash);
  const period = { fromMs: atMs, toMs: atMs };
  return (
    run.findFault('terminate', { ...period, target: exit.address }) ?? run.findFault(['deploy', 'stopAll'], period)
  );
}

/** A second result of a record, and why it came. */
export type Repeat = { readonly itemId: number } & (
  | { readonly kind: 'writeRetry'; readonly consumer: Address; readonly period: PeriodMs }
  | { readonly kind: 'reset'; readonly entry: Entry<'offsetsReset' | 'diskWiped'> }
  | { readonly kind: 'exit'; readonly entry: Entry<'crashed' | 'left'> }
  /** `isZombie`: the removed consumer saved a result after its removal. */
  | { readonly kind: 'removal'; readonly removal: Removal; readonly isZombie: boolean }
  | { readonly kind: 'lease'; readonly entry: Entry<'leaseTaken' | 'leasesFreed'> }
  | { readonly kind: 'handover' }
);

type Result = Entry<'effectApplied' | 'duplicateRecognised' | 'resultIgnored'>;

export const getRepeats = cacheByRun((run: StreamsEvidence): readonly Repeat[] => {
  const starts = group(run.all('workStarted'), ({ data }) => data.itemId);
  const results = [...run.all('effectApplied'), ...run.all('duplicateRecognised'), ...run.all('resultIgnored')];
  results.sort((a, b) => a.id - b.id);
  return [...group(results, ({ data }) => data.itemId)].flatMap(([itemId, recordResults]) => {
    const findStart = ({ id, data }: Result) => starts.get(itemId)!.findLast(isAt(data.by, 0, id))!;
    return recordResults.slice(1).map((result, index): Repeat => {
      const start = findStart(result);
      if (recordResults.slice(0, index + 1).some((earlier) => findStart(earlier) === start)) {
        const period = { fromMs: getEntryMs(start), toMs: getEntryMs(result) };
        return { itemId, kind: 'writeRetry', consumer: start.address, period };
      }
      const [first, second] = [recordResults[index]!, result].toSorted((a, b) => findStart(a).id - findStart(b).id);
      return explainRedelivery(first!, findStart(first!), findStart(second!), run);
    });
  });
});

/** Finds what kept the first attempt from being committed. */
function explainRedelivery(
  result: Result,
  first: Entry<'workStarted'>,
  second: AnyEntry,
  run: StreamsEvidence,
): Repeat {
  const { itemId } = first.data;
  const consumer = first.address;
  const reset = run.last(['offsetsReset', 'diskWiped'], isAt(COORDINATOR, first.id, second.id));
  if (reset !== undefined) return { itemId, kind: 'reset', entry: reset };
  // A member can be removed long before it notices, so the search begins where it got its partitions.
  const sinceId = run.last('partitionsAssigned', isAt(consumer, 0, first.id))!.id;
  const removal = getRemovals(run).find(
    (other) =>
      other.consumer === consumer &&
      other.entry.id > sinceId &&
      other.entry.id < second.id &&
      other.reason !== 'crash' &&
      other.reason !== 'stop',
  );
  const { partition } = first.data;
  const lease = findAssignment(consumer, partition, run, first.id)?.data.offsets.find(
    (held) => held.partition === partition,
  )?.lease;
  const leaseEnd = lease === undefined ? undefined : findLeaseEnd(partition, lease, run, second.id);
  const exit = run.first(['crashed', 'left'], isAt(consumer, first.id, (removal?.entry ?? leaseEnd ?? second).id));
  if (exit !== undefined) return { itemId, kind: 'exit', entry: exit };
  if (leaseEnd !== undefined && leaseEnd.kind !== 'diskWiped') return { itemId, kind: 'lease', entry: leaseEnd };
  if (removal === undefined) return { itemId, kind: 'handover' };
  return { itemId, kind: 'removal', removal, isZombie: result.id > removal.entry.id };
}

/** A failure explains the duplicates if it caused this share of them. */
const MIN_REPEAT_SHARE = 0.25;

/** The repeats that pass a test, unless they are too few to explain the duplicates. */
export function findRepeats<T extends Repeat>(
  run: StreamsEvidence,
  test: (repeat: Repeat) => repeat is T,
): readonly T[] {
  const found = getRepeats(run).filter(test);
  return found.length >= MIN_REPEAT_SHARE * getRepeats(run).length ? found : [];
}

export const isRepeatHarm = (harmId: HarmId): boolean => harmId === 'duplicates' || harmId === 'duplicatesIgnored';

/** The last sentence of an explanation in which a consumer lost its partitions while it was at work. */
export function explainRemoval(harmId: HarmId): string {
  if (isRepeatHarm(harmId)) return 'Its records were read again, and so processed twice.';
  if (harmId === 'oneConsumerPerPartition') return 'For a while, two consumers then worked on the same share.';
  return harmId === 'revocations'
    ? 'The work then had to be shared out again.'
    : 'Records waited while the work was shared out again.';
}

export const explainAbsence = (limitMs: number): string =>
  `A silent consumer keeps its share of the stream for up to ${formatExactMs(limitMs)}, in case it comes back. No other may read that share meanwhile, so its records had to wait.`;

/** The removals for one reason. If the harm is duplicates, only those that caused them. */
export function findRemovals(run: StreamsEvidence, reason: RemovalReason, harmId: HarmId): readonly Removal[] {
  if (!isRepeatHarm(harmId)) return getRemovals(run).filter((removal) => removal.reason === reason);
  const repeats = findRepeats(
    run,
    (repeat): repeat is Repeat & { kind: 'removal' } => repeat.kind === 'removal' && repeat.removal.reason === reason,
  );
  return [...new Set(repeats.map(({ removal }) => removal))].toSorted((a, b) => a.atMs - b.atMs);
}

/** The item whose fault comes first in the evidence, which lists the triggers of the harm first. */
export const findByTrigger = <T extends { readonly fault?: StreamsFault | undefined }>(
  run: StreamsEvidence,
  items: readonly T[],
): T | undefined => run.faults.flatMap((fault) => items.find((item) => item.fault === fault) ?? [])[0] ?? items[0];
