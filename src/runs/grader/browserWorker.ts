import { type GradedTestCase, type GradeVersionRequest, gradeVersion } from './gradeVersion.ts';

/* Web Worker that grades the built-in versions of a rule off the main thread. */

/** The worker posts one result per test case, then `undefined`. */
export type VersionWorkerResponse = { readonly id: number; readonly tried: GradedTestCase | undefined };

export function handleMessage({ id, ...request }: GradeVersionRequest & { readonly id: number }): void {
  for (const graded of gradeVersion(request)) self.postMessage({ id, tried: graded } satisfies VersionWorkerResponse);
  self.postMessage({ id, tried: undefined } satisfies VersionWorkerResponse);
}
