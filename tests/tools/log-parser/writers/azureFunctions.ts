import { type LogWriter, toIso, type WrittenAttempt } from './types.ts';

const createWriter = (
  name: string,
  writeTrigger: (attempt: WrittenAttempt) => string,
  writeError: (error: string) => readonly string[],
): LogWriter => ({
  name,
  system: 'Azure Functions',
  write(attempt) {
    const { attemptId, jobId, startMs, endMs, error } = attempt;
    const line = (atMs: number, text: string) => ({ atMs, text: `[${toIso(atMs)}] ${text}` });
    const [first, ...others] = error ? writeError(error) : [];
    const status = error ? 'Failed' : 'Succeeded';
    return [
      line(startMs, `Executing 'Functions.Crop' (Reason='New message detected on 'photos'.', Id=${attemptId})`),
      line(startMs, `Trigger Details: MessageId: ${jobId}, ${writeTrigger(attempt)}`),
      line(endMs, `Executed 'Functions.Crop' (${status}, Id=${attemptId}, Duration=${endMs - startMs}ms)`),
      ...(first
        ? [line(endMs, `System.Private.CoreLib: Exception while executing function: Functions.Crop. ${first}`)]
        : []),
      ...others.map((text) => ({ atMs: endMs, text })),
    ];
  },
});

export const azureFunctionsWriters = [
  createWriter(
    'Azure Functions with Service Bus and C#',
    ({ attemptNumber, arrivedMs }) =>
      `DeliveryCount: ${attemptNumber}, EnqueuedTimeUtc: ${toIso(arrivedMs)}, SessionId: (null)`,
    (error) => [`Shop: ${error}.`],
  ),
  createWriter(
    'Azure Functions with a storage queue and Python',
    ({ attemptNumber, arrivedMs }) =>
      `DequeueCount: ${attemptNumber}, InsertedOn: ${toIso(arrivedMs).replace('Z', '+00:00')}`,
    (error) => ['System.Private.CoreLib: Result: Failure', `Exception: ValueError: ${error}`, 'Stack:   File "app.py"'],
  ),
];
