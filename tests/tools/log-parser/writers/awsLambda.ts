import { type LogWriter, toIso, type WrittenAttempt } from './types.ts';

const createWriter = (name: string, writeError: (attempt: WrittenAttempt) => readonly string[]): LogWriter => ({
  name,
  system: 'AWS Lambda',
  lacksTimes: true,
  write(attempt) {
    const { jobId, startMs, endMs, error } = attempt;
    const ends = [
      ...(error ? writeError(attempt) : []),
      `END RequestId: ${jobId}`,
      `REPORT RequestId: ${jobId}\tDuration: ${endMs - startMs}.00 ms\tBilled Duration: 9100 ms\tInit Duration: 80.00 ms`,
    ];
    return [
      { atMs: startMs, text: `START RequestId: ${jobId} Version: $LATEST` },
      ...ends.map((text) => ({ atMs: endMs, text })),
    ];
  },
});

export const awsLambdaWriters: readonly LogWriter[] = [
  createWriter('Lambda with Node.js', ({ jobId, endMs, error }) => [
    `${toIso(endMs)}\t${jobId}\tERROR\tInvoke Error \t${JSON.stringify({ errorType: 'Error', errorMessage: error })}`,
  ]),
  createWriter('Lambda with Python', ({ error }) => [
    `[ERROR] ValueError: ${error}`,
    'Traceback (most recent call last):',
  ]),
  createWriter('Lambda with Go', ({ error }) => [JSON.stringify({ errorMessage: error, errorType: 'errorString' })]),
  {
    name: 'Lambda in JSON',
    system: 'AWS Lambda',
    write({ jobId: requestId, startMs, endMs, error }) {
      const line = (atMs: number, fields: object) => ({ atMs, text: JSON.stringify({ time: toIso(atMs), ...fields }) });
      const message = { errorType: 'Error', errorMessage: error };
      const record = { requestId, metrics: { durationMs: endMs - startMs }, status: 'success' };
      return [
        line(startMs, { type: 'platform.start', record: { requestId } }),
        ...(error ? [line(endMs, { level: 'ERROR', requestId, message })] : []),
        line(endMs, { type: 'platform.report', record }),
      ];
    },
  },
];
