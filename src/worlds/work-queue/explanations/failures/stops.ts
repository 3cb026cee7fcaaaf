import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Params } from '../../model/parameters.ts';
import { acksBeforeWork } from '../../model/protocol/worker.ts';
import { explainExtraTry } from './explain.ts';
import { getAttemptMs, getDeliveries, getHoldMs, getLongestJobMs, isVictim, timeoutWithin } from './jobs.ts';
import { procedures } from './procedures.ts';
import { SLOWEST_JOB } from './slowestJob.ts';
import type { WorkQueueEvidence, WorkQueueFailure, WorkQueueFix } from './types.ts';

/* A deploy or a scale-in stops a worker in the middle of a job. */

/** The longest `stopTimeout` on Fargate. */
const FARGATE_LIMIT_MS = 2 * MINUTE_MS;

/** Nobody waits longer for each worker of a deploy. */
const MAX_GRACE_MS = HOUR_MS;

const HARMS = [
  'lost',
  'duplicates',
  'deadLettered',
  'open',
  'wastedWorkMs',
  'timeInSystemP95Ms',
  'retries',
  'recognised',
] as const;

const CHECKPOINT_ADVICE = `No deploy can wait for a job this long. ${formatProcedure(procedures.checkpoints)}`;

const graceFor = (ms: number): number => timeoutWithin([FARGATE_LIMIT_MS], ms);

/** The settings with which a stopping worker finishes what it holds. Undefined if even one job is too long. */
function getTimeToFinish(run: WorkQueueEvidence, { fetchCount, gracePeriodMs }: Params) {
  const batchMs = graceFor(fetchCount * getHoldMs(run));
  if (batchMs <= Math.max(FARGATE_LIMIT_MS, gracePeriodMs))
    return { gracePeriodMs: Math.max(gracePeriodMs, batchMs), fetchCount };
  const jobMs = graceFor(getHoldMs(run));
  if (jobMs > Math.max(MAX_GRACE_MS, gracePeriodMs)) return undefined;
  return { gracePeriodMs: Math.max(gracePeriodMs, jobMs), fetchCount: 1 };
}

export function waitForJobs(run: WorkQueueEvidence, parameters: Params): WorkQueueFix | undefined {
  const changes = getTimeToFinish(run, parameters);
  const id = changes?.fetchCount === parameters.fetchCount ? 'longer-grace-period' : 'finish-one-job';
  return changes && { id, changes };
}

/** A job that is released while its result is on the way is done twice. */
const RELEASE: WorkQueueFix = {
  id: 'release-on-sigterm',
  changes: { onTerminate: 'release', idempotent: true },
  measuredBy: SLOWEST_JOB,
};

/** The attempts that the end of a grace period cut short, each with its signal. */
export function findInterruptions(run: WorkQueueEvidence) {
  return run.attempts.flatMap((attempt) => {
    const { address, end } = attempt;
    if (end === undefined || !(end.kind === 'left' || (end.kind === 'crashed' && end.data.stop !== undefined)))
      return [];
    const signal = run.last('terminated', (entry) => entry.address === address && entry.id < end.id);
    if (signal === undefined) return [];
    const signalMs = getEntryMs(signal);
    const period = { fromMs: signalMs, toMs: signalMs };
    const fault =
      run.findFault('terminate', { ...period, target: address }) ??
      (signal.data.reason === 'deploy' ? run.findFault('deploy', period) : undefined);
    const isIgnored = run.first(
      'signalIgnored',
      ({ address: to, id }) => to === address && id > signal.id && id < end.id,
    );
    return { attempt, signal, fault, isIgnored: isIgnored !== undefined, parameters: run.getParametersAt(signalMs) };
  });
}

type Interruption = ReturnType<typeof findInterruptions>[number];

const formatStop = ({ fault, signal }: Interruption): string =>
  fault?.text ?? `the ${signal.data.reason === 'scaleIn' ? 'scale-in' : 'planned stop'} ${timeLink(signal)}`;

/** A stop also hits the jobs that wait in the worker's buffer. */
const findHarmful = (run: WorkQueueEvidence, harmId: string): readonly Interruption[] =>
  findInterruptions(run).filter(
    ({ attempt: { jobId, address, toMs } }) =>
      isVictim(run, harmId, jobId) ||
      getDeliveries(run).some(
        (held) =>
          held.worker === address && held.fromMs <= toMs && held.toMs >= toMs && isVictim(run, harmId, held.jobId),
      ),
  );

/** The evidence lists the harm's triggers first, so this prefers the stop that did the harm. */
const pickInterruption = (run: WorkQueueEvidence, all: readonly Interruption[]): Interruption | undefined =>
  run.faults.flatMap((fault) => all.find((candidate) => candidate.fault === fault) ?? [])[0] ?? all[0];

function explainInterruption(harmId: string): string {
  if (harmId === 'lost') return 'Nothing brought its unfinished work back.';
  return harmId === 'open' || harmId === 'timeInSystemP95Ms' ? 'That held jobs up.' : explainExtraTry(harmId);
}

export const sigtermIgnored: WorkQueueFailure = {
  id: 'sigterm-ignored',
  harms: HARMS,
  detect(run, harmId) {
    const interruption = pickInterruption(
      run,
      findHarmful(run, harmId).filter(({ isIgnored }) => isIgnored),
    );
    if (interruption === undefined) return undefined;
    const { attempt, fault, parameters } = interruption;
    const time = getTimeToFinish(run, parameters);
    return {
      cause: `The workers ignore SIGTERM. In ${formatStop(interruption)}, ${run.name(attempt.address)} went on as before. When its grace period of ${formatExactMs(parameters.gracePeriodMs)} ended, it was killed during job ${attempt.jobId}.`,
      explanation: `A worker is warned before it’s shut down. This one ignored the warning, and was killed in the middle of a job. ${explainInterruption(harmId)}`,
      fault,
      fixes: [time ? { id: 'handle-sigterm', changes: { onTerminate: 'finish', ...time } } : RELEASE],
      advice: time ? undefined : `Handle the signal. ${CHECKPOINT_ADVICE}`,
    };
  },
};

export const killedMidJob: WorkQueueFailure = {
  id: 'killed-mid-job',
  harms: HARMS,
  detect(run, harmId) {
    const interruptions = findHarmful(run, harmId).filter(({ isIgnored }) => !isIgnored);
    const interruption = pickInterruption(run, interruptions);
    if (interruption === undefined) return undefined;
    const { attempt, fault, parameters } = interruption;
    const { gracePeriodMs, fetchCount, retryStrategy } = parameters;
    const isDeleted = acksBeforeWork(retryStrategy);
    // A kill without a real grace period is a crash. If crashes or failures lose jobs too, the early delete is the cause.
    if (isDeleted && (gracePeriodMs < SECOND_MS || run.metric('lost') > interruptions.length)) return undefined;
    const isKilled = attempt.end?.kind === 'crashed' && attempt.end.data.stop === 'killed';
    const wait = waitForJobs(run, parameters);
    const passesLimit = gracePeriodMs <= FARGATE_LIMIT_MS && (wait?.changes.gracePeriodMs ?? 0) > FARGATE_LIMIT_MS;
    const release = isKilled && !isDeleted && RELEASE;
    const pause = run.findFault('pause', { target: attempt.address, fromMs: attempt.fromMs, toMs: attempt.toMs });
    const [needed, longest] = [getAttemptMs(run, attempt), getLongestJobMs(run)].map(formatMs);
    const isPending = run.first('workFinished', ({ data }) => data.itemId === attempt.jobId) === undefined;
    const sentences = [
      `In ${formatStop(interruption)}, ${run.name(attempt.address)} got a grace period of ${formatExactMs(gracePeriodMs)}.`,
      `It ${isKilled ? 'was killed during' : 'had to abandon'} job ${attempt.jobId}, which takes ${needed}.`,
      longest !== needed && `The longest job takes ${longest}.`,
      pause && `It had lost time to ${pause.text}.`,
      fetchCount > 1 && `A worker holds up to ${fetchCount} jobs.`,
      isDeleted && 'The job was deleted before the work, so nothing brought it back.',
    ];
    return {
      cause: sentences.filter(Boolean).join(' '),
      explanation: `A worker that is being shut down gets only a limited time to finish. This one had to stop in the middle of a job. ${explainInterruption(harmId)}`,
      // The removal test can't see a delay before the job would have been done. The fix's replay checks it instead.
      fault: wait && harmId === 'timeInSystemP95Ms' && isPending ? undefined : fault,
      fixes: passesLimit ? [release, wait] : [wait, release],
      advice: wait ? undefined : CHECKPOINT_ADVICE,
    };
  },
};
