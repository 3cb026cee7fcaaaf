import { cite } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { explainFailedChecks } from './availability.ts';
import { afterFaults, type DistributionHistory, getRunPlatform } from './queries.ts';

/* Restarts after failed health checks, as by a liveness probe. */

export const findReplacement = (worker: Address, run: DistributionHistory, atId: number) =>
  run.last('workerReplaced', ({ id, data }) => data.worker === worker && id < atId)!;

export const explainReplacement = (
  replaced: Entry<'workerReplaced'>,
  run: DistributionHistory,
): Reason<Distribution> => ({
  kind: 'trouble',
  question: `Why was ${run.name(replaced.data.worker)} ${getRunPlatform(run).replace.participle}?`,
  sentences: explainFailedChecks(replaced, run),
});

export function explainRestartFailure(
  failure: Entry<'connectionFailed'>,
  question: string,
  run: DistributionHistory,
): Reason<Distribution> {
  const { itemId, worker } = failure.data;
  const { sentences } = explainReplacement(findReplacement(worker, run, failure.id), run);
  return {
    kind: 'trouble',
    question,
    sentences: afterFaults(
      [],
      [...sentences, cite(`The ${getRunPlatform(run).replace.noun} failed job ${itemId}.`, failure)],
      run,
    ),
  };
}
