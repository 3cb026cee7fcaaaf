/** Caches what is derived from a run, because several detectors read the same facts. */
export function cacheByRun<Run extends object, T>(derive: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, T>();
  return (run) => {
    if (!cache.has(run)) cache.set(run, derive(run));
    return cache.get(run)!;
  };
}
