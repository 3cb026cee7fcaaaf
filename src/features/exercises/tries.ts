import type { VersionWorkerResponse } from '../../grader/browserWorker.ts';
import type { GradedSituation, GradeVersionRequest } from '../../grader/gradeVersion.ts';

/** Gets the result of each situation, and then undefined. `failed` means that no more results will come. */
type Hearer = (tried: GradedSituation | undefined | 'failed') => void;

let worker: Worker | undefined;
let count = 0;
const hearers = new Map<number, Hearer>();

/** Tries a version of a rule beside the page. */
export function tryBeside(wish: GradeVersionRequest, onTried: Hearer): () => void {
  // Tests have no workers.
  if (typeof Worker === 'undefined') return tryHere(wish, onTried);
  if (worker === undefined) {
    worker = new Worker(new URL('../../grader/browserWorker.ts', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data: { id, tried } }: MessageEvent<VersionWorkerResponse>) => {
      hearers.get(id)?.(tried);
      if (tried === undefined) hearers.delete(id);
    });
    worker.addEventListener('error', fail);
  }
  const id = ++count;
  hearers.set(id, onTried);
  worker.postMessage({ ...wish, id });
  return () => hearers.delete(id);
}

/** The next wish starts a new worker. */
function fail(): void {
  worker?.terminate();
  worker = undefined;
  const waiting = [...hearers.values()];
  hearers.clear();
  for (const hear of waiting) hear('failed');
}

function tryHere(wish: GradeVersionRequest, onTried: Hearer): () => void {
  let isGone = false;
  import('../../grader/gradeVersion.ts').then(({ gradeVersion }) => {
    for (const tried of gradeVersion(wish)) if (!isGone) onTried(tried);
    if (!isGone) onTried(undefined);
  });
  return () => {
    isGone = true;
  };
}
