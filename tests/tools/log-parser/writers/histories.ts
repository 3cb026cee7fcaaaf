import * as fc from 'fast-check';
import type { Collector } from './collectors.ts';
import type { LogWriter, WrittenAttempt } from './types.ts';

/** Longer histories cross midnight and New Year. */
const FIRST_MS = Date.UTC(2025, 11, 31, 23, 59, 20);
const ERRORS = ['bad page size', 'unsupported image format', 'no such user'];
export const NOISE = [
  'Connected to redis://cache:6379/0',
  '{"method":"GET","path":"/up","status":200}',
  'cache: warm (yes)',
];

const toUuid = (number: number) => `${number.toString(16).padStart(8, 'a')}-1111-4222-8333-444455556666`;

const jobPlans = fc.array(
  fc.record({
    gapMs: fc.integer({ min: 1_100, max: 9_000 }),
    attempts: fc.array(
      fc.record({ workMs: fc.integer({ min: 2_000, max: 9_000 }), error: fc.constantFrom(...ERRORS) }),
      {
        minLength: 1,
        maxLength: 3,
      },
    ),
    isDone: fc.boolean(),
  }),
  { minLength: 2, maxLength: 10 },
);

/** Gives each attempt to the worker that is free first. Starts are over a second apart, so their order is clear. */
export const histories = fc.tuple(jobPlans, fc.integer({ min: 1, max: 3 })).map(([plans, workerCount]) => {
  const freeMs = Array.from({ length: workerCount }, () => FIRST_MS);
  const history: WrittenAttempt[] = [];
  let arrivedMs = FIRST_MS;
  for (const [index, { gapMs, attempts, isDone }] of plans.entries()) {
    arrivedMs += gapMs;
    let readyMs = arrivedMs;
    for (const [number, { workMs, error }] of attempts.entries()) {
      const worker = freeMs.indexOf(Math.min(...freeMs));
      const startMs = Math.max(readyMs, freeMs[worker]!, history.at(-1)?.startMs ?? 0) + 1_100;
      readyMs = startMs + workMs;
      freeMs[worker] = readyMs;
      history.push({
        job: index + 1,
        jobId: toUuid(index + 1),
        attemptId: toUuid(history.length + 1_000),
        attemptNumber: number + 1,
        worker: worker + 1,
        arrivedMs,
        startMs,
        endMs: readyMs,
        error: isDone && number === attempts.length - 1 ? undefined : error,
      });
    }
  }
  return history;
});

type Options = { readonly collector: Collector; readonly noise: readonly string[]; readonly cutMs: number };

export function writeLog(
  history: readonly WrittenAttempt[],
  writer: LogWriter,
  { collector, noise, cutMs }: Options,
): string {
  const lines = history
    .flatMap((attempt, index) =>
      [...(noise[index] ? [{ atMs: attempt.startMs - 1, text: noise[index] }] : []), ...writer.write(attempt)].map(
        (line) => ({ ...line, worker: attempt.worker }),
      ),
    )
    .filter(({ atMs }) => atMs <= cutMs)
    .sort((a, b) => (collector.isGrouped ? a.worker - b.worker : 0) || a.atMs - b.atMs);
  return [collector.header ?? '', ...lines.map((line) => collector.wrap(line, line.worker))].join('\n');
}

const namesWorkers = ({ wrap }: Collector) => wrap({ atMs: 0, text: '' }, 1) !== wrap({ atMs: 0, text: '' }, 2);

/** Without ids, only a prefix tells one worker's lines from another's. */
export const canTellWorkers = (writer: LogWriter, collector: Collector) =>
  !writer.lacksJobIds || namesWorkers(collector);

/** Without a prefix, a running attempt beside another worker's start looks exactly like a silent failure. */
export const canTellRunning = (writer: LogWriter, collector: Collector) =>
  !writer.mayFailSilently || namesWorkers(collector);
