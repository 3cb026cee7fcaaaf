import { expect, it } from 'vitest';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import {
  firstRetryWithin,
  goodJobsSaved,
  noDuplicates,
  poisonSetAside,
  queueEmptyWithin,
  refusedAtMost,
  workersResumeWithin,
  workersSurvive,
} from '#worlds/work-queue/teaching/program/checks.ts';
import { getRetryPattern } from '#worlds/work-queue/teaching/program/patterns.ts';
import { entry, formatHarm, type Trace, toRun } from './trace.ts';

const run = (trace: Trace) => toRun<WorkQueue>(trace, { 'worker-1': {}, 'worker-2': {} });
const job = (kind: string, second: number, data = {}) => entry(kind, second, { itemId: 1, ...data }, 'worker-1');
const poll = (worker: number, second: number, kind = 'receive') =>
  entry('messageSent', second, { message: { kind } }, `worker-${worker}`);

const JOB_2 = { itemId: 2 };
const GOOD = [job('itemCreated', 0), job('itemEnqueued', 0)];
const POISON = [job('itemCreated', 0, { poison: true }), job('itemEnqueued', 0)];
const DELIVERED = job('itemDelivered', 1);
const SAVED = job('effectApplied', 2);
const DELETED = job('itemDeleted', 3);
const LOST = [DELETED, job('jobLost', 4)];
const DEAD_LETTER = [job('itemDeadLettered', 5), job('letterArrived', 6)];
const queued = (deliveries: string) => new RegExp(`^100: Job 1 .*in the queue.* 1 min 40 s.* ${deliveries}\\b`);

it.each<[string | RegExp, Trace]>([
  ['passes', [GOOD, SAVED]],
  ['passes', [POISON, DEAD_LETTER]],
  [queued('never'), [GOOD, job('effectApplied', 2, JOB_2)]],
  [queued('2'), [GOOD, DELIVERED, DELIVERED]],
  [/^100: Job 1 .*left the queue.* album/, [GOOD, DELETED]],
  [/^4: Job 1 is lost.* deleted.* album/, [job('itemEnqueued', 0, JOB_2), GOOD, LOST]],
  [/^4: Job 1 is lost.* key/, [GOOD, job('resultIgnored', 2), LOST]],
  [/^6: Job 1 .*dead.letter/, [GOOD, SAVED, DEAD_LETTER]],
])('valid jobs are saved %#: %s', (expected, trace) => {
  expect(formatHarm(goodJobsSaved.findHarm(run(trace)))).toMatch(expected);
});

it.each<[string | RegExp, Trace]>([
  ['passes', [GOOD]],
  ['passes', [POISON, DEAD_LETTER]],
  [queued('once'), [POISON, DELIVERED]],
  [/^4: Job 1 is lost.* deleted.* dead.letter/, [POISON, LOST]],
])('poison is set aside %#: %s', (expected, trace) => {
  expect(formatHarm(poisonSetAside.findHarm(run(trace)))).toMatch(expected);
});

it.each([
  ['passes', job('effectApplied', 7, JOB_2)],
  [/^7: Job 1 .*duplicate/, job('effectApplied', 7)],
])('no duplicates: %s', (expected, second) => {
  expect(formatHarm(noDuplicates.findHarm(run([GOOD, SAVED, second])))).toMatch(expected);
});

it.each([
  ['passes', DELETED],
  ['passes', DEAD_LETTER],
  [queued('once'), SAVED],
])('the queue ends empty %#: %s', (expected, ending) => {
  expect(formatHarm(queueEmptyWithin(100_000).findHarm(run([GOOD, DELIVERED, ending])))).toMatch(expected);
});

const FAILED = job('workFailed', 2);
const OVERDUE = /^8: Job 1 .* 6 s/;

it.each<[string, Trace, string | RegExp]>([
  ['no failure', [], 'passes'],
  ['no retry', [job('workStarted', 1), FAILED, DELETED], OVERDUE],
  ['a retry at the limit', [FAILED, job('workStarted', 8), job('workFailed', 9)], 'passes'],
  ['a later retry', [FAILED, job('workStarted', 8.001)], OVERDUE],
  ['another job’s', [FAILED, job('workStarted', 3, JOB_2), job('itemReleased', 3, { ...JOB_2, delayMs: 0 })], OVERDUE],
  ['a visible job', [FAILED, job('itemVisible', 3)], 'passes'],
  ['a visibility timeout', [FAILED, job('visibilityExpired', 3)], 'passes'],
  ['a release', [FAILED, job('itemReleased', 3, { delayMs: 0 })], 'passes'],
  ['a delayed release', [FAILED, job('itemReleased', 3, { delayMs: 9_000 })], OVERDUE],
  ['a dead letter', [FAILED, DEAD_LETTER], 'passes'],
  ['a lost job', [FAILED, LOST], 'passes'],
  ['a failure near the end', [job('workFailed', 94)], 'passes'],
])('the first retry, with %s', (_, trace, expected) => {
  expect(formatHarm(firstRetryWithin(6_000).findHarm(run([GOOD, ...trace])))).toMatch(expected);
});

it.each([
  [3, undefined],
  [1, { atMicros: 2_000_000, subject: 'job 1', sentence: expect.stringContaining('3 calls') }],
  [2, { atMicros: 3_000_000, subject: 'job 1', sentence: expect.stringContaining('3 calls') }],
])('three refused calls, with a limit of %i', (limit, expected) => {
  expect(refusedAtMost(limit).findHarm(run([1, 2, 3].map((second) => job('callRefused', second))))).toEqual(expected);
});

it.each<[string | RegExp, number[], Trace]>([
  ['passes', [], []],
  ['passes', [5, 20], [poll(1, 20), poll(2, 30)]],
  ['passes', [91], []],
  [/^30: Worker 2 .* 10 s/, [20], [poll(1, 25), poll(2, 19), poll(2, 31)]],
  [/^100: Worker 2 .* 10 s/, [90], [poll(1, 95), poll(2, 95, 'delete')]],
])('workers resume %#: %s', (expected, recoveries, polls) => {
  const trace = [recoveries.map((second) => entry('outageEnded', second)), ...polls];
  expect(formatHarm(workersResumeWithin(10_000).findHarm(run(trace)))).toMatch(expected);
});

it.each([
  [40, 'passes'],
  [39.999, /^100: Worker 2 .* minute/],
])('a worker’s last poll at %d s: %s', (second, expected) => {
  expect(formatHarm(workersSurvive.findHarm(run([poll(1, 99), poll(2, second)])))).toMatch(expected);
});

it('shows a delivered job’s calls, and its visibility timeouts up to the harm', () => {
  const expiries = [4, 5].map((second) => job('visibilityExpired', second, { holder: 'worker-2' }));
  expect(goodJobsSaved.findHarm(run([GOOD, DELIVERED, LOST, expiries]))).toMatchObject({
    subject: 'job 1',
    events: [{ atMicros: 4_000_000, process: 'worker-2', text: 'visibility timeout expired' }],
  });
  expect(goodJobsSaved.findHarm(run([GOOD]))!.subject).toBeUndefined();
});

it.each([
  [[], undefined],
  [[5, 5.7, 5], 'Retry with a constant delay'],
  [[5, 5.8, 5], 'Retry with a delay'],
  [[5, 5, 8.9], 'Retry with a delay'],
  [[5, 5, 9], 'Retry with backoff'],
  [[5, 9], 'Retry with backoff'],
])('waits of %j s are named “%s”, whether the job or the worker waits', (waits, name) => {
  const failures = waits.map((_, index) => job('workFailed', 20 * index));
  const retries = waits.map((wait, index) => job('itemVisible', 20 * index + wait));
  const polls = waits.flatMap((wait, index) => [job('itemVisible', 20 * index + 0.7), poll(1, 20 * index + wait)]);
  for (const ends of [retries, polls]) expect(getRetryPattern(run([failures, ends])).name).toBe(name);
});

it('doesn’t name a wait after an uncaught error as a retry pattern', () => {
  const crash = [
    entry('programResumed', 1, { error: { name: 'Unavailable' } }),
    entry('programExited', 1, { error: 'Unavailable' }),
  ];
  expect(getRetryPattern(run([job('workFailed', 1), crash, job('visibilityExpired', 30)])).name).toBeUndefined();
});

it('counts all the jobs that fail a check', () => {
  const jobs = [2, 3].map((itemId) => entry('itemEnqueued', 0, { itemId }));
  expect(goodJobsSaved.findHarm(run([GOOD, SAVED, jobs]))?.extent).toMatch(/2 of the 3/);
});
