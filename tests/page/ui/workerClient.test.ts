import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runCode } from '#page/features/exercises/runCode.ts';
import { createWorkerClient, WORKER_LOAD_FAILURE, wrapWebWorker } from '#page/ui/workerClient.ts';

let workers: FakeWorker[];

class FakeWorker extends EventTarget {
  readonly received: { readonly id: number }[] = [];
  isTerminated = false;

  constructor() {
    super();
    workers.push(this);
  }
  postMessage(message: { readonly id: number }): void {
    this.received.push(message);
  }
  terminate(): void {
    this.isTerminated = true;
  }
  /** Responds to the message that it received at `index`. */
  respond(index: number, body: object = {}): void {
    this.dispatchEvent(new MessageEvent('message', { data: { id: this.received[index]!.id, ...body } }));
  }
  fail(message?: string): void {
    this.dispatchEvent(Object.assign(new Event('error'), { message }));
  }
}

beforeEach(() => {
  workers = [];
  vi.stubGlobal('Worker', FakeWorker);
  vi.useFakeTimers();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

describe('the worker client', () => {
  function setUp() {
    const client = createWorkerClient<object, { id: number; text: string }>(() => wrapWebWorker(new Worker('')));
    const log: string[] = [];
    const send = (name: string) =>
      client.request(
        {},
        ({ text }) => log.push(`${name}: ${text}`),
        (because) => log.push(`${name} failed: ${because}`),
      );
    return { client, log, send };
  }

  test('starts one worker on first use, and routes responses until a request unsubscribes', () => {
    const { log, send } = setUp();
    expect(workers).toHaveLength(0);
    const unsubscribe = send('a');
    send('b');
    workers[0]!.respond(1, { text: 'half' });
    workers[0]!.respond(0, { text: 'half' });
    unsubscribe();
    workers[0]!.respond(0, { text: 'done' });
    workers[0]!.respond(1, { text: 'done' });
    expect(log).toEqual(['b: half', 'a: half', 'b: done']);
    expect(workers).toHaveLength(1);
  });

  test('treats a worker’s failed import like a script that does not load', () => {
    const { log, send } = setUp();
    send('a');
    workers[0]!.dispatchEvent(new MessageEvent('message', { data: WORKER_LOAD_FAILURE }));
    expect(log).toEqual([`a failed: ${WORKER_LOAD_FAILURE}`]);
    expect(workers[0]!.isTerminated).toBe(true);
  });

  test.each([
    { cause: 'a script that does not load', message: undefined, because: WORKER_LOAD_FAILURE },
    { cause: 'an uncaught error', message: 'out of memory', because: 'out of memory' },
  ])('fails the pending requests after $cause, and then starts a new worker', ({ message, because }) => {
    const { log, send } = setUp();
    send('a');
    send('cancelled')();
    send('b');
    workers[0]!.fail(message);
    send('c');
    workers[1]!.respond(0, { text: 'done' });
    expect(log).toEqual([`a failed: ${because}`, `b failed: ${because}`, 'c: done']);
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
  });

  test('notifies no request once it is stopped', () => {
    const { client, log, send } = setUp();
    send('a');
    client.stop();
    workers[0]!.respond(0, { text: 'late' });
    expect(log).toEqual([]);
    expect(workers[0]!.isTerminated).toBe(true);
  });
});

describe('a learner’s code in a worker', () => {
  /** Each exercise has its own worker. */
  function run(exercise: string) {
    const events: unknown[] = [];
    return { events, cancel: runCode({ do: 'try', exercise, code: '' }, (event) => events.push(event)) };
  }
  const endingWith = (sentence: string) => [{ kind: 'mistake', mistake: { sentence } }, { kind: 'over' }];

  const TIMED_OUT = [
    { kind: 'mistake', mistake: { sentence: expect.stringMatching(/took too long.*try it again/), isTimeout: true } },
    { kind: 'over' },
  ];

  test('times out after 30 silent seconds, not counting loading time', () => {
    const { events } = run('silent');
    vi.advanceTimersByTime(60_000);
    for (let heartbeat = 0; heartbeat < 3; heartbeat++) {
      workers[0]!.respond(0);
      vi.advanceTimersByTime(29_500);
    }
    expect(events).toEqual([]);
    vi.advanceTimersByTime(500);
    expect(events).toEqual(TIMED_OUT);
    expect(workers[0]!.isTerminated).toBe(true);
  });

  test('moves to a new worker if the previous code still blocks the old one', () => {
    const stuck = run('blocked');
    workers[0]!.respond(0);
    stuck.cancel();
    const { events } = run('blocked');
    vi.advanceTimersByTime(2_000);
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
    vi.advanceTimersByTime(60_000);
    workers[1]!.respond(0, { event: { kind: 'over' } });
    expect(events).toEqual([{ kind: 'over' }]);
  });

  test('ends with a mistake if the worker does not load', () => {
    const { events } = run('offline');
    workers[0]!.fail();
    expect(events).toEqual(endingWith(expect.stringMatching(/load.*runs your code/)));
  });

  test('is replaced by a newer request, which the older one cannot cancel', () => {
    const older = run('replaced');
    workers[0]!.respond(0);
    const newer = run('replaced');
    older.cancel();
    expect(workers[0]!.received).toHaveLength(2);
    for (const index of [0, 1]) workers[0]!.respond(index, { event: { kind: 'over' } });
    vi.advanceTimersByTime(60_000);
    expect([older.events, newer.events]).toEqual([[], [{ kind: 'over' }]]);
  });

  test('is cancelled in the worker too, which keeps running', () => {
    const { events, cancel } = run('cancelled');
    workers[0]!.respond(0);
    cancel();
    vi.advanceTimersByTime(60_000);
    expect(workers[0]!.received[1]).toEqual({ id: workers[0]!.received[0]!.id + 1 });
    expect(events).toEqual([]);
    expect(workers[0]!.isTerminated).toBe(false);
  });
});
