import type { VersionWorkerResponse } from '#runs/grader/browserWorker.ts';
import type { GradedTestCase, GradeVersionRequest } from '#runs/grader/gradeVersion.ts';
import { createWorkerClient } from '../../ui/workerClient.ts';
import { startWorker } from '../../workers/startWorker.ts';

/** One `graded` for each test case, and then `finished`. No event follows `failed`, which means that the grader couldn't run. */
type GradingEvent =
  | { readonly kind: 'graded'; readonly testCase: GradedTestCase }
  | { readonly kind: 'finished' }
  | { readonly kind: 'failed' };

type Listener = (event: GradingEvent) => void;

const client = createWorkerClient<GradeVersionRequest, VersionWorkerResponse>(() => startWorker('versions'));

/** Grades a built-in version of a rule in a worker. Returns a cancel function. */
export function gradeInWorker(request: GradeVersionRequest, onEvent: Listener): () => void {
  // Tests have no `Worker`.
  if (typeof Worker === 'undefined') return gradeOnMainThread(request, onEvent);
  const unsubscribe = client.request(
    request,
    ({ tried: testCase }) => {
      if (testCase !== undefined) return onEvent({ kind: 'graded', testCase });
      unsubscribe();
      onEvent({ kind: 'finished' });
    },
    () => onEvent({ kind: 'failed' }),
  );
  return unsubscribe;
}

function gradeOnMainThread(request: GradeVersionRequest, onEvent: Listener): () => void {
  let isCancelled = false;
  import('#runs/grader/gradeVersion.ts').then(
    ({ gradeVersion }) => {
      for (const testCase of gradeVersion(request)) if (!isCancelled) onEvent({ kind: 'graded', testCase });
      if (!isCancelled) onEvent({ kind: 'finished' });
    },
    () => isCancelled || onEvent({ kind: 'failed' }),
  );
  return () => {
    isCancelled = true;
  };
}
