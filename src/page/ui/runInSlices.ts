import { beginWork } from '#common/utils/pendingWork.ts';
import { runOrDefer } from './deferredUpdates.ts';

/** Runs a generator in slices, between which the page can draw. The first slice is deferred too. Returns a function that cancels it. */
export function runInSlices<Result>(
  task: Iterator<void, Result>,
  sliceMs: number,
  onDone: (result: Result) => void,
): () => void {
  // Nested timeouts are clamped to 4 ms, which would add half to the work's duration. Messages are not.
  const { port1, port2 } = new MessageChannel();
  const endWork = beginWork('replay');
  let isCancelled = false;
  function cancel(): void {
    isCancelled = true;
    endWork();
    port1.onmessage = null;
    port1.close();
  }
  function runSlice(): void {
    if (isCancelled) return;
    const deadlineMs = performance.now() + sliceMs;
    let step = task.next();
    while (!step.done && performance.now() < deadlineMs) step = task.next();
    if (!step.done) return port2.postMessage(null);
    cancel();
    onDone(step.value);
  }
  port1.onmessage = () => runOrDefer(runSlice);
  port2.postMessage(null);
  return cancel;
}
