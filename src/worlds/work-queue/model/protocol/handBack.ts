import type { EffectOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { LeasedJob } from './leasedJob.ts';
import type { HandBack } from './queueMessage.ts';
import { receiptHandle, type WorkerSpec } from './worker.ts';

export const SHUTDOWN_REASON = 'its worker was shutting down';
export const BATCH_FAILED_REASON = 'another job of its batch failed';

/**
 * Releases jobs that have not failed themselves. That uses up none of their attempts, as in Sidekiq, whose retry handler
 * lets a shutdown pass (lib/sidekiq/job_retry.rb). The queue still counts the delivery, as SQS does.
 */
export function handBack(
  jobs: readonly LeasedJob[],
  progress: HandBack,
  reason: string,
  wait: { readonly delayMs: number; readonly keepsTimeout?: true } = { delayMs: 0 },
): readonly EffectOf<WorkerSpec>[] {
  return jobs.map((job) => ({
    kind: 'send',
    to: BROKER,
    message: { kind: 'release', ...receiptHandle(job), ...wait, reason, handBack: progress },
  }));
}

export const getItemIds = (jobs: readonly LeasedJob[]): readonly number[] => jobs.map(({ item }) => item.id);
