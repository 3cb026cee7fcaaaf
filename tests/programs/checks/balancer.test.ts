import { expect, it } from 'vitest';
import type { Distribution } from '#worlds/load-balancing/model/types.ts';
import {
  allWorkersShareRush,
  noClientTimesOut,
  succeedAtLeast,
} from '#worlds/load-balancing/teaching/program/checks.ts';
import {
  getRecoveryPattern,
  getRetryPattern,
  getRoutingPattern,
  getSpreadPattern,
} from '#worlds/load-balancing/teaching/program/patterns.ts';
import { entry, formatHarm, type Trace, toRun } from './trace.ts';

/** A harm is shown one link delay, 0.5 s, after it happens. */
const PARAMETERS = { workers: 2, submitLinkMs: 500, clientTimeoutMs: 10_000, processingMs: 1_000 };
const run = (trace: Trace) => toRun<Distribution>(trace, { 'worker-1': {}, 'worker-2': {} }, PARAMETERS);

const ENDINGS = { ok: 'clientAnswered', rejected: 'jobRefused', timeout: 'clientGaveUp' };

/** Reads "ok@1 rejected@2". All jobs arrive at the start. */
const jobs = (endings: string) =>
  endings.split(' ').flatMap((ending, index) => {
    const [name, second] = ending.split('@') as [keyof typeof ENDINGS, string];
    const data = { itemId: index + 1 };
    return [entry('itemCreated', 0, data), entry(ENDINGS[name], Number(second), data)];
  });
const call = (worker: number) => ({ name: 'http.send', args: [`worker-${worker}`] });
const send = (worker: number, second: number, itemId = second) => [
  entry('programCalled', second, call(worker)),
  entry('jobDispatched', second, { to: `worker-${worker}`, itemId }),
];
const end = (worker: number, second: number, name?: string) =>
  entry('programResumed', second, { ...call(worker), error: name && { name } });
const fail = (worker: number, second: number) => entry('workFailed', second, {}, `worker-${worker}`);
const store = (itemId: number) => entry('effectApplied', 1, { itemId, times: 1 });

it.each([
  ['ok@9 rejected@9', 'passes'],
  ['ok@9 timeout@10', /^10\.5: Job 2 .* 10 s/],
  ['timeout@100', /^100: Job 1 .* 10 s/],
])('no client times out: %s', (endings, expected) => {
  expect(formatHarm(noClientTimesOut.findHarm(run([jobs(endings)])))).toMatch(expected);
});

it.each<[string, Parameters<typeof succeedAtLeast>[1], string | RegExp]>([
  ['ok@9 ok@9 rejected@1 timeout@10', {}, 'passes'],
  ['ok@20 timeout@10 rejected@2', {}, /^10\.5: .* 2 of the 3 .*1 rejected and 1 timed out.* 1\.$/],
  ['rejected@1 rejected@2 rejected@2.5', {}, /^2\.5: .* 3 of the 3 .*3 rejected/],
  ['rejected@1 rejected@2 timeout@30', {}, /^2\.5: .* 3 of the 3 .*2 rejected and 1 timed out.* 1,.* 2\.$/],
  ['ok@5 ok@9', { isTimed: true }, 'passes'],
  ['ok@5.001 timeout@10', { isTimed: true }, /^5\.5: .* 2 of the 2 .* 5 s/],
  ['ok@9 timeout@5.5', { isTimed: true }, /^5\.5: .* 2 of the 2 .*1 late and 1 timed out/],
  ['ok@1 rejected@1 rejected@2', { firstJobs: 2 }, 'passes'],
  ['rejected@1 rejected@2 ok@3 ok@3', { firstJobs: 2 }, /^2\.5: .* 2 of the first 2 .*2 rejected/],
])('half of %s succeed, with %j', (endings, options, expected) => {
  expect(formatHarm(succeedAtLeast(50, options).findHarm(run([jobs(endings)])))).toMatch(expected);
});

it.each<[string[], Trace]>([
  [[], [send(1, 1), send(2, 1), end(1, 2, 'Timeout'), end(2, 9, 'Timeout')]],
  [['timed out'], [send(1, 1), end(1, 2, 'Timeout')]],
  [[], [store(1), store(2)]],
  [['too late'], [store(1), store(2), store(3)]],
])('a missed share is explained %#: %s', (expected, trace) => {
  const harm = succeedAtLeast(75).findHarm(run([jobs('ok@1 ok@1 rejected@3 rejected@3'), ...trace]));
  expect(harm!.sentence).toContain('2 rejected');
  expect(harm!.sentence.match(/timed out|too late/g) ?? []).toEqual(expected);
  if (expected.includes('too late')) expect(harm!.sentence).toMatch(/album\D* 1 /);
});

it.each([
  [[10, 20], 'passes'],
  [[9, 15], /^20: Worker 2 .* 1 job .* 10 s.* 2 calls/],
  [[9, 21], /^20: Worker 2 .* no job.* 10 s.* 1 call /],
])('a worker with jobs at %j s shares the traffic spike', (seconds, expected) => {
  const trace = [send(1, 11), send(1, 12), ...seconds.map((second) => send(2, second))];
  expect(formatHarm(allWorkersShareRush(2, 10_000, 20_000).findHarm(run(trace)))).toMatch(expected);
});

it.each<[string, Trace, number[]]>([
  ['a success', [end(1, 2)], [2, 1, 0, 0, 1]],
  ['a failure', [fail(1, 2), end(1, 2, 'ServerError')], [2, 0, 1, 0, 1]],
  ['a refused connection', [entry('connectionFailed', 2, { worker: 'worker-1' })], [2, 0, 1, 0, 2]],
  ['a timeout', [end(1, 2, 'Timeout')], [2, 0, 0, 1, 1]],
  ['the balancer’s crash', [entry('crashed', 2, {}, 'dispatcher')], [2, 0, 0, 0, 1]],
  ['a worker’s crash', [entry('crashed', 2, {}, 'worker-1')], [2, 0, 0, 0, 2]],
  ['other calls', [send(2, 2), entry('programCalled', 2, { ...call(1), name: 'log' })], [2, 0, 0, 0, 2]],
])('the table counts two calls with %s between them', (_, trace, counts) => {
  const { table } = noClientTimesOut.findHarm(
    run([jobs('timeout@10'), send(1, 1), ...trace, send(1, 3), send(1, 11)]),
  )!;
  expect(table!.columns).toEqual(['sent', 'succeeded', 'failed', 'timed out', expect.stringContaining('in flight')]);
  expect(table!.rows[0]).toEqual({ name: 'Worker 1', counts });
});

it('the totals are those of the harm’s moment, and leave lateness to the sentence', () => {
  const calls = [send(1, 1, 1), send(2, 2, 1), send(2, 2, 2), end(1, 3), end(2, 3, 'Timeout'), send(1, 4, 1)];
  const harm = noClientTimesOut.findHarm(
    run([jobs('timeout@10 rejected@2 rejected@11'), ...calls, store(1), store(2)]),
  );
  expect(harm).toMatchObject({
    subject: 'job 1',
    related: { names: [], fromMicros: -5_000_000 },
    table: {
      totals: [expect.stringContaining('3 in flight'), '1 rejected', '1 repeated'],
    },
  });
});

it.each<[string | undefined, typeof getSpreadPattern, Trace]>([
  ['Round robin', getSpreadPattern, [send(1, 1), send(2, 2), send(1, 3)]],
  ['Load balancing', getSpreadPattern, [send(1, 1), send(2, 2), send(2, 3)]],
  ['Load balancing', getSpreadPattern, [send(1, 1), send(1, 2)]],
  ['Least outstanding requests', getRoutingPattern, [send(1, 1), send(2, 2), send(2, 3)]],
  ['Routing around a slow worker', getRoutingPattern, [send(1, 1), send(1, 2), send(2, 3)]],
  ['Retry on another worker', getRetryPattern, [send(1, 1, 7), send(2, 2, 7)]],
  [undefined, getRetryPattern, [send(1, 1, 7), send(1, 2, 7)]],
  [undefined, getRetryPattern, [send(1, 1), send(2, 2)]],
  ['Passive health checks', getRecoveryPattern, [send(1, 0), fail(1, 1), send(2, 2), send(1, 4), fail(1, 5)]],
  [undefined, getRecoveryPattern, [fail(1, 1), send(1, 3.9), fail(1, 5)]],
])('pattern %# is named “%s”', (name, getPattern, trace) => {
  expect(getPattern(run(trace)).name).toBe(name);
});

it.each([
  { inFlight: 3, faults: [], cause: '3 × 1 s' },
  { inFlight: 2, faults: [], cause: undefined },
  { inFlight: 3, faults: [entry('crashed', 0, {}, 'worker-1')], cause: undefined },
])('a timeout of 3 s is blamed only on a healthy worker’s backlog: %#', ({ inFlight, faults, cause }) => {
  const calls = Array(inFlight).fill(entry('programCalled', 1, { name: 'http.send', args: ['worker-1', {}, 3_000] }));
  const dispatch = entry('jobDispatched', 1, { to: 'worker-1', itemId: 1 });
  const overloaded = run([jobs('timeout@10'), faults, calls, dispatch, end(1, 4, 'Timeout')]);
  for (const check of [noClientTimesOut, succeedAtLeast(50)])
    expect(/\d+ × \d+ s/.exec(check.findHarm(overloaded)!.sentence)?.[0]).toBe(cause);
});
