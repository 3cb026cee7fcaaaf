import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { gradeLevels } from '#page/features/programs/gradingPool.ts';
import { type BatchResult, createGradingQueue } from '#page/features/programs/gradingQueue.ts';
import type { ToCodeWorker } from '#runs/grader/codeWorker.ts';
import type { CodeEvent, SeedBatch } from '#runs/grader/messages.ts';
import { getPoolSize } from '#runs/grader/programs/poolSize.ts';
import { findProgram } from '#worlds/registry/programs.ts';

test('the pool leaves one core free if there are more than two', () => {
  expect([1, 2, 3, 4, 16].map(getPoolSize)).toEqual([1, 2, 2, 3, 4]);
});

test('any order of completion gives the events of serial grading', async () => {
  const outcome = fc.oneof({ arbitrary: fc.constant('passes'), weight: 8 }, fc.constantFrom('fails', 'throws'));
  const levelOutcomes = fc.array(fc.array(outcome, { minLength: 1, maxLength: 22, size: 'max' }), { minLength: 1 });
  await fc.assert(
    fc.property(
      levelOutcomes,
      fc.integer({ min: 1, max: 4 }),
      fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
      (outcomes, size, picks) => {
        function grade({ level, firstSeed, lastSeed }: SeedBatch): BatchResult {
          for (let seed = firstSeed; seed <= lastSeed; seed++) {
            const result = outcomes[Number(level)]![seed - 1];
            if (result === 'throws') return { kind: 'mistake', mistake: { sentence: level, line: seed } };
            if (result !== 'passes') return { kind: 'graded', level, failedSeed: seed };
          }
          return { kind: 'graded', level, failedSeed: undefined };
        }
        const levels = outcomes.map(({ length }, index) => ({ id: String(index), seedCount: length }));
        const serial: CodeEvent[] = [];
        for (const { id, seedCount } of levels)
          if (serial.at(-1)?.kind !== 'mistake') serial.push(grade({ level: id, firstSeed: 1, lastSeed: seedCount }));

        const queue = createGradingQueue(levels);
        const running = Array.from({ length: size }, queue.take).filter((batch) => batch !== undefined);
        const events: CodeEvent[] = [];
        while (running.length > 0) {
          const [batch] = running.splice(picks.next().value! % running.length, 1);
          events.push(...queue.complete(batch!, grade(batch!)));
          const next = queue.take();
          if (next !== undefined) running.push(next);
        }
        expect(events).toEqual([...serial, { kind: 'over' }]);
      },
    ),
    { numRuns: 300 },
  );
});

const program = findProgram('worker')!;
const firstLevel = program.levels[2]!;
const cancellers: (() => void)[] = [];
let workers: FakeWorker[];

class FakeWorker extends EventTarget {
  latest: ToCodeWorker = { id: 0 };

  constructor() {
    super();
    workers.push(this);
  }
  postMessage(message: ToCodeWorker): void {
    this.latest = message;
  }
  terminate(): void {}
  finish(events: readonly CodeEvent[] = [], id = this.latest.id): void {
    for (const event of [...events, { kind: 'over' }])
      this.dispatchEvent(new MessageEvent('message', { data: { id, event } }));
  }
  fail(): void {
    this.dispatchEvent(new Event('error'));
  }
}

beforeEach(() => {
  workers = [];
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  vi.useFakeTimers();
});
afterEach(() => {
  for (const cancel of cancellers.splice(0)) cancel();
  // The pool outlives a test, and replaces a worker that has failed.
  for (const worker of workers) worker.fail();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

async function start(pictureShown?: Promise<void>) {
  const events: CodeEvent[] = [];
  const cancel = gradeLevels({ program, code: '', firstLevel, pictureShown }, (event) => events.push(event));
  cancellers.push(cancel);
  await vi.advanceTimersByTimeAsync(0);
  return { events, cancel };
}

const graded = (failedSeed?: number): CodeEvent => ({ kind: 'graded', level: firstLevel.id, failedSeed });

test('a second worker joins on the open level, once the picture is shown', async () => {
  await start(new Promise((resolve) => setTimeout(resolve, 1)));
  expect(workers).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  workers[1]!.finish();
  expect(workers.map(({ latest }) => latest.request)).toMatchObject([
    { level: firstLevel.id, firstSeed: 1 },
    { level: firstLevel.id, firstSeed: 5 },
  ]);
});

test('grading goes on without a worker that fails to load', async () => {
  const { events } = await start();
  workers[1]!.fail();
  workers[0]!.finish([graded()]);
  expect(workers[0]!.latest.request).toMatchObject({ firstSeed: 5 });
  workers[0]!.finish([graded(5)]);
  expect(events).toEqual([graded(5)]);
});

test('cancelling reaches every worker, and the next grading reuses them without their late results', async () => {
  const old = await start();
  workers[1]!.finish();
  const { id } = workers[0]!.latest;
  old.cancel();
  expect(workers.map(({ latest }) => latest.request)).toEqual([undefined, undefined]);
  const { events } = await start();
  workers[0]!.finish([graded(1)], id);
  expect([...old.events, ...events]).toEqual([]);
  expect(workers).toHaveLength(2);
});

test('the watchdog ends the grading if the second worker falls silent', async () => {
  const { events } = await start();
  const second = workers[1]!;
  second.finish();
  second.dispatchEvent(new MessageEvent('message', { data: { id: second.latest.id } }));
  workers[0]!.finish([graded()]);
  vi.advanceTimersByTime(30_000);
  expect(events).toMatchObject([{ kind: 'mistake', mistake: { isTimeout: true } }, { kind: 'over' }]);
});

test('a level’s result has the warnings of its earlier batches', () => {
  const queue = createGradingQueue([{ id: 'a', seedCount: 5 }]);
  const [first, second] = [queue.take()!, queue.take()!];
  const passed = { kind: 'graded', level: 'a', failedSeed: undefined } as const;
  const warned = { ...passed, warnings: [{ rule: 'keep-vote', line: 3, sentence: '' }] };
  queue.complete(second, passed);
  expect(queue.complete(first, warned)).toEqual([warned, { kind: 'over' }]);
});
