import type { VersionWorkerResponse } from '../../grader/browserWorker.ts';
import type { GradedTestCase, GradeVersionRequest } from '../../grader/gradeVersion.ts';
import { createWorkerClient } from '../../ui/workerClient.ts';
import { startWorker } from '../../workers/startWorker.ts';

/** Gets the result of each test case, and then undefined. `failed` means that no more results will come. */
type Listener = (graded: GradedTestCase | undefined | 'failed') => void;

const client = createWorkerClient<GradeVersionRequest, VersionWorkerResponse>(() => startWorker('versions'));

/** Grades a built-in version of a rule in a worker. Returns a cancel function. */
export function gradeInWorker(request: GradeVersionRequest, onResult: Listener): () => void {
  // Tests have no `Worker`.
  if (typeof Worker === 'undefined') return gradeOnMainThread(request, onResult);
  const unsubscribe = client.request(
    request,
    ({ tried: graded }) => {
      if (graded === undefined) unsubscribe();
      onResult(graded);
    },
    () => onResult('failed'),
  );
  return unsubscribe;
}

function gradeOnMainThread(request: GradeVersionRequest, onResult: Listener): () => void {
  let isCancelled = false;
  import('../../grader/gradeVersion.ts').then(
    ({ gradeVersion }) => {
      for (const graded of gradeVersion(request)) if (!isCancelled) onResult(graded);
      if (!isCancelled) onResult(undefined);
    },
    () => isCancelled || onResult('failed'),
  );
  return () => {
    isCancelled = true;
  };
}
