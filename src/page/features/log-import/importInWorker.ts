import { type ImportResult, importLog } from '#tools/log-parser/index.ts';
import { WORKER_LOAD_FAILURE, wrapWebWorker } from '../../ui/workerClient.ts';
import type { ImportRequest, ImportResponse } from './workerMessages.ts';

type ImportOptions = { readonly signal: AbortSignal; readonly onProgress?: (share: number) => void };

const createFailure = (reason: string): ImportResult => ({
  ok: false,
  problem: { where: 'file', sentence: `The log could not be read (${reason}). Try a shorter part of it.` },
  columns: [],
  question: undefined,
});

/** Imports a log off the main thread. Aborting ends the worker, and rejects with the signal's reason. */
export function importInWorker(request: ImportRequest, { signal, onProgress }: ImportOptions): Promise<ImportResult> {
  const importHere = async () => importLog(request.bytes, request.choices);
  if (signal.aborted) return Promise.reject(signal.reason);
  if (typeof Worker === 'undefined') return importHere();
  const worker = wrapWebWorker<ImportRequest, ImportResponse>(
    new Worker(new URL('./logWorker.ts', import.meta.url), { type: 'module' }),
  );
  const finished = new AbortController();
  return new Promise<ImportResult>((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { signal: finished.signal });
    worker.listen(
      (response) => ('result' in response ? resolve(response.result) : onProgress?.(response.progress)),
      (because) => resolve(because === WORKER_LOAD_FAILURE ? importHere() : createFailure(because)),
    );
    worker.post(request);
  }).finally(() => {
    finished.abort();
    worker.stop();
  });
}
