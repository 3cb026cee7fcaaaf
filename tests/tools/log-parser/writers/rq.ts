import { type LogWriter, toIso } from './types.ts';

const createWriter = (
  name: string,
  describeFailure: (jobId: string, error: string) => readonly string[],
): LogWriter => ({
  name,
  system: 'RQ',
  precisionMs: 1_000,
  write({ job, jobId, startMs, endMs, error }) {
    const line = (atMs: number, text: string) => ({ atMs, text: `${toIso(atMs).slice(11, 19)} ${text}` });
    const [end = '', ...traceback] = error ? describeFailure(jobId, error) : [`mail: Job OK (${jobId})`];
    return [
      line(startMs, `mail: letters.send(${job}, to='a: b (c)') (${jobId})`),
      line(startMs, 'letters: template loaded (cached)'),
      line(startMs, `letters: sending (${jobId})`),
      line(endMs, end),
      ...traceback.map((text) => ({ atMs: endMs, text })),
    ];
  },
});

const toTraceback = (error: string) => [
  'Traceback (most recent call last):',
  '  File "letters.py", line 3, in send',
  `letters.SendError: ${error}`,
];

export const rqWriters = [
  createWriter('RQ 1', (id, error) => [
    `[Job ${id}]: exception raised while executing (letters.send)`,
    ...toTraceback(error),
  ]),
  createWriter('RQ 2', (id, error) => [
    `Worker 21de49f1: job ${id}: exception raised while executing (letters.send)`,
    ...toTraceback(error),
  ]),
];
