import { maxOf, sumBy } from '#common/utils/math.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { MINUTE_MS, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { getRoundTripMs, type Params } from '../../model/parameters.ts';
import type { Entry } from '../../model/types.ts';
import { getRecordMs } from '../recordCost.ts';
import type { HarmId, StreamsEvidence, StreamsFault } from './types.ts';

/* How long records take and wait, and which faults hold them up. */

/** Kafka's defaults. A fix that shortens a timer stops at them. */
export const KAFKA_DEFAULTS = {
  sessionTimeoutMs: 45 * SECOND_MS,
  heartbeatMs: 3 * SECOND_MS,
  autoCommitMs: 5 * SECOND_MS,
  maxPollRecords: 500,
} as const;

/** Kafka's default session timeout before version 3.0. */
export const SHORTEST_USUAL_SESSION_MS = 10 * SECOND_MS;

/** The sessions that a broker accepts by default: `group.min.session.timeout.ms` and `group.max.session.timeout.ms`. */
export const SESSION_RANGE_MS = { min: 6 * SECOND_MS, max: 30 * MINUTE_MS } as const;

/** librdkafka refuses a max poll interval below the session timeout, so a longer session takes it along. */
export function withSession(wantedMs: number, { sessionTimeoutMs: currentMs, maxPollIntervalMs }: Params) {
  const sessionTimeoutMs = Math.max(wantedMs, currentMs, SESSION_RANGE_MS.min);
  return sessionTimeoutMs > Math.max(currentMs, maxPollIntervalMs)
    ? { sessionTimeoutMs, maxPollIntervalMs: sessionTimeoutMs }
    : { sessionTimeoutMs };
}

export type PeriodMs = { readonly fromMs: number; readonly toMs: number };

/** The item with the greatest value. Of equal ones, the first. */
export const maxBy = <T>(items: readonly T[], getValue: (item: T) => number): T | undefined =>
  items.reduce<T | undefined>(
    (best, item) => (best === undefined || getValue(item) > getValue(best) ? item : best),
    undefined,
  );

/** The longest batch that the run has fetched, with its fetch and its commit. */
export function getLongestBatchMs(run: StreamsEvidence): number {
  const size = Math.max(1, maxOf(run.all('batchFetched').map(({ data }) => data.records.length)));
  return size * maxOf(run.periods.map(getRecordMs)) + 2 * getRoundTripMs(run.parameters.linkMs);
}

/** What slow links add to a request and its answer. */
export function getExtraTripMs(run: StreamsEvidence, consumer: Address, peer: Address, period: PeriodMs): number {
  const links = run.findFaults('slowLink', { ...period, target: consumer });
  return sumBy(links, ({ command, addresses }) =>
    addresses.includes(peer) ? command.byMs * (command.bothWays === false ? 1 : 2) : 0,
  );
}

/** The most that a record took one consumer in a period, slowdowns included. */
export function getSlowedRecordMs(run: StreamsEvidence, consumer: Address, period: PeriodMs): number {
  const processingMs = maxOf([period.fromMs, period.toMs].map((atMs) => run.getParametersAt(atMs).processingMs));
  const factors = run.findFaults('slow', { ...period, target: consumer }).map(({ command }) => command.factor);
  const tripMs = getRoundTripMs(run.parameters.linkMs) + getExtraTripMs(run, consumer, RESULT_STORE, period);
  return processingMs * Math.max(1, ...factors) + tripMs;
}

/** A fault that keeps two processes from talking to each other. */
export const findSeparation = (
  run: StreamsEvidence,
  ends: readonly [Address, Address],
  period: PeriodMs,
): StreamsFault | undefined => run.findFaults(SILENCING_FAULTS, period).find((fault) => separates(fault, ...ends));

/** A record's time from its append until it is done, a dead letter or lost, or until the end of the run. */
export type Wait = PeriodMs & { readonly record: Entry<'recordAppended'>['data']; readonly isOpen: boolean };

export function getWaits(run: StreamsEvidence): readonly Wait[] {
  const endings = [
    ...run.all('effectApplied'),
    ...run.all('jobLost'),
    ...run.all('recordForwarded', ({ data }) => data.to === 'deadLetters'),
  ].toSorted((a, b) => b.id - a.id);
  const endsMs = new Map(endings.map((entry) => [entry.data.itemId, getEntryMs(entry)]));
  return run.all('recordAppended').map((entry) => ({
    record: entry.data,
    fromMs: getEntryMs(entry),
    toMs: endsMs.get(entry.data.itemId) ?? run.endMs,
    isOpen: !endsMs.has(entry.data.itemId),
  }));
}

export const getDurationMs = ({ fromMs, toMs }: PeriodMs): number => toMs - fromMs;

/** The longest wait. For the lag, only the records that are still waiting count. */
export const getWorstWaitMs = (run: StreamsEvidence, harmId: HarmId): number =>
  maxOf(getWaits(run).flatMap((wait) => (harmId !== 'lag' || wait.isOpen ? getDurationMs(wait) : [])));
