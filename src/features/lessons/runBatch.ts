import { type AnalysisWorker, runSweep } from '../../analysis/pool.ts';
import type { SweepLine } from '../../analysis/sweep.ts';
import type { AnalysisResponse } from '../../analysis/worker.ts';
import type { Parameters, Scenario } from '../../simulation/scenarios/types.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { checkForNewVersion } from '../../ui/index.ts';
import { getAnalysisWorkerCount } from '../panels/analysisClient.ts';

/** The seed and parameter overrides for one run of a batch. */
export type RunVariation = { readonly seed: number; readonly vary: Parameters };

/** Runs jobs on this thread. Imported on demand, because it depends on every world. */
function createFallbackWorker(): AnalysisWorker {
  const local = import('../../analysis/localWorker.ts').then(({ createLocalWorker }) =>
    createLocalWorker(getLoadedWorld),
  );
  const whenLoaded = (use: (worker: AnalysisWorker) => void) => void local.then(use, () => {});
  return {
    queueDepth: 1,
    post: (message) => whenLoaded((worker) => worker.post(message)),
    listen(onMessage, onError) {
      local.then(
        (worker) => worker.listen(onMessage, onError),
        () => onError('the background process could not be started'),
      );
    },
    stop: () => whenLoaded((worker) => worker.stop()),
  };
}

function createWorker(): AnalysisWorker {
  if (typeof Worker === 'undefined') return createFallbackWorker();
  const worker = new Worker(new URL('../../analysis/browserWorker.ts', import.meta.url), { type: 'module' });
  return {
    post: (message) => worker.postMessage(message),
    listen(onMessage, onError) {
      worker.addEventListener('message', (event: MessageEvent<AnalysisResponse>) => onMessage(event.data));
      worker.addEventListener('error', async ({ message }) => {
        // An error without a message means that the worker's script could not be fetched.
        if (message) onError(message);
        else
          onError(
            (await checkForNewVersion())
              ? 'there is a new version of this page. Reload it.'
              : 'the background process could not be started',
          );
      });
    },
    stop: () => worker.terminate(),
  };
}

/** Runs the scenario once per variation in workers, and reports the results in order. */
export function runBatch(
  scenario: Scenario,
  variations: readonly RunVariation[],
  onLine: (line: SweepLine, index: number) => void,
  isCancelled: () => boolean,
): Promise<void> {
  let index = 0;
  const jobs = variations.map((variation, jobIndex) => ({ index: jobIndex, ...variation }));
  return runSweep(
    { scenario, hash: false, jobs },
    { createWorker, workerCount: getAnalysisWorkerCount(), isCancelled, onLine: (line) => onLine(line, index++) },
  );
}
