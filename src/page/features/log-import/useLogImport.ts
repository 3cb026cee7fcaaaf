import { useEffect, useState } from 'react';
import type { ImportChoices, ImportResult } from '#tools/log-parser/index.ts';
import { importInWorker } from './importInWorker.ts';

type Reading = { readonly bytes: Uint8Array; readonly choices: ImportChoices; readonly result: ImportResult };

export type LogImport = {
  /** While the file is read again with other choices, this is still the previous result. */
  readonly result: ImportResult | undefined;
  readonly isReading: boolean;
  /** Between 0 and 1; undefined until the worker reports. */
  readonly progress: number | undefined;
};

/**
 * Reads a log in a worker, again whenever the choices change. Unmounting cancels it.
 * `known` is the result for these choices, if the caller has it.
 */
export function useLogImport(bytes: Uint8Array, choices: ImportChoices, known?: ImportResult): LogImport {
  const [reading, setReading] = useState<Reading | undefined>(known && { bytes, choices, result: known });
  const [progress, setProgress] = useState<number>();
  useEffect(() => {
    if (known) return setReading({ bytes, choices, result: known });
    const controller = new AbortController();
    const { signal } = controller;
    setProgress(undefined);
    importInWorker({ bytes, choices }, { signal, onProgress: setProgress }).then(
      (result) => signal.aborted || setReading({ bytes, choices, result }),
      (error) => signal.aborted || reportError(error),
    );
    return () => controller.abort();
  }, [bytes, choices, known]);
  const ofThisFile = reading?.bytes === bytes ? reading : undefined;
  return { result: ofThisFile?.result, isReading: ofThisFile?.choices !== choices, progress };
}
