import type { FromCodeWorker, ToCodeWorker } from '../../grader/codeWorker.ts';
import type { CodeEvent, CodeRequest } from '../../grader/messages.ts';

type Hearer = (news: CodeEvent) => void;

/** A worker that runs the code of one exercise, and what it runs now. */
type Runner = { readonly run: (wish: CodeRequest, onNews: Hearer) => () => void };

/** One for each exercise: a new wish takes the place of the one before. */
const runners = new Map<string, Runner>();

/** Looks this many times, at this distance, before it takes silence for an endless loop. A busy page looks late, but not more often. */
const LOOKS = 4;
const LOOK_MS = 500;

/** Runs a learner's code beside the page, and hears what comes of it; the last news is `over`. Call what it returns to stop it. */
export function runCode(wish: CodeRequest, onNews: Hearer): () => void {
  // Tests have no workers.
  if (typeof Worker === 'undefined') return runHere(wish, onNews);
  // What stands on the stage is no reason to stop trying what is written.
  const key = `${wish.exercise} ${wish.do === 'record'}`;
  const runner = runners.get(key) ?? startRunner();
  runners.set(key, runner);
  return runner.run(wish, onNews);
}

function startRunner(): Runner {
  let id = 0;
  let hear: Hearer | undefined;
  let watch: ReturnType<typeof setInterval> | undefined;
  let silent = 0;
  let worker: Worker | undefined;

  function start(): Worker {
    const started = new Worker(new URL('../../grader/codeWorker.ts', import.meta.url), { type: 'module' });
    started.addEventListener('message', ({ data }: MessageEvent<FromCodeWorker>) => {
      if (data.id !== id) return;
      silent = 0;
      // Not before: the first time it has to load.
      watch ??= setInterval(look, LOOK_MS);
      if (data.news === undefined) return;
      const { news } = data;
      const hearer = hear;
      if (news.kind === 'over') rest();
      hearer?.(news);
    });
    started.addEventListener('error', () => giveUp('The page could not load what runs your code.'));
    return started;
  }

  /** An engine that is busy with one long step can't be asked to stop. */
  const look = () => ++silent >= LOOKS && giveUp('This never ends.');

  function giveUp(sentence: string): void {
    worker?.terminate();
    worker = undefined;
    const hearer = hear;
    rest();
    hearer?.({ kind: 'mistake', mistake: { sentence } });
    hearer?.({ kind: 'over' });
  }

  function rest(): void {
    hear = undefined;
    clearInterval(watch);
    watch = undefined;
    silent = 0;
  }

  return {
    run(wish, onNews) {
      rest();
      const mine = ++id;
      hear = onNews;
      worker ??= start();
      worker.postMessage({ id, wish } satisfies ToCodeWorker);
      return () => {
        if (mine !== id) return;
        rest();
        worker?.postMessage({ id: ++id } satisfies ToCodeWorker);
      };
    },
  };
}

function runHere(wish: CodeRequest, onNews: Hearer): () => void {
  let isGone = false;
  const run = async () => {
    const [{ handleCodeRequest }, { fetchEngine }] = await Promise.all([
      import('../../grader/codeRunner.ts'),
      import('../../grader/engine.ts'),
    ]);
    for await (const news of handleCodeRequest(wish, await fetchEngine())) {
      if (isGone) return;
      onNews(news);
    }
  };
  run();
  return () => {
    isGone = true;
  };
}
