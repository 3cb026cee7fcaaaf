import type { Parameters, Scenario } from '#engine/simulation/scenarios/types.ts';
import { type AnalysisWorker, runSweep } from '#runs/analysis/pool.ts';
import type { SweepLine } from '#runs/analysis/sweep.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { checkForNewVersion } from '../../ui/index.ts';
import { WORKER_LOAD_FAILURE } from '../../ui/workerClient.ts';
import { createAnalysisWebWorker, getAnalysisWorkerCount } from '../session/analysis/analysisClient.ts';

/** The seed and parameter overrides for one run of a batch. */
export type RunVariation = { readonly seed: number; readonly vary: Parameters };

/** Runs jobs on this thread. Imported on demand, because it depends on every world. */
function createFallbackWorker(): AnalysisWorker {
  const local = import('#runs/analysis/localWorker.ts').then(({ createLocalWorker }) =>
    createLocalWorker(getLoadedWorld),
  );
  const whenLoaded = (use: (worker: AnalysisWorker) => void) => void local.then(use, () => {});
  return {
    queueDepth: 1,
    post: (message) => whenLoaded((worker) => worker.post(message)),
    listen(onMessage, onError) {
      local.then(
        (worker) => worker.listen(onMessage, onError),
        () => onError(WORKER_LOAD_FAILURE),
      );
    },
    stop: () => whenLoaded((worker) => worker.stop()),
  };
}

/** Runs the scenario once per variation in workers, and reports the results in order. Of a comparison, only the base scenario runs. */
export function runBatch(
  scenario: Scenario,
  variations: readonly RunVariation[],
  onLine: (line: SweepLine, index: number) => void,
  isCancelled: () => boolean,
): Promise<void> {
  let index = 0;
  const jobs = variations.map((variation, jobIndex) => ({ index: jobIndex, ...variation }));
  const createWorker = typeof Worker === 'undefined' ? createFallbackWorker : createAnalysisWebWorker;
  return runSweep(
    { scenario: { ...scenario, compare: undefined }, hash: false, jobs },
    { createWorker, workerCount: getAnalysisWorkerCount(), isCancelled, onLine: (line) => onLine(line, index++) },
  ).catch(async (error: unknown) => {
    const isOutdated = error instanceof Error && error.message === WORKER_LOAD_FAILURE && (await checkForNewVersion());
    throw isOutdated ? new Error('there is a new version of this page. Reload it.') : error;
  });
}
