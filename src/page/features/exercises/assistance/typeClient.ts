import { createWorkerClient, wrapWebWorker } from '../../../ui/workerClient.ts';
import type { Answers, Question } from './protocol.ts';

type Response = { readonly id: number; readonly answer: unknown };

/* All editors share one worker, which stays once it has started, because TypeScript takes a second to load. */

const client = createWorkerClient<Question & { readonly kind: keyof Answers }, Response>(() =>
  wrapWebWorker(new Worker(new URL('./types/typeWorker.ts', import.meta.url), { type: 'module' })),
);

let status: 'off' | 'ready' | 'failed' = 'off';
let started: Promise<void> | undefined;

function send<Kind extends keyof Answers>(kind: Kind, question: Question): Promise<Answers[Kind] | undefined> {
  const request = new Promise<Answers[Kind]>((resolve, reject) => {
    function onResponse({ answer }: Response): void {
      unsubscribe();
      resolve(answer as Answers[Kind]);
    }
    // Creating the worker throws in the one-file build, which doesn't contain it.
    const unsubscribe = client.request({ ...question, kind }, onResponse, reject);
  });
  return request.catch(() => {
    status = 'failed';
    return undefined;
  });
}

export const hasTypes = (): boolean => status === 'ready';

/** Downloads TypeScript, once. Resolves when the service has answered its first question, or has failed. */
export function startTypeService(question: Question): Promise<void> {
  started ??= send('check', question).then(() => {
    if (status === 'off') status = 'ready';
  });
  return started;
}

/** Gives no answer until the service is ready, nor after it has failed. */
export const askTypeService = async <Kind extends keyof Answers>(kind: Kind, question: Question) =>
  hasTypes() ? send(kind, question) : undefined;
