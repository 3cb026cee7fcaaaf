import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ClientOperation } from '../../../../src/worlds/replicated-queue/model/metrics/operations.ts';
import {
  axisTicks,
  type LanesOptions,
  operationLanes,
  timeToX,
  windowAround,
} from '../../../../src/worlds/replicated-queue/picture/operationBars.ts';
import { RaftRun } from '../support/raftRun.ts';

const MS = 1_000;

/** Times are in milliseconds. Without an end, the operation is pending. */
function operation(
  serial: number,
  fromMs: number,
  toMs?: number,
  kind: 'ok' | 'refused' | 'unknown' = 'ok',
): ClientOperation {
  return {
    serial,
    client: 'client-1',
    number: serial,
    entryId: serial,
    operation: { op: 'write', key: 'x', value: serial },
    invokedMicros: fromMs * MS,
    retries: [],
    end: toMs === undefined ? undefined : { kind, atMicros: toMs * MS, result: undefined, because: undefined },
  };
}

const options = (viewMs: number, more: Partial<LanesOptions> = {}): LanesOptions => ({
  window: { fromMicros: 0, toMicros: 1_000 * MS },
  widthPx: 1_000,
  viewMicros: viewMs * MS,
  timeoutMicros: 200 * MS,
  ...more,
});

const laneOf = (operations: readonly ClientOperation[], given: LanesOptions) =>
  operationLanes(operations, ['client-1'], given)[0]!;

describe('bars', () => {
  it('extend from the call to the end, or to the viewed time while pending', () => {
    const { bars } = laneOf([operation(1, 100, 140), operation(2, 200)], options(300));
    expect(bars.map(({ x, width, look }) => [x, width, look])).toEqual([
      [100, 40, 'ok'],
      [200, 100, 'open'],
    ]);
  });

  it('ignore events after the viewed time', () => {
    const { bars } = laneOf([operation(1, 100, 140), operation(2, 200)], options(120));
    expect(bars.map(({ look, width }) => [look, width])).toEqual([['open', 20]]);
  });

  it('never overlap, and use no more rows than there are concurrent operations', () => {
    const calls = fc.array(fc.tuple(fc.integer({ min: 0, max: 900 }), fc.integer({ min: 1, max: 90 })), {
      maxLength: 40,
    });
    fc.assert(
      fc.property(calls, (drawn) => {
        const sorted = [...drawn].sort((a, b) => a[0] - b[0]);
        const operations = sorted.map(([from, lasts], k) => operation(k, from, from + lasts));
        const { bars, lines } = laneOf(operations, options(1_000));
        const openAt = (ms: number) => sorted.filter(([from, lasts]) => from <= ms && ms < from + lasts).length;
        expect(lines).toBe(Math.max(1, ...sorted.map(([from]) => openAt(from))));
        for (const a of bars) {
          for (const b of bars) {
            if (a === b || a.line !== b.line) continue;
            const isApart =
              a.operation.end!.atMicros <= b.operation.invokedMicros ||
              b.operation.end!.atMicros <= a.operation.invokedMicros;
            expect(isApart).toBe(true);
          }
        }
      }),
    );
  });

  it('share a row if one starts as the other ends', () => {
    expect(laneOf([operation(1, 10, 30), operation(2, 30, 50)], options(900)).lines).toBe(1);
  });

  it('keep their markers apart', () => {
    const { bars } = laneOf(
      [operation(1, 10, 12), operation(2, 13, 15), operation(3, 40, 42, 'unknown')],
      options(900),
    );
    expect(bars.map(({ markX }) => markX)).toEqual([12, undefined, 42]);
  });
});

describe('gaps', () => {
  it('extend from the first call after a reply to the next reply, if that exceeds the timeout', () => {
    const operations = [operation(1, 10, 30), operation(2, 50, 250, 'unknown'), operation(3, 260, 400)];
    expect(laneOf(operations, options(900)).gaps).toEqual([{ x: 50, width: 350, micros: 350 * MS, isOpen: false }]);
  });

  it('extend to now while an operation is pending, and end when the client gives up', () => {
    const open = laneOf([operation(1, 10, 30), operation(2, 50)], options(400));
    expect(open.gaps).toEqual([{ x: 50, width: 350, micros: 350 * MS, isOpen: true }]);
    const given = laneOf([operation(1, 10, 30), operation(2, 50, 300, 'unknown')], options(900));
    expect(given.gaps).toEqual([{ x: 50, width: 250, micros: 250 * MS, isOpen: false }]);
  });

  it('restart at a reply while another operation is pending', () => {
    const operations = [operation(1, 10, 100), operation(2, 50)];
    expect(laneOf(operations, options(400)).gaps).toEqual([{ x: 100, width: 300, micros: 300 * MS, isOpen: true }]);
  });

  it('match the unavailability metric in a real run', () => {
    const run = new RaftRun({ clients: 1 }, [
      [20, { do: 'elect', target: 'server-1' }],
      [500, { do: 'crash', target: 'leader' }],
      [505, { do: 'crash', target: 'any-server' }],
      [510, { do: 'crash', target: 'any-server' }],
    ]).runUntil(1_500);
    const { gaps } = laneOf(run.operations, options(1_500, { window: { fromMicros: 0, toMicros: 1_500 * MS } }));
    expect(gaps.at(-1)?.isOpen).toBe(true);
    const total = gaps.reduce((sum, { micros }) => sum + micros, 0);
    expect(total / MS).toBe(run.metric('unavailableMs:client-1'));
  });
});

describe('the window', () => {
  it('has the viewed time in its second half (except at the start), and advances by halves', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 60_000 * MS }), fc.constantFrom(200, 1_000, 5_000), (view, spanMs) => {
        const span = spanMs * MS;
        const { fromMicros, toMicros } = windowAround(view, span);
        expect(toMicros - fromMicros).toBe(span);
        expect(fromMicros % (span / 2)).toBe(0);
        const x = timeToX(view, { fromMicros, toMicros }, 1);
        expect(x).toBeLessThan(1);
        expect(x >= 0.5 || fromMicros === 0).toBe(true);
      }),
    );
  });

  it('has ticks at least 70 px apart', () => {
    fc.assert(
      fc.property(fc.integer({ min: 70, max: 3_000 }), fc.constantFrom(200, 1_000, 5_000), (widthPx, spanMs) => {
        const window = windowAround(0, spanMs * MS);
        const places = axisTicks(window, widthPx).map((at) => timeToX(at, window, widthPx));
        for (let k = 1; k < places.length; k++) expect(places[k]! - places[k - 1]!).toBeGreaterThanOrEqual(69.9);
      }),
    );
  });
});
