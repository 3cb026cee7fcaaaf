import { expect, test } from 'vitest';
import { at, listJobs, parse, toJsonLines } from './parsedLog.ts';
import { WRITERS } from './writers/index.ts';

const UUID = '0ac91000-1111-4222-8333-444455556666';
const HOURS_6 = 21_600;

const atSecond = (second: number | undefined) => (second === undefined ? '' : at(second * 1_000 + 1));

/** An attempt of one second. */
type Row = readonly [status: string, started: number, more?: { arrived?: number; attempt?: number }];

const readOutcomes = (text: string) => listJobs(parse(text)).map((job) => job.replace(/^.*?: | \(.*?\)+/g, ''));

// biome-ignore format: a table
test.each<[string, string, Row, Row, string[]]>([
  ['a counter after a success', '7', ['done', 0], ['done', 30], ['done', 'done']],
  ['a random id soon after a success', UUID, ['done', 0], ['done', 30], ['repeated, done']],
  ['a random id long after a success', UUID, ['done', 0], ['done', HOURS_6], ['done', 'done']],
  ['an overlap', '7', ['done', 0], ['done', 0.5], ['repeated, done']],
  ['the same arrival', '7', ['done', 1, { arrived: 0 }], ['done', HOURS_6, { arrived: 0 }], ['repeated, done']],
  ['a higher attempt number', '7', ['done', 0, { attempt: 1 }], ['done', HOURS_6, { attempt: 2 }], ['repeated, done']],
  ['a late retry', '7', ['failed', 0], ['done', HOURS_6], ['failed, done']],
  ['a retry that is enqueued again', '7', ['failed', 1, { arrived: 0 }], ['done', 31, { arrived: 30 }], ['failed, done']],
  ['a count that restarts after a failure', '7', ['failed', 0, { attempt: 3 }], ['done', 30, { attempt: 1 }], ['failed', 'done']],
])('tells a reused id from a repeat: %s', (_, id, first, second, expected) => {
  const rows = [first, second].map(([status, started, { arrived, attempt } = {}]) =>
    [id, atSecond(arrived), atSecond(started), atSecond(started + 1), attempt, status].join(),
  );
  expect(readOutcomes(['job,enqueued_at,started,ended,attempt,status', ...rows].join('\n'))).toEqual(expected);
});

/** Laravel's text says “DONE” for a job that releases itself, so the same id after it is the same job. */
const REUSING_WRITERS = WRITERS.filter(({ name, lacksTimes }) => !lacksTimes && name !== 'Laravel 12 with -v');

test.each(REUSING_WRITERS)('$name: an id that is reused hours later', (writer) => {
  const lines = [0, HOURS_6 * 1_000].flatMap((offsetMs, index) => {
    const arrivedMs = Date.UTC(2026, 2, 9, 10) + offsetMs;
    return writer.write({
      job: 1,
      jobId: UUID,
      attemptId: UUID.replace('0ac9', `bbb${index}`),
      attemptNumber: 1,
      worker: 1,
      arrivedMs,
      startMs: arrivedMs + 1_000,
      endMs: arrivedMs + 4_000,
      error: undefined,
    });
  });
  const { log } = parse(lines.map(({ text }) => text).join('\n'));
  expect(log.jobs.map(({ attempts }) => attempts.map(({ end }) => end))).toEqual([['done'], ['done']]);
  expect(log.jobs[1]!.arrivedMs).toBe(HOURS_6 * 1_000);
});

test.each([true, false])(
  'a reset counter reuses a failed job’s id, and keeps retries (arrivals: %s)',
  (hasArrivals) => {
    const attempts = [
      [0, 1, 'failed'],
      [5, 2, 'done'],
      [HOURS_6, 1, 'failed'],
      [HOURS_6 + 5, 2, 'done'],
      [HOURS_6 + 20, 1, 'done'],
    ] as const;
    const events = attempts.flatMap(([second, job, outcome]) =>
      ['queued', 'started', outcome].map((event, step) => ({ time: atSecond(second + step), event, job })),
    );
    const text = toJsonLines(events.filter(({ event }) => hasArrivals || event !== 'queued'));
    expect(readOutcomes(text)).toEqual(['failed', 'done', 'failed, done', 'done']);
    expect(parse(text).log.jobs.map(({ arrivedMs }) => arrivedMs / 1_000)).toEqual([0, 5, HOURS_6, HOURS_6 + 5]);
  },
);

test('event rows with a new arrival time are a new job', () => {
  const rows = [0, 30].flatMap((second) =>
    ['start', 'done'].map((event, step) => [atSecond(second + step + 1), event, UUID, atSecond(second)].join()),
  );
  expect(readOutcomes(['time,msg,jid,enqueued_at', ...rows].join('\n'))).toEqual(['done', 'done']);
});

test.each([
  [
    'Laravel',
    ['[7] Processing: App\\Crop', '[7] Failed: App\\Crop', '[7] Processing: App\\Crop', '[7] Processed: App\\Crop'],
  ],
  [
    'Celery',
    ['received', 'raised unexpected: OSError()', 'received', 'succeeded in 1.0s: None'].map(
      (text) => ` Task crop[7] ${text}`,
    ),
  ],
])('%s: the id of a job that has failed for good is reused', (_, lines) => {
  const text = lines.map((line, index) => `[2026-03-09 1${index >> 1}:00:${index}0]${line}`).join('\n');
  expect(readOutcomes(text)).toEqual(['failed', 'done']);
});

test('a traced message that is sent again after its success is a new job', () => {
  const spans = ['PRODUCER', 'CONSUMER', 'PRODUCER', 'CONSUMER'].map((kind, index) => ({
    traceId: `${index >> 1}`.repeat(32),
    id: `${index + 1}`.repeat(16),
    kind,
    name: kind === 'PRODUCER' ? 'crop send' : 'crop process',
    timestamp: Date.parse(at(index * 10_000)) * 1_000,
    duration: 500_000,
    tags: { 'messaging.message.id': '7', 'messaging.destination.name': 'crop' },
  }));
  expect(readOutcomes(JSON.stringify(spans))).toEqual(['done', 'done']);
});
