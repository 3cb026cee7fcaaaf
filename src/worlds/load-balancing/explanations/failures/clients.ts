import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getCopyId } from '../../model/protocol/job.ts';
import { explainCongestion } from './explain.ts';
import { addWorkers, getClientTimeoutMs, shedLoad } from './fixes.ts';
import { compareLoad, getCapacity, getPhases, getTravelMs, getUtilisation, getWorkMsByJob } from './load.ts';
import { findWorkerFaults, isDuring } from './outages.ts';
import { procedures } from './procedures.ts';
import { CONGESTION_HARMS, type DistributionEvidence, type DistributionFailure } from './types.ts';

/* The clients' own timeouts and retries do the harm. */

const RETRY_BUDGET = 0.1;

export const clientTimeoutTooShort: DistributionFailure = {
  id: 'client-timeout-too-short',
  harms: ['gaveUp', 'waitingTimeP95Ms'],
  detect(run, harmId) {
    const timedOut = new Set(run.all('clientGaveUp').map(({ data }) => data.itemId));
    const workMsByJob = getWorkMsByJob(run);
    const hopeless = run.all('itemCreated').flatMap((job) => {
      const parameters = run.getParametersAt(getEntryMs(job));
      const { clientTimeoutMs } = parameters;
      const requestMs = workMsByJob.get(job.data.itemId)! + getTravelMs(parameters);
      return timedOut.has(job.data.itemId) && clientTimeoutMs > 0 && requestMs >= clientTimeoutMs
        ? { requestMs, parameters }
        : [];
    });
    const [first] = hopeless;
    if (first === undefined || 2 * hopeless.length < timedOut.size) return undefined;
    const { clientTimeoutMs, maxAttempts } = first.parameters;
    const retries =
      maxAttempts > 1 && run.first('jobRetried') ? ' A retry takes just as long, and repeats the work.' : '';
    const timeoutMs = getClientTimeoutMs(run);
    const lastPhase = getPhases(run).at(-1)!;
    const moreWorkers = getUtilisation(lastPhase) >= 1 && addWorkers(run);
    return {
      cause: `A request takes up to ${formatMs(maxOf(hopeless.map(({ requestMs }) => requestMs)))} even if it never waits, but the client timeout is ${formatExactMs(clientTimeoutMs)}.${retries}`,
      explanation: `A client waits only ${formatExactMs(clientTimeoutMs)}, which is too short for some jobs even if they start immediately. So clients gave up${harmId === 'gaveUp' ? ' before the answer could come' : ', but their jobs still took up workers while other jobs waited'}.`,
      fixes:
        timeoutMs === undefined
          ? []
          : [
              { id: 'longer-client-timeout', changes: { clientTimeoutMs: timeoutMs } },
              moreWorkers && {
                id: 'longer-timeout-and-workers',
                changes: { clientTimeoutMs: timeoutMs, ...moreWorkers.changes },
              },
            ],
      advice:
        timeoutMs === undefined
          ? `No client should hold a connection for that long. ${formatProcedure(procedures['answer-at-once'])} ${procedures['answer-at-once'].price}`
          : undefined,
    };
  },
};

/** The attempts that a worker finished, although their client sent the job again and so caused a duplicate. */
function findRepeatedAttempts(run: DistributionEvidence) {
  const duplicatedIds = new Set(run.all('effectApplied', ({ data }) => data.times > 1).map(({ data }) => data.itemId));
  const uploads = new Map(
    [...run.all('itemCreated'), ...run.all('jobRetried')].map((upload) => [getCopyId(upload.data), upload]),
  );
  const finishes = new Map(run.all('workFinished').map((finish) => [getCopyId(finish.data), finish]));
  return run.all('retryPlanned').flatMap((retry) => {
    const finish = finishes.get(getCopyId(retry.data));
    if (finish === undefined || !duplicatedIds.has(retry.data.itemId)) return [];
    const sentMs = getEntryMs(uploads.get(getCopyId(retry.data))!);
    const { clientTimeoutMs, submitLinkMs } = run.getParametersAt(sentMs);
    const requestMs = getEntryMs(finish) + submitLinkMs - sentMs;
    const isLate = retry.data.after === 'clientGaveUp' && requestMs >= clientTimeoutMs;
    return { retry, worker: finish.address, requestMs, clientTimeoutMs, isLate };
  });
}

function describeRepeat(attempt: ReturnType<typeof findRepeatedAttempts>[number], run: DistributionEvidence): string {
  const { retry, worker, requestMs, clientTimeoutMs, isLate } = attempt;
  const { itemId, after } = retry.data;
  const outcome = `The client retried ${timeLink(retry)}, and the job ran more than once.`;
  const timeout = `the client timeout of ${formatExactMs(clientTimeoutMs)}`;
  if (isLate)
    return `Job ${itemId} took ${formatMs(requestMs)} with ${run.name(worker)}, and ${timeout} doesn’t stop the work. ${outcome}`;
  const problem = after === 'clientGaveUp' ? `the answer didn’t arrive within ${timeout}` : 'its client got an error';
  return `${run.capitalisedName(worker)} finished job ${itemId}, but ${problem}. ${outcome}`;
}

export const retryDuplicates: DistributionFailure = {
  id: 'retry-duplicates',
  harms: ['duplicates'],
  modes: ['nodes'],
  detect(run) {
    const attempts = findRepeatedAttempts(run);
    const repeat = run.selectCase(attempts, ({ retry }) => ({ jobIds: [retry.data.itemId] }));
    if (repeat === undefined) return undefined;
    // No timeout is long enough for an answer that was lost.
    const lateMs = attempts.filter(({ isLate }) => isLate).map(({ requestMs }) => requestMs);
    const timeoutMs = lateMs.length > 0 ? getClientTimeoutMs(run, maxOf(lateMs)) : undefined;
    const advice = formatProcedure(procedures['idempotency-key']);
    return {
      cause: describeRepeat(repeat, run),
      explanation:
        'A client that hears of no success in time sends its job again. It can’t know that the first copy gets done anyway, so the job was done twice.',
      fixes: [timeoutMs !== undefined && { id: 'longer-client-timeout', changes: { clientTimeoutMs: timeoutMs } }],
      advice,
      adviceWithFixes: `${advice} A longer timeout only makes duplicates rarer.`,
    };
  },
};

/** The retries that gave a working worker a job for the second time, or more. */
function findExtraCopies(run: DistributionEvidence, workerFaults: ReturnType<typeof findWorkerFaults>) {
  const timedOut = new Set(
    run.all('retryPlanned', ({ data }) => data.after === 'clientGaveUp').map(({ data }) => data.itemId),
  );
  const delivered = run.all('jobDispatched', (job) => {
    const isSwallowed = workerFaults.some(
      ({ fault, workers }) => workers.includes(job.data.to) && isDuring(job, fault),
    );
    return timedOut.has(job.data.itemId) && !isSwallowed;
  });
  const firstCopies = new Map(delivered.toReversed().map((job) => [job.data.itemId, job]));
  return delivered.filter((job) => firstCopies.get(job.data.itemId) !== job);
}

const STORM_CURES: readonly string[] = ['openJobsLimit', 'retryBudget', 'maxAttempts'];

export const retryStorm: DistributionFailure = {
  id: 'retry-storm',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const workerFaults = findWorkerFaults(run);
    const copies = findExtraCopies(run, workerFaults);
    const [first] = copies;
    const phase = getPhases(run).at(-1);
    if (first === undefined || phase === undefined) return undefined;
    const { clientTimeoutMs, maxAttempts, retryBudget } = run.getParametersAt(getEntryMs(first));
    const down = new Set(workerFaults.flatMap(({ fault, workers }) => (fault.hasEnded ? [] : workers))).size;
    const workers = getCapacity(phase.parameters) - down;
    // The calm after a cure would hide the storm in an average.
    const cure = run.first('parameterChanged', ({ id, data }) => id > first.id && STORM_CURES.includes(data.name));
    const isInStorm = ({ id }: { readonly id: number }) => id >= first.id && id < (cure?.id ?? Infinity);
    const copiesPerJob = copies.filter(isInStorm).length / Math.max(1, run.all('itemCreated', isInStorm).length);
    const isStorm = phase.load < workers && phase.load * (1 + copiesPerJob) >= workers;
    if (!isStorm || (retryBudget > 0 && retryBudget <= HEADROOM * RETRY_BUDGET)) return undefined;
    const budget = retryBudget === 0 ? 'no retry budget' : `a retry budget of ${formatShare(retryBudget)}`;
    return {
      cause: `${compareLoad(phase, workers)}. But clients time out after ${formatExactMs(clientTimeoutMs)} and make up to ${maxAttempts} attempts, with ${budget}. That gave the workers ${formatCounted(copies.length, 'extra copy', 'extra copies')}, the first ${timeLink(first)}, which is more than they can do.`,
      explanation: `A client that waits too long sends its job again, but the workers still do the old copy too. That extra work made the waits even longer. ${explainCongestion(harmId)}`,
      fixes: [{ id: 'retry-budget', changes: { retryBudget: RETRY_BUDGET } }, shedLoad(phase)],
    };
  },
};
