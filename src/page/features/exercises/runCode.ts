import type { FromCodeWorker, ToCodeWorker } from '#runs/grader/codeWorker.ts';
import type { CodeEvent, CodeRequest } from '#runs/grader/messages.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { createWorkerClient } from '../../ui/workerClient.ts';
import { startWorker } from '../../workers/startWorker.ts';

const LOAD_FAILED: CodeError = { sentence: 'The page couldn’t load the engine that runs your code.' };
const TIMED_OUT: CodeError = {
  sentence: 'This run took too long, perhaps because your device is busy. You can try it again.',
  isTimeout: true,
};

type Listener = (event: CodeEvent) => void;

/** Runs one request at a time in its own worker. Returns a cancel function. */
export type Runner = (request: CodeRequest, onEvent: Listener) => () => void;

/** Runners by exercise and kind of request. A new request replaces the runner's previous one. */
const runners = new Map<string, Runner>();

/** The watchdog counts ticks instead of time, so that it doesn't count the time for which the page itself is blocked. */
const WATCHDOG_INTERVAL_MS = 500;
/** 30 s. Silence doesn't prove an infinite loop, because a busy machine causes it too. Only the step limit does. */
const MAX_SILENT_TICKS = 60;
/** 2 s. A worker that doesn't take up a request is replaced. A false alarm costs only the time to load a new one. */
const MAX_UNACKNOWLEDGED_TICKS = 4;

/** Runs a learner's code in a worker. The last event is always `over`. Returns a cancel function. */
export function runCode(request: CodeRequest, onEvent: Listener): () => void {
  // Grading, the stress test and the stage's recording can overlap, and must not cancel each other.
  const key = `${request.exercise} ${request.do}`;
  const runner = runners.get(key) ?? createRunner();
  runners.set(key, runner);
  return runner(request, onEvent);
}

/** The runner's worker starts with its first request. */
export function createRunner(): Runner {
  const client = createWorkerClient<Omit<ToCodeWorker, 'id'>, FromCodeWorker>(() => startWorker('code'));
  /** Stops listening to the running request. Undefined while the worker is idle. */
  let finishActive: (() => void) | undefined;
  /** Whether the current worker has ever responded. The watchdog doesn't count its loading time. */
  let isLoaded = false;

  function terminateWorker(): void {
    client.stop();
    isLoaded = false;
  }

  return (request, onEvent) => {
    // Tests have no `Worker`.
    if (typeof Worker === 'undefined') return runOnMainThread(request, onEvent);
    let isAcknowledged = false;
    let silentTicks = 0;
    const send = () => client.request({ request }, onResponse, () => abort(LOAD_FAILED));

    function onResponse({ event }: FromCodeWorker): void {
      isLoaded = true;
      isAcknowledged = true;
      silentTicks = 0;
      if (event?.kind === 'over') finish();
      if (event !== undefined) onEvent(event);
    }

    function onWatchdogTick(): void {
      if (!isLoaded) return;
      silentTicks++;
      if (silentTicks >= MAX_SILENT_TICKS) abort(TIMED_OUT);
      else if (!isAcknowledged && silentTicks >= MAX_UNACKNOWLEDGED_TICKS) {
        // The worker may be stuck in the previous request's code, which this request is not to blame for.
        terminateWorker();
        unsubscribe = send();
      }
    }

    /** An engine stuck in one long step can't be interrupted, so the worker is terminated. */
    function abort(mistake: CodeError): void {
      terminateWorker();
      finish();
      onEvent({ kind: 'mistake', mistake });
      onEvent({ kind: 'over' });
    }

    function finish(): void {
      unsubscribe();
      clearInterval(watchdog);
      finishActive = undefined;
    }

    finishActive?.();
    let unsubscribe = send();
    const watchdog = setInterval(onWatchdogTick, WATCHDOG_INTERVAL_MS);
    finishActive = finish;
    return () => {
      if (finishActive !== finish) return;
      finish();
      // An empty message cancels the running request.
      client.notify({});
    };
  };
}

function runOnMainThread(request: CodeRequest, onEvent: Listener): () => void {
  let isCancelled = false;
  const run = async () => {
    const [{ handleCodeRequest }, { fetchEngine }] = await Promise.all([
      import('#runs/grader/codeRunner.ts'),
      import('#runs/grader/engine.ts'),
    ]);
    for await (const event of handleCodeRequest(request, await fetchEngine())) {
      if (isCancelled) return;
      onEvent(event);
    }
  };
  run().catch(() => {
    if (isCancelled) return;
    onEvent({ kind: 'mistake', mistake: LOAD_FAILED });
    onEvent({ kind: 'over' });
  });
  return () => {
    isCancelled = true;
  };
}
