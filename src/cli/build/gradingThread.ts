import { on } from 'node:events';
import { readFileSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { handleProgramRequest } from '#runs/grader/programs/requests.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';

/*
 * The entry point of a thread in `gradingPool.ts` or `searchThreads.ts`. It answers each request in order: a level's run
 * with whether it passes, and a plan with its outcome.
 */

async function serve(port: NonNullable<typeof parentPort>, engineUrl: URL): Promise<void> {
  const engine = await loadEngine(readFileSync(engineUrl));
  for await (const [request] of on(port, 'message')) {
    const { value: event } = await handleProgramRequest(request, engine, () => {}).next();
    if (request.do === 'tryPlan') port.postMessage(event?.kind === 'planTried' ? event.outcome : undefined);
    // The main thread repeats a run with warnings, to report them.
    else port.postMessage(event?.kind === 'graded' && event.failedSeed === undefined && event.warnings === undefined);
  }
}

void serve(parentPort!, new URL(workerData));
