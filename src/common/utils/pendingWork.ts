/*
 * Counts the work that the page has begun and will finish by itself, so that end-to-end tests can wait for it.
 * Playback doesn't count, because it may never end.
 */

export type WorkKind = 'start' | 'chunk' | 'paint' | 'replay' | 'seek' | 'save' | 'live' | 'reload';

type Work = { readonly kind: WorkKind };

const pending = new Set<Work>();
let listener: ((kinds: readonly WorkKind[]) => void) | undefined;

const notify = () => listener?.([...new Set([...pending].map(({ kind }) => kind))]);

/** Reports the kinds of pending work, now and after each change. It replaces the previous listener. */
export function reportPendingWork(onChange: typeof listener): void {
  listener = onChange;
  notify();
}

export const isWorkPending = (kind: WorkKind): boolean => [...pending].some((work) => work.kind === kind);

/** For work that starts and stops repeatedly. Returns a function that sets whether it is pending. */
export function createWorkFlag(kind: WorkKind): (isPending: boolean) => void {
  const work: Work = { kind };
  return (isPending) => {
    if (isPending === pending.has(work)) return;
    if (isPending) pending.add(work);
    else pending.delete(work);
    notify();
  };
}

/** Returns a function that ends the work. Calling it again does nothing. */
export function beginWork(kind: WorkKind): () => void {
  const setPending = createWorkFlag(kind);
  setPending(true);
  return () => setPending(false);
}

/** The work is pending until the promise settles. */
export function trackWork<T>(kind: WorkKind, promise: Promise<T>): Promise<T> {
  const endWork = beginWork(kind);
  promise.then(endWork, endWork);
  return promise;
}
