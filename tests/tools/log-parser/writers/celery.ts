import { type LogWriter, toIso, type WrittenAttempt } from './types.ts';

type Format = (atMs: number, level: string, process: string, message: string) => string;

const toAsctime = (ms: number) => toIso(ms).slice(0, -1).replace('T', ' ').replace('.', ',');

const DEFAULT: Format = (atMs, level, process, message) => `[${toAsctime(atMs)}: ${level}/${process}] ${message}`;
const DJANGO: Format = (atMs, level, _, message) => `${level} ${toAsctime(atMs)} trace 12 140 ${message}`;
const PIPES: Format = (atMs, level, _, message) => `${toAsctime(atMs)} | ${level.padEnd(8)} | celery | ${message}`;
const JSON_LINES: Format = (atMs, levelname, processName, message) =>
  JSON.stringify({ asctime: toAsctime(atMs), levelname, processName, message });

function describeEnd({ job, startMs, endMs, error, attemptNumber }: WrittenAttempt): string {
  if (error === undefined) return `succeeded in ${(endMs - startMs) / 1_000}s: '${'x'.repeat(job % 3 ? 1 : 1_020)}'`;
  return `${attemptNumber === 1 ? 'retry: Retry in 2s' : 'raised unexpected'}: ValueError('${error}')`;
}

const createWriter = (name: string, format: Format, isOld = false): LogWriter => ({
  name,
  system: 'Celery',
  lacksStarts: true,
  write(attempt) {
    const { jobId, worker, startMs, endMs, error } = attempt;
    const task = `shop.crop[${jobId}]`;
    const received = isOld ? `Received task: ${task}  ` : `Task ${task} received`;
    const end = `Task ${task} ${describeEnd(attempt)}`;
    const traceback = ['Traceback (most recent call last):', '  File "shop.py", line 3', `ValueError: ${error}`];
    return [
      { atMs: startMs, text: format(startMs, 'INFO', 'MainProcess', received) },
      { atMs: endMs, text: format(endMs, error ? 'ERROR' : 'INFO', `ForkPoolWorker-${worker}`, end) },
      ...(error ? traceback : []).map((text) => ({ atMs: endMs, text })),
    ];
  },
});

export const celeryWriters = [
  createWriter('Celery 5', DEFAULT),
  createWriter('Celery 4', DEFAULT, true),
  createWriter('Celery with Django’s format', DJANGO),
  createWriter('Celery with columns', PIPES),
  createWriter('Celery with a JSON formatter', JSON_LINES),
];
