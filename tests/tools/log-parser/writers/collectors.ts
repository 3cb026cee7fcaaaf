import { toIso, type WrittenLine } from './types.ts';

/** What stands between a worker and the file. */
export type Collector = {
  readonly name: string;
  readonly hasTime: boolean;
  /** Prints one worker's lines after another's. */
  readonly isGrouped?: boolean;
  readonly header?: string;
  wrap(line: WrittenLine, worker: number): string;
};

const toNanos = (ms: number) => toIso(ms).replace('Z', '000000Z');
const toSyslog = (ms: number) => new Date(ms).toUTCString().replace(/^\w+, (\d+) (\w+) \d+ (\S+) GMT$/, '$2 $1 $3');

export const COLLECTORS: readonly Collector[] = [
  { name: 'nothing', hasTime: false, wrap: ({ text }) => text },
  { name: 'compose 1', hasTime: false, wrap: ({ text }, worker) => `worker_${worker}    | ${text}` },
  { name: 'compose 2', hasTime: false, isGrouped: true, wrap: ({ text }, worker) => `worker-${worker}  | ${text}` },
  {
    name: 'compose -t',
    hasTime: true,
    isGrouped: true,
    wrap: ({ atMs, text }, worker) => `worker-${worker}  | ${toNanos(atMs)} ${text}`,
  },
  {
    name: 'kubectl',
    hasTime: true,
    isGrouped: true,
    wrap: ({ atMs, text }, worker) => `[pod/jobs-7d9f-x${worker}/app] ${toNanos(atMs)} ${text}`,
  },
  { name: 'stern', hasTime: false, wrap: ({ text }, worker) => `jobs-7d9f8b6c5-x2k4${worker} app ${text}` },
  { name: 'CRI', hasTime: true, wrap: ({ atMs, text }) => `${toNanos(atMs)} stderr F ${text}` },
  {
    name: 'json-file',
    hasTime: true,
    wrap: ({ atMs, text }) => JSON.stringify({ log: `${text}\n`, stream: 'stderr', time: toNanos(atMs) }),
  },
  {
    name: 'journalctl',
    hasTime: true,
    wrap: ({ atMs, text }, worker) => `${toSyslog(atMs)}.${toIso(atMs).slice(20, 23)}000 vm jobs[40${worker}]: ${text}`,
  },
  {
    name: 'Heroku',
    hasTime: true,
    wrap: ({ atMs, text }, worker) => `${toIso(atMs).replace('Z', '000+00:00')} app[worker.${worker}]: ${text}`,
  },
  {
    name: 'CloudWatch CSV',
    hasTime: true,
    header: 'timestamp,message,logStreamName',
    wrap: ({ atMs, text }, worker) => `${atMs},"${text.replaceAll('"', '""')}",stream-${worker}`,
  },
];
