import type { AnalysisWorker } from '../../analysis/pool.ts';
import { wrapWebWorker } from '../../analysis/webWorker.ts';
import type { AnalysisRequest, AnalysisResponse } from '../../analysis/worker.ts';

type Wish = AnalysisRequest extends infer Message
  ? Message extends { readonly id: number }
    ? Omit<Message, 'id'>
    : never
  : never;
type Hear = (message: AnalysisResponse) => void;

/** What tells and explains runs beside the page: one worker for all. */
let worker: AnalysisWorker | undefined;
let count = 0;
const hearers = new Map<number, Hear>();

function hear(message: AnalysisResponse): void {
  if ('id' in message) hearers.get(message.id)?.(message);
  else if (message.kind === 'failed') fail(message.because);
}

/** Whoever still waits is told; the next wish starts a new worker. */
function fail(because: string): void {
  worker?.stop();
  worker = undefined;
  const waiting = [...hearers.values()];
  hearers.clear();
  for (const one of waiting) one({ kind: 'failed', because });
}

let make = (): AnalysisWorker =>
  wrapWebWorker(new Worker(new URL('../../analysis/browserWorker.ts', import.meta.url), { type: 'module' }));

/** Only tests bring their own, which work in this thread. */
export function workWith(other: () => AnalysisWorker): void {
  make = other;
  worker = undefined;
}

export const newLabWorker = (): AnalysisWorker => make();

/** Half the machine: the other half draws the page. */
export const workerCount = (): number => Math.max(1, Math.min(4, Math.floor((navigator.hardwareConcurrency ?? 2) / 2)));

/** Asks the worker for something, and hears its answers until one stops listening. */
export function askLab(wish: Wish, onAnswer: Hear): () => void {
  if (worker === undefined) {
    worker = make();
    worker.listen(hear, fail);
  }
  const id = ++count;
  hearers.set(id, onAnswer);
  worker.post({ ...wish, id } as AnalysisRequest);
  return () => hearers.delete(id);
}

/** The same with a worker of its own, which ends as soon as nobody listens: for what may take long. */
export function askOwnLab(wish: Wish, onAnswer: Hear): () => void {
  const own = make();
  own.listen(onAnswer, (because) => onAnswer({ kind: 'failed', because }));
  own.post({ ...wish, id: ++count } as AnalysisRequest);
  return own.stop;
}
