import { expect, test } from 'vitest';
import { inferQueue } from '#tools/log-parser/replay/settings/settings.ts';
import { createLogFromRun } from '../../support/recordedRun.ts';
import { at, parse, toJsonLines } from './parsedLog.ts';

type Batch = {
  readonly jobs: number;
  readonly maxAttempts: number;
  readonly firstMs: number;
  readonly factor: number;
  /** The share of each wait that is random. */
  readonly randomShare?: number;
  readonly gapMs?: number;
  readonly cutAtMs?: number;
};

/** Infers the policy of three workers whose jobs take 400 ms. The last third of the jobs always fails. */
function inferFromBatch({
  jobs,
  maxAttempts,
  firstMs,
  factor,
  randomShare = 0,
  gapMs = 50,
  cutAtMs = Infinity,
}: Batch) {
  const queue = Array.from({ length: jobs }, (_, job) => ({ job, readyMs: job * gapMs, attempt: 1 }));
  const events: { ms: number; jobId: number; event: string; worker?: string }[] = queue.map(({ job, readyMs }) => ({
    ms: readyMs,
    jobId: job,
    event: 'queued',
  }));
  const freeMs = [0, 0, 0];
  while (queue.length > 0) {
    const { job, readyMs, attempt } = queue.sort((a, b) => a.readyMs - b.readyMs).shift()!;
    const index = freeMs.indexOf(Math.min(...freeMs));
    const startMs = Math.max(readyMs, freeMs[index]!) + 2;
    const [endMs, worker, fails] = [startMs + 400, `w${index}`, job >= (jobs * 2) / 3];
    freeMs[index] = endMs;
    events.push({ ms: startMs, jobId: job, event: 'started', worker });
    events.push({ ms: endMs, jobId: job, event: fails ? 'failed' : 'done', worker });
    // Multiples of the golden ratio spread evenly.
    const random = (job * 0.618 + attempt * 0.37) % 1;
    const delayMs = Math.round(firstMs * factor ** (attempt - 1) * (1 - randomShare * random));
    if (fails && attempt < maxAttempts) queue.push({ job, readyMs: endMs + delayMs, attempt: attempt + 1 });
  }
  const lines = events.filter(({ ms }) => ms <= cutAtMs).sort((a, b) => a.ms - b.ms);
  const { settings, assumed } = inferQueue(
    parse(toJsonLines(lines.map(({ ms, ...rest }) => ({ time: at(ms), ...rest })))).log,
  );
  return { settings, assumed, firstMs: Number(settings.backoffBaseMs) * Number(settings.backoffFactor) };
}

test.each([
  { jobs: 3, maxAttempts: 3, firstMs: 2_000, factor: 1 },
  { jobs: 9, maxAttempts: 3, firstMs: 2_000, factor: 1 },
  { jobs: 9, maxAttempts: 5, firstMs: 1_000, factor: 2 },
  { jobs: 30, maxAttempts: 4, firstMs: 5_000, factor: 3 },
  { jobs: 9, maxAttempts: 3, firstMs: 300_000, factor: 1 },
  { jobs: 90, maxAttempts: 4, firstMs: 60_000, factor: 1, randomShare: 0.5, jitter: 'equal' },
  { jobs: 90, maxAttempts: 4, firstMs: 60_000, factor: 2, randomShare: 1, jitter: 'full' },
])('recovers the policy of a batch that drains: %j', ({ jitter, ...batch }) => {
  const { settings, firstMs } = inferFromBatch(batch);
  expect(settings).toMatchObject({ maxAttempts: batch.maxAttempts, backoffFactor: batch.factor });
  expect(settings.jitter).toBe(jitter);
  expect(Math.abs(firstMs / batch.firstMs - 1)).toBeLessThan(jitter ? 0.15 : 0.02);
});

test('a limit is only assumed if the log ends before the next retry would be overdue', () => {
  const batch = { jobs: 9, maxAttempts: 3, firstMs: 2_000, factor: 1 };
  expect(inferFromBatch(batch).assumed).toEqual({ workers: false, maxAttempts: true, delayMs: false, factor: false });
  expect(inferFromBatch({ ...batch, gapMs: 20_000 }).assumed.maxAttempts).toBe(false);
});

test.each([
  { when: 'the jobs have had different numbers of attempts', jobs: 30, firstMs: 5_000, factor: 1, cutAtMs: 14_500 },
  { when: 'new jobs are still coming', jobs: 30, firstMs: 1_000, factor: 2, gapMs: 1_000, cutAtMs: 26_900 },
  { when: 'the next wait is four times the last', jobs: 30, firstMs: 1_000, factor: 4, gapMs: 2_000, cutAtMs: 57_000 },
])('a log that is cut off in mid-retry shows no limit: $when', ({ when: _, ...batch }) => {
  expect(inferFromBatch({ ...batch, maxAttempts: 9 }).settings).toMatchObject({
    maxAttempts: 0,
    backoffFactor: batch.factor,
  });
});

test('waiting behind a batch is not mistaken for a delay', () => {
  const parameters = { itemCount: 60, arrivalRatePerSecond: 50, processingMs: 400, failureProbability: 0.5 };
  const log = createLogFromRun({ ...parameters, retryStrategy: 'requeue', maxAttempts: 3, linkMs: 5, storeLinkMs: 0 });
  expect(inferQueue(log).settings).toMatchObject({ retryStrategy: 'requeue', maxAttempts: 3 });
});
