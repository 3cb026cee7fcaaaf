import type { Evidence } from '#engine/scene/result/evidence.ts';
import type { DistributionPresetId } from '../library/index.ts';

export const showChart =
  (quantity: string, kinds: readonly string[], point: string) =>
  (title: string): Evidence<DistributionPresetId> => ({
    form: 'chart',
    quantity,
    stepMs: 1_000,
    kinds,
    point,
    title,
  });

export const showWorkers = (
  point: string,
  title: string,
  kinds: readonly string[],
): Evidence<DistributionPresetId> => ({
  form: 'lanes',
  rows: 'process',
  kinds,
  point,
  title,
});

export const showQueues = showChart('Jobs waiting at each worker', ['slowWorker', 'queue'], 'longestWait');
export const showFailures = showChart('Jobs', ['brokenWorker', 'breaker', 'done', 'failed'], 'failedCount');
export const showAnswers = showChart(
  'Attempts',
  ['slowSpell', 'linkFault', 'setting', 'inTime', 'timedOut', 'rejected', 'retryRate'],
  'inTimeCount',
);
