import { describe, expect, test } from 'vitest';
import { type Answer, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { catalogue } from '#worlds/registry/library.ts';

const complete = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;

function ask(
  id: string,
  about: WhySubject,
  atMs: number,
  { side = 'first', ...changes }: { readonly side?: SideName } & Partial<Scenario> = {},
): Answer {
  const question = { about, atMicros: msToMicros(atMs), knownMicros: msToMicros(atMs) };
  const [answer] = explain({ ...complete(id), ...changes }, distribution, question, side);
  return answer!;
}
const job = (id: number): WhySubject => ({ kind: 'job', id });
const process = (id: string): WhySubject => ({ kind: 'address', id });
const promise = (id: string): WhySubject => ({ kind: 'promise', id });
const words = (answer: Answer): string => formatAnswer(answer).join(' ');

describe('one worker is slow', () => {
  test('explains that a job waits because of round robin', () => {
    const answer = ask('one-slow-worker', job(19), 13_000);
    expect(words(answer)).toMatch(/worker 3 has to do job 15 first.* 4 times as long.* since 3 s/i);
    expect(words(answer)).toMatch(/worker 4 had nothing to do, but it was worker 3’s turn/i);
  });

  test.each([
    ['the promise', promise('noIdleBesideQueue')],
    ['the idle worker', process('worker-2')],
  ])('%s names the idle worker and the one with the queue', (_, about) => {
    const answer = ask('one-slow-worker', about, 13_000);
    expect(words(answer)).toMatch(/worker 2 ha\w+ .*nothing to do.* wait(ed)? for worker 3/i);
  });

  test('under least outstanding requests, reports the counts that it saw', () => {
    const answer = ask('one-slow-worker', job(11), 13_000, { side: 'second' });
    expect(words(answer)).toMatch(/worker 4 had no unfinished job/i);
  });
});

test.each([43, 50])('names the stall whose backlog made job %i time out, which arrived after it', (id) => {
  const script = [{ atMs: 10_000, do: 'pause', target: 'dispatcher', forMs: 4_000 }];
  const answer = ask('sandbox-overload', job(id), 25_000, { script });
  expect(words(answer)).toMatch(/load balancer was frozen at 10 s.* timed out after 3 s/);
});

test('a photo behind a video: the dispatcher counts jobs', () => {
  const answer = ask('one-queue-or-four', job(15), 13_000);
  expect(words(answer)).toMatch(/job 12 first, a video/);
  expect(words(answer)).toMatch(/counts jobs, not their sizes/);
});

test('explains that an idle worker stole a job from one that is busy with a video', () => {
  const answer = ask('every-fourth-a-video', job(8), 6_000, { side: 'second' });
  expect(words(answer)).toMatch(/worker 2 was idle.*worker 4 was busy with job 4, a video/i);
});

test('explains that a broken worker attracts jobs under least outstanding requests', () => {
  const fooled = ask('broken-worker', job(16), 20_000, { side: 'second' });
  expect(words(fooled)).toMatch(/worker 2 has been broken since 4 s/i);
});

test.each([
  ['breaker', 'worker-2', 9_000, 'second', /failed 3 jobs in a row.*breaker opened at 7\.5 s/i],
  ['busy-or-dead', 'worker-4', 9_000, 'first', /too busy to answer its health check/i],
  ['short-rush', 'worker-5', 10_000, 'first', /needs 6 s to start/i],
] as const)('%s: why a worker gets no jobs', (id, worker, atMs, side, reason) => {
  const answer = ask(id, process(worker), atMs, { side });
  expect(answer.question).toMatch(/why does worker \d get no jobs/i);
  expect(words(answer)).toMatch(reason);
});

test('explains that a job waits because health checks removed workers that were only busy', () => {
  const answer = ask('busy-or-dead', job(18), 16_000);
  expect(words(answer)).toMatch(/took busy workers out of rotation.*worker 4 has to do jobs 14/i);
});

describe('more jobs than capacity', () => {
  test('a client times out because of the overload', () => {
    const answer = ask('more-than-they-can-do', promise('answeredInTime'), 20_000);
    expect(words(answer)).toMatch(/jobs arrived faster.*job 17 timed out after 5 s/i);
  });

  test('a rejected job: names the limit and the load', () => {
    const answer = ask('more-than-they-can-do', job(13), 13_000, { side: 'second' });
    expect(words(answer)).toMatch(/Jobs arrived faster.*the limit of 8 unfinished jobs/);
  });
});

test('a retry storm: names its trigger, and then the retries', () => {
  const answer = ask('slow-spell', job(20), 20_000, { side: 'second' });
  expect(words(answer)).toMatch(/job time was set.*until 9 s.*kept retrying, which overloaded the workers.*Attempt 3/);
});

describe('a worker crashes', () => {
  const script = [{ atMs: 3_000, do: 'crash', target: 'worker-3' }] as const;
  const parameters = { ...complete('one-slow-worker').parameters, processingMs: 1_500 };
  const crash = { compare: undefined, script, parameters };

  test('the running job is lost', () => {
    const answer = ask('one-slow-worker', job(3), 6_000, crash);
    expect(words(answer)).toMatch(/worker 3 crashed at 3 s.*only copy of job 3/i);
  });

  test('later jobs are sent there too, because the dispatcher does not notice', () => {
    const answer = ask('one-slow-worker', job(11), 13_000, crash);
    expect(words(answer)).toMatch(/worker 3 crashed.*no health checks, so job 11 still went there/i);
  });
});

test('explanations never use later events', () => {
  const early = ask('one-slow-worker', job(15), 9_500);
  expect(early.question).toBe('Why does job 15 wait?');
});

test.each<[string, boolean, object, RegExp]>([
  ['a crashed process', true, { dispatchPolicy: 'leastBusy' }, /process of worker 2.*looks less busy.*refused/],
  ['a breaker without a timeout', false, { breakerFailures: 2 }, /breaker has no timeout/],
  ['a breaker with one', false, { breakerFailures: 2, breakerTimeoutMs: 3_000 }, /breaker wasn’t open yet/],
])('explains a job that went to a crashed worker, with %s', (_, processOnly, changes, expected) => {
  const script = [{ atMs: 100, do: 'crash', target: 'worker-2', processOnly }];
  const parameters = { ...complete('sandbox-uneven').parameters, ...changes };
  expect(words(ask('sandbox-uneven', job(2), 3_000, { script, parameters }))).toMatch(expected);
});
