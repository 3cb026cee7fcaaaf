import { importLog } from '#tools/log-parser/importLog.ts';
import type { ImportRequest, ImportResponse } from './workerMessages.ts';

const respond = (response: ImportResponse) => self.postMessage(response);

self.addEventListener('message', ({ data: { bytes, choices } }: MessageEvent<ImportRequest>) => {
  respond({ result: importLog(bytes, choices, (progress) => respond({ progress })) });
});
