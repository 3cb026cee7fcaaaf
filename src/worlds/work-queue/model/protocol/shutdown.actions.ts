import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { getItemIds, handBack, SHUTDOWN_REASON } from './handBack.ts';
import type { LeasedJob } from './leasedJob.ts';
import { toLeasedJobs } from './worker.actions.ts';
import { currentJob, type ImageWorker, type WorkerSpec } from './worker.ts';

/* What a worker does between SIGTERM (`leaveRequested`) and its exit. */

type Effect = EffectOf<WorkerSpec>;
type Result = ResultOf<WorkerSpec>;

const MAX_RELEASE_MARGIN_MS = 5_000;

/**
 * How long after the signal a worker releases its jobs. Sidekiq's default timeout is 25 s, within the usual grace period
 * of 30 s. Shorter grace periods keep that ratio, longer ones the margin.
 */
export function getReleaseAfterMs(gracePeriodMs: number): number {
  return gracePeriodMs - Math.min(MAX_RELEASE_MARGIN_MS, gracePeriodMs / 6);
}

/** A shell that starts the worker does not pass signals on (Dockerfile reference, shell form of ENTRYPOINT). */
export function ignoreSignal(): Result {
  return { effects: [{ kind: 'note', fact: { kind: 'signalIgnored' } }] };
}

/** Without a grace period there is no deadline, and so no time at which to release. */
export function startDraining(_: ImageWorker, { env, isTerminated }: EventOf<WorkerSpec, 'leaveRequested'>): Result {
  const { onTerminate, gracePeriodMs } = env.parameters;
  // A scale-in without a grace period does not wait, so that released links replay as they did.
  if (onTerminate !== 'release') return { data: { leaving: true, awaitsPrefetch: isTerminated === true } };
  const afterMicros = msToMicros(getReleaseAfterMs(gracePeriodMs));
  const effects: Effect[] = gracePeriodMs > 0 ? [{ kind: 'startTimer', name: 'release', afterMicros }] : [];
  return { data: { leaving: true, releasesJobs: true }, effects };
}

/** A delivery that was on its way when the signal came goes back at once. */
export function releaseDelivery(_: ImageWorker, { message, env }: EventOf<WorkerSpec, 'received'>): Result {
  return { effects: release([], toLeasedJobs(message, env)) };
}

export function releasePrefetched({ fetched }: ImageWorker): Result {
  return { data: { fetched: [] }, effects: release([], fetched) };
}

/**
 * Stops the current attempt and releases every job. A result that is on its way to the store still takes effect, so that
 * job is done twice. Sidekiq accepts this too (lib/sidekiq/manager.rb, `hard_shutdown`).
 */
export function releaseAll(worker: ImageWorker): Result {
  const job = currentJob(worker);
  const effects: Effect[] = [
    { kind: 'note', fact: { kind: 'workInterrupted', itemId: job.item.id, attempt: job.attempt } },
    ...release([...worker.unacked, job], worker.fetched),
  ];
  return { data: { holding: undefined, unacked: [], fetched: [] }, effects };
}

function release(started: readonly LeasedJob[], unstarted: readonly LeasedJob[]): readonly Effect[] {
  const itemIds = getItemIds([...started, ...unstarted]);
  if (itemIds.length === 0) return [];
  return [
    { kind: 'note', fact: { kind: 'jobsReleased', itemIds } },
    ...handBack(started, 'started', SHUTDOWN_REASON),
    ...handBack(unstarted, 'unstarted', SHUTDOWN_REASON),
  ];
}

export function shutDown({ releasesJobs, fetched }: ImageWorker): Result {
  const releases = releasesJobs ? release([], fetched) : [];
  return { data: { holding: undefined }, effects: [...releases, { kind: 'leave' }] };
}
