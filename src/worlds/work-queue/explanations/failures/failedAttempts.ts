import { group } from 'd3-array';
import { formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { power } from '#engine/simulation/kernel/mathematics.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { type BurstEvidence, measureBurst } from '#engine/simulation/log-evidence/burstEvidence.ts';
import { isRetryUnproven } from '#engine/simulation/log-evidence/errorGroup.ts';
import { DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import type { Params } from '../../model/parameters.ts';
import { RECORDED_REASON } from '../../model/protocol/asRecorded.ts';
import {
  NO_ANSWER_REASON,
  POISON_REASON,
  REFUSED_REASON,
  STORE_NO_ANSWER_REASON,
} from '../../model/protocol/worker.ts';
import { findLoggedJob, findLoggedOutageStart, getLoggedJobs } from '../importedLog.ts';
import { findMax, getFailureReason } from './jobs.ts';
import type { WorkQueueAttempt, WorkQueueEvidence, WorkQueueFault } from './types.ts';

/* Why attempts failed: a poison message, an outage, throttling, or chance. */

/** A failure rate of nearly 1 is an outage. An imported log's script raises the rate only for an outage, so there half is enough. */
const OUTAGE_RATE = { logged: 0.5, other: 0.9 };
/** An imported job is poison if it failed at least this many times, and chance is this unlikely to have done that. */
const LOGGED_POISON = { failures: 3, chance: 0.1 };

export const getFailedAttempts = cacheByRun((run: WorkQueueEvidence) =>
  run.attempts.filter(({ end }) => end?.kind === 'workFailed'),
);

const withReason = (run: WorkQueueEvidence, ...reasons: readonly string[]) =>
  getFailedAttempts(run).filter((attempt) => reasons.includes(getFailureReason(attempt)!));

/** The ids of the jobs that can never succeed or, in a log, that no retry is shown to help. */
export const getPoisonIds = cacheByRun((run: WorkQueueEvidence): ReadonlySet<number> => {
  const doneIds = new Set(run.all('workFinished').map(({ data }) => data.itemId));
  // A log doesn't mark its poison messages.
  const logged = withReason(run, RECORDED_REASON);
  const failureCounts = new Map<number, number>();
  for (const { jobId } of logged)
    if (!doneIds.has(jobId)) failureCounts.set(jobId, (failureCounts.get(jobId) ?? 0) + 1);
  const passing = logged.filter(({ jobId }) => doneIds.has(jobId)).length;
  const rate = passing / Math.max(1, passing + doneIds.size);
  // Unless another job succeeds after a job has failed, all jobs may be failing for a common cause.
  const lastDoneMs = maxOf(run.all('workFinished').map(getEntryMs));
  const outlivedIds = new Set(logged.filter(({ toMs }) => toMs <= lastDoneMs).map(({ jobId }) => jobId));
  const hopeless = [...failureCounts]
    .filter(([jobId]) => outlivedIds.has(jobId))
    .filter(([, count]) => count >= LOGGED_POISON.failures && doneIds.size * power(rate, count) < LOGGED_POISON.chance);
  const suspectIds = [
    ...hopeless.map(([jobId]) => jobId),
    ...logged.map(({ jobId }) => jobId).filter((jobId) => findLoggedJob(run, jobId)?.hasFailingClass),
  ];
  const getEvidence = (jobId: number) => findLoggedJob(run, jobId)?.evidence;
  const failedIds = getFailedAttempts(run).map(({ jobId }) => jobId);
  return new Set([
    ...withReason(run, POISON_REASON).map(({ jobId }) => jobId),
    // The class of a job's error outranks a suspicion.
    ...suspectIds.filter((jobId) => !isRetryUnproven(getEvidence(jobId))),
    ...failedIds.filter((jobId) => getEvidence(jobId) === 'retriesFail'),
  ]);
});

export type Outage = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly durationMs: number;
  readonly hasEnded: boolean;
  /** A noun phrase with a time link. */
  readonly text: string;
  readonly fault?: WorkQueueFault;
  /** The attempts that it made fail. */
  readonly failed: readonly WorkQueueAttempt[];
  /** What an imported log shows of it. Its other fields then describe the simulation. */
  readonly logged?: (BurstEvidence & { readonly start: string }) | undefined;
};

function getFaultOutages(run: WorkQueueEvidence): readonly Outage[] {
  const hits = (fault: WorkQueueFault, attempt: WorkQueueAttempt) => {
    const reason = getFailureReason(attempt);
    if (attempt.toMs < fault.fromMs || attempt.fromMs > fault.toMs) return false;
    if (fault.command.do === 'outage') return reason === REFUSED_REASON;
    if (fault.command.do === 'pause' && fault.addresses.includes(attempt.address)) return false;
    const store = reason === NO_ANSWER_REASON ? DEPENDENCY : reason === STORE_NO_ANSWER_REASON && RESULT_STORE;
    return store && separates(fault, attempt.address, store);
  };
  return run.findFaults(['outage', ...SILENCING_FAULTS]).map((fault) => ({
    ...fault,
    fault,
    failed: getFailedAttempts(run).filter((attempt) => hits(fault, attempt)),
  }));
}

/** Undefined unless the log has an outage in this period. */
function measureLoggedOutage(run: WorkQueueEvidence, fromMs: number, toMs: number): BurstEvidence | undefined {
  const attempts = getLoggedAttempts(run);
  const failed = attempts.filter(({ end, startMs }) => end === 'failedInOutage' && startMs >= fromMs && startMs < toMs);
  const last = failed.at(-1);
  if (last === undefined) return undefined;
  const next = attempts.slice(attempts.indexOf(last) + 1).find(({ end }) => end !== 'unknown');
  return measureBurst(
    failed,
    next?.startMs,
    failed.some(({ isJobDone }) => isJobDone),
  );
}

const getLoggedAttempts = cacheByRun((run: WorkQueueEvidence) =>
  getLoggedJobs(run)
    .flatMap(({ attempts }) =>
      attempts.map(({ startMicros, workMicros, end }) => ({
        startMs: microsToMs(startMicros),
        endMs: microsToMs(startMicros + workMicros),
        end,
        isJobDone: attempts.at(-1)!.end === 'done',
      })),
    )
    .sort((a, b) => a.startMs - b.startMs),
);

/** An imported log's outages are changes of the failure rate. */
function getRateOutages(run: WorkQueueEvidence): readonly Outage[] {
  const changes = run.all('parameterChanged', ({ data }) => data.name === 'failureProbability');
  const isLog = getLoggedJobs(run).length > 0;
  return [undefined, ...changes].flatMap((change, index) => {
    const rate = Number(change?.data.value ?? run.parameters.failureProbability);
    if (rate < (change && isLog ? OUTAGE_RATE.logged : OUTAGE_RATE.other)) return [];
    const next = changes[index];
    const [fromMs, toMs] = [change ? getEntryMs(change) : 0, next ? getEntryMs(next) : run.endMs];
    const atMicros = change?.atMicros ?? 0;
    const start = timeLink(findLoggedOutageStart(run, atMicros) ?? { atMicros });
    const evidence = measureLoggedOutage(run, fromMs, next ? toMs : Infinity);
    return {
      logged: evidence && { ...evidence, start },
      fromMs,
      toMs,
      durationMs: toMs - fromMs,
      hasEnded: next !== undefined,
      text: `the outage ${start}${rate < 1 ? `, in which ${formatShare(rate)} of the attempts failed,` : ''}`,
      failed: withReason(run, TRANSIENT_REASON).filter((attempt) => attempt.fromMs >= fromMs && attempt.fromMs < toMs),
    };
  });
}

const getOutages = cacheByRun((run: WorkQueueEvidence) => [...getFaultOutages(run), ...getRateOutages(run)]);

/** The outage that made the most attempts fail. */
export const findOutage = (run: WorkQueueEvidence): Outage | undefined =>
  findMax(
    getOutages(run).filter(({ failed }) => failed.length > 0),
    ({ failed }) => failed.length,
  );

export const formatOutageLength = ({ hasEnded, durationMs }: Pick<Outage, 'hasEnded' | 'durationMs'>): string =>
  `${hasEnded ? 'lasted' : 'has not ended after'} ${formatMs(durationMs)}`;

/** Whole sentences about an outage's length. For an imported log, they give what it shows. */
export function describeOutage(outage: Outage): string {
  const { logged } = outage;
  if (logged === undefined) return `${capitalize(outage.text)} ${formatOutageLength(outage)}.`;
  const { failedCount, durationMs, start } = logged;
  const period = durationMs > 0 ? `within ${formatMs(durationMs)}` : 'at the same time';
  return `In your log, ${formatCounted(failedCount, 'attempt')} failed ${period}, starting ${start}.`;
}

function exceptOutages(run: WorkQueueEvidence, attempts: readonly WorkQueueAttempt[]): readonly WorkQueueAttempt[] {
  const inOutage = new Set(getOutages(run).flatMap(({ failed }) => failed));
  return attempts.filter((attempt) => !inOutage.has(attempt));
}

/** The attempts that the photo store refused because of its rate limit. */
export const getRateLimitedAttempts = cacheByRun((run: WorkQueueEvidence): ReadonlySet<WorkQueueAttempt> => {
  const calls = run.all('callArrived', ({ data }) => data.isOverRate === true);
  const callsByJob = group(calls, ({ data }) => data.itemId);
  const isOverRate = ({ jobId, address, fromMs, toMs }: WorkQueueAttempt) =>
    callsByJob
      .get(jobId)
      ?.some((call) => call.data.from === address && getEntryMs(call) >= fromMs && getEntryMs(call) <= toMs);
  return new Set(withReason(run, REFUSED_REASON).filter(isOverRate));
});

/** The attempts that the photo store refused because it was full. */
export const getThrottledAttempts = (run: WorkQueueEvidence): readonly WorkQueueAttempt[] =>
  exceptOutages(run, withReason(run, REFUSED_REASON)).filter((attempt) => !getRateLimitedAttempts(run).has(attempt));

/** The attempts that failed by chance, or because a message to a store got lost. */
export function getTransientFailures(run: WorkQueueEvidence): readonly WorkQueueAttempt[] {
  const losesMessages = run.periods.some(({ messageLossProbability }) => messageLossProbability > 0);
  // If nothing in a log succeeded, nothing shows that its failures pass.
  const hasSuccess = run.first('workFinished') !== undefined;
  const reasons = [
    TRANSIENT_REASON,
    ...(hasSuccess ? [RECORDED_REASON] : []),
    ...(losesMessages ? [NO_ANSWER_REASON, STORE_NO_ANSWER_REASON] : []),
  ];
  return exceptOutages(run, withReason(run, ...reasons)).filter(({ jobId }) => !getPoisonIds(run).has(jobId));
}

/** The share of attempts that fail by chance: the setting if that is behind them, or else as measured. */
export const getTransientRate = cacheByRun((run: WorkQueueEvidence): number => {
  const failures = getTransientFailures(run);
  if (failures.length === 0) return 0;
  const isSet = failures.every((attempt) => getFailureReason(attempt) === TRANSIENT_REASON);
  if (isSet) return run.getParametersAt(failures.at(-1)!.fromMs).failureProbability;
  return failures.length / (failures.length + run.all('workFinished').length);
});

/** The ids of the jobs that were dead-lettered, or deleted without a result. */
const getGivenUpIds = cacheByRun((run: WorkQueueEvidence): ReadonlySet<number> => {
  const ends = [...run.all('itemDeadLettered'), ...run.all('itemDeleted', ({ data }) => data.why === 'givenUp')];
  return new Set(ends.map(({ data }) => data.itemId));
});

/** Those of the attempts whose job was given up, although it is no poison message. */
export const keepFatal = (run: WorkQueueEvidence, attempts: readonly WorkQueueAttempt[]): readonly WorkQueueAttempt[] =>
  attempts.filter(({ jobId }) => getGivenUpIds(run).has(jobId) && !getPoisonIds(run).has(jobId));

/** "5 attempts" or "3 deliveries", whichever limit comes first. Undefined if there is none. */
export function formatLimit({ maxAttempts, maxReceiveCount, retryStrategy }: Params): string | undefined {
  const isByAttempts = maxReceiveCount === 0 || maxAttempts <= maxReceiveCount || retryStrategy === 'immediate';
  if (maxAttempts > 0 && isByAttempts) return formatCounted(maxAttempts, 'attempt');
  return maxReceiveCount > 0 && retryStrategy !== 'immediate'
    ? formatCounted(maxReceiveCount, 'delivery', 'deliveries')
    : undefined;
}

export const formatTimes = (count: number): string => ['once', 'twice'][count - 1] ?? formatCounted(count, 'time');
