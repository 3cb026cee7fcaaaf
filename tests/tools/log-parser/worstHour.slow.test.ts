import { describe, expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { createScenarioFromLog, inferSettings, type QueueLog } from '#tools/log-parser/index.ts';
import { countLoggedFailures, findExcerpt } from '#tools/log-parser/replay/worstHour.ts';
import { catalogue } from '#worlds/registry/library.ts';

const MINUTE = 60_000;

/** A 25-hour log of two first-come, first-served workers. A rush causes waits that outlast it. */
function createDayLog(rushMinutes: number) {
  const freeMs = [0, 0];
  const jobs = [];
  const isRush = (ms: number) => ms >= 200 * MINUTE && ms < (200 + rushMinutes) * MINUTE;
  for (let atMs = 0; atMs < 1_500 * MINUTE; atMs += isRush(atMs) ? 7_000 : 20_000) {
    const worker = freeMs[0]! <= freeMs[1]! ? 0 : 1;
    const startMs = Math.max(atMs, freeMs[worker]!);
    freeMs[worker] = startMs + 30_000;
    jobs.push({
      name: String(jobs.length),
      arrivedMs: atMs,
      fate: 'done' as const,
      attempts: [{ worker: worker + 1, startMs, workMs: 30_000, end: 'done' as const }],
    });
  }
  const outage = { fromMs: 205 * MINUTE, toMs: 206 * MINUTE, failureRate: 1, failAfterMs: 60 };
  const lost = { worker: 1, atMs: 10 * MINUTE, restartMs: 11 * MINUTE };
  return {
    jobs,
    workers: ['a', 'b'],
    outages: [outage],
    lostWorkers: [lost],
    lengthMs: 1_500 * MINUTE,
    precisionMs: 1,
  };
}

const getWaits = ({ jobs }: QueueLog) =>
  new Map(jobs.map((job) => [job.name, job.attempts[0]!.startMs - job.arrivedMs]));

/** The number of jobs that waited although a worker was free just before they started. */
const countUnexplainedWaits = ({ jobs, workers }: QueueLog) => {
  const attempts = jobs.map((job) => ({ ...job.attempts[0]!, arrivedMs: job.arrivedMs }));
  const busyAt = (ms: number) => attempts.filter((one) => one.startMs <= ms && one.startMs + one.workMs > ms).length;
  return attempts.filter((one) => one.arrivedMs < one.startMs && busyAt(one.startMs - 1) < workers.length).length;
};

test('the worst hour has the longest waits', () => {
  const log = createDayLog(10);
  const hour = findExcerpt(log)!.log;
  expect(findExcerpt(hour)).toBeUndefined();
  expect(Math.max(...getWaits(hour).values())).toBe(Math.max(...getWaits(log).values()));
});

test.each([10, 90])('includes every job that delayed another, after a rush of %d minutes', (minutes) => {
  const log = createDayLog(minutes);
  const hour = findExcerpt(log)!.log;
  expect([countUnexplainedWaits(log), countUnexplainedWaits(hour)]).toEqual([0, 0]);
  const all = getWaits(log);
  // Skip earlier jobs that are still running when the hour starts.
  const later = { ...hour, jobs: hour.jobs.filter(({ arrivedMs }) => arrivedMs > 0) };
  for (const [name, waitMs] of getWaits(later)) expect(waitMs, `job ${name}`).toBe(all.get(name));
});

test.each([
  ['in a calm hour', { rushMinutes: 10, minute: 900 }],
  ['hours after the queue was last empty', { rushMinutes: 400, minute: 550 }],
])('prefers failures %s to the longest waits', (_, { rushMinutes, minute }) => {
  const log = createDayLog(rushMinutes);
  const first = log.jobs.findIndex(({ arrivedMs }) => arrivedMs >= minute * MINUTE);
  const jobs = log.jobs.map((job, index) =>
    index === first || index === first + 5
      ? { ...job, attempts: [{ ...job.attempts[0]!, end: 'failed' as const }] }
      : job,
  );
  const hour = findExcerpt({ ...log, jobs })!.log;
  expect(countLoggedFailures(hour)).toBe(2);
  expect(checkScenario(createScenarioFromLog(hour, inferSettings(hour)) as never, catalogue)).toMatchObject({
    ok: true,
  });
});

test('plays a failure that is the last thing in the log', () => {
  const log = createDayLog(10);
  const attempts = [{ worker: 1, startMs: log.lengthMs, workMs: 0, end: 'failed' as const }];
  const hour = findExcerpt({
    ...log,
    jobs: [...log.jobs, { name: 'last', arrivedMs: log.lengthMs, fate: 'failed', attempts }],
  })!.log;
  expect(countLoggedFailures(hour)).toBe(1);
  expect(checkScenario(createScenarioFromLog(hour, inferSettings(hour)) as never, catalogue)).toMatchObject({
    ok: true,
  });
});

test('shifts outages to the new start, and drops earlier crashes', () => {
  const log = createDayLog(10);
  const hour = findExcerpt(log)!.log;
  const movedMs = log.jobs.find(({ name }) => name === hour.jobs.at(-1)!.name)!.arrivedMs - hour.jobs.at(-1)!.arrivedMs;
  expect(hour.outages).toMatchObject([{ fromMs: 205 * MINUTE - movedMs, toMs: 206 * MINUTE - movedMs }]);
  expect(hour.lostWorkers).toEqual([]);
  expect(checkScenario(createScenarioFromLog(hour, inferSettings(log)) as never, catalogue)).toMatchObject({
    ok: true,
  });
});

describe('an excerpt that begins at minute 600', () => {
  const ZERO = 600 * MINUTE;
  const createJob = (name: string, arrivedMs: number, waitMs: number, workMs: number) => ({
    name,
    arrivedMs,
    fate: 'done' as const,
    attempts: [{ worker: 1, startMs: arrivedMs + waitMs, workMs, end: 'done' as const }],
  });
  const jobs = [
    createJob('finished', 0, 0, MINUTE),
    createJob('running', ZERO - 90 * MINUTE, 0, 92 * MINUTE),
    createJob('waiting', ZERO, 2 * MINUTE, MINUTE),
  ];
  const cut = (fields: Partial<QueueLog> = {}) =>
    findExcerpt({ ...createDayLog(0), jobs, outages: [], lostWorkers: [], ...fields })!.log;

  test('shifts arrivals and attempts, and keeps the rest of an attempt that is running', () => {
    expect(cut().jobs).toEqual([createJob('running', 0, 0, 2 * MINUTE), createJob('waiting', 0, 2 * MINUTE, MINUTE)]);
  });

  test('shifts the clock, so that times of day stay the same', () => {
    expect(cut({ clock: { zeroMs: 5_000, hasDate: false } }).clock).toEqual({ zeroMs: ZERO + 5_000, hasDate: false });
  });

  test.each([
    { when: 'within it', logged: { crash: 610, restart: 615 }, shifted: { crash: 10, restart: 15 } },
    { when: 'at its start', logged: { crash: 590, restart: 605 }, shifted: { crash: 0, restart: 5 } },
    { when: 'at its end', logged: { crash: 650, restart: 670 }, shifted: { crash: 50, restart: undefined } },
  ])('shifts the crash and the restart of a worker that is down $when', ({ logged, shifted }) => {
    const toLostWorker = ({ crash, restart }: typeof shifted) => ({
      worker: 2,
      atMs: crash * MINUTE,
      restartMs: restart && restart * MINUTE,
    });
    expect(cut({ lostWorkers: [toLostWorker(logged)] }).lostWorkers).toEqual([toLostWorker(shifted)]);
  });

  test('clips the outages at its start and its end, and drops those outside it', () => {
    const outage = (from: number, to: number) => ({
      fromMs: from * MINUTE,
      toMs: to * MINUTE,
      failureRate: 1,
      failAfterMs: 60,
    });
    const outages = [outage(100, 110), outage(595, 605), outage(655, 665), outage(700, 710)];
    expect(cut({ outages }).outages).toEqual([outage(0, 5), outage(55, 60)]);
  });
});
