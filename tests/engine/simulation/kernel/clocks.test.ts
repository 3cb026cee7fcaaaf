import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readClock,
  readElapsed,
  skewClock,
  toLocalDuration,
  toTrueDuration,
  toTrueTime,
} from '#engine/simulation/kernel/processClock.ts';
import type { Clock } from '#engine/simulation/kernel/types.ts';
import {
  createKernelHarness,
  ms,
  note,
  persist,
  type StubProcessState,
  send,
  stubProcess,
  timer,
  work,
} from '../../../support/kernelHarness.ts';

/** The process's clock reading at its last event, in milliseconds. */
const lastClockReadingMs = (world: ReturnType<typeof createKernelHarness>, address: string) =>
  (world.getProcess(address).data as StubProcessState).localTimesMs.at(-1);

/** Local clock = offset + rate × (true time − anchor). */
describe('skew', () => {
  it('moves the reading by an offset, not the running timers', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('a', timer('alarm', 30))
      .tell('b', timer('alarm', 30))
      .runFor(10)
      .skew('a', { offsetMs: -4_000 })
      .runFor(100);
    expect(world.entryTimesMs('timerFired')).toEqual([30, 30]);
    expect([lastClockReadingMs(world, 'a'), lastClockReadingMs(world, 'b')]).toEqual([30 - 4_000, 30]);
  });

  it('sets the offset relative to true time, so repeating it changes nothing', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .skew('a', { offsetMs: 50 })
      .runFor(10)
      .skew('a', { offsetMs: 50 })
      .runFor(10)
      .tell('a', note('spoke'));
    expect(world.trace('spoke')).toHaveLength(1);
    expect(lastClockReadingMs(world, 'a')).toBe(70);
  });

  it('changes the rate from now on, without a jump of the reading', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .runFor(100)
      .skew('a', { ratePpm: 1_500_000 })
      .tell('a', note('spoke'));
    world.trace();
    expect(lastClockReadingMs(world, 'a')).toBe(100);
    world.runFor(40).tell('a', note('spoke'));
    world.trace();
    expect(lastClockReadingMs(world, 'a')).toBe(160);
    world.runFor(10).skew('a', { offsetMs: 0 }).runFor(10).tell('a', note('spoke'));
    world.trace();
    expect(lastClockReadingMs(world, 'a')).toBeCloseTo(165, 2);
  });

  it('recomputes the true expiry of running timers at a new rate, and starts later ones by it', () => {
    const world = createKernelHarness({
      processes: { fast: stubProcess(), slow: stubProcess(), right: stubProcess() },
    });
    for (const address of ['fast', 'slow', 'right']) world.tell(address, timer('alarm', 100));
    world.runFor(40).skew('fast', { ratePpm: 2_000_000 }).skew('slow', { ratePpm: 500_000 });
    // The start time is kept, for progress indicators.
    expect(world.getProcess('fast').timers).toMatchObject([{ startedMicros: 0, dueMicros: ms(70) }]);
    world.runFor(200);
    expect([
      world.entryTimesMs('timerFired', 'fast'),
      world.entryTimesMs('timerFired', 'right'),
      world.entryTimesMs('timerFired', 'slow'),
    ]).toEqual([[70], [100], [160]]);
    world.runUntil(1_000);
    for (const address of ['fast', 'slow', 'right']) world.tell(address, timer('alarm', 100));
    world.runFor(300);
    expect(world.entryTimesMs('timerFired', 'fast').at(-1)).toBe(1_050);
    expect(world.entryTimesMs('timerFired', 'slow').at(-1)).toBe(1_200);
  });

  it('does not affect disk writes, messages, or a due timer that waits for a resume', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() }, diskSyncMs: 20 })
      .tell('a', timer('due', 5), persist(1, note('durable')), send('b', 'hello'))
      .pause('a')
      .runFor(6)
      .skew('a', { ratePpm: 100_000 })
      .resume('a')
      .runFor(100);
    expect(world.entryTimesMs('timerFired')).toEqual(world.entryTimesMs('resumed'));
    expect(world.entryTimesMs('diskSynced')).toEqual([20]);
    expect(world.entryTimesMs('messageDelivered')).toEqual([10]);
  });

  it('survives a crash', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .skew('a', { offsetMs: 500 })
      .crash('a')
      .restart('a')
      .runFor(10)
      .tell('a', note('spoke'));
    world.trace();
    expect(lastClockReadingMs(world, 'a')).toBe(510);
  });
});

describe('a clock', () => {
  const instants = fc.integer({ min: 0, max: 3_600_000_000 });
  const rates = fc.integer({ min: 100_000, max: 10_000_000 });
  const clocks: fc.Arbitrary<Clock> = fc.record({
    anchorMicros: instants,
    readingMicros: fc.integer({ min: -10_000_000, max: 3_600_000_000 }),
    elapsedMicros: instants,
    ratePpm: rates,
  });

  it('never lets a timer fire before the clock itself has counted that long', async () => {
    await fc.assert(
      fc.property(clocks, fc.nat(1_000_000_000), fc.nat(100_000_000), (clock, sinceAnchor, ownMicros) => {
        const start = clock.anchorMicros + sinceAnchor;
        const due = start + toTrueDuration(clock, ownMicros);
        expect(readClock(clock, due) - readClock(clock, start)).toBeGreaterThanOrEqual(ownMicros);
        // … and fires at most one true microsecond late.
        if (due > start) expect(readClock(clock, due - 1) - readClock(clock, start)).toBeLessThanOrEqual(ownMicros);
      }),
    );
  });

  it('is re-anchored by skew without a jump, and reads exactly what the offset says', async () => {
    await fc.assert(
      fc.property(
        clocks,
        fc.nat(1_000_000_000),
        rates,
        fc.integer({ min: -5_000, max: 5_000 }),
        (clock, since, rate, offsetMs) => {
          const now = clock.anchorMicros + since;
          expect(readClock(skewClock(clock, now, undefined, rate), now)).toBe(readClock(clock, now));
          expect(readClock(skewClock(clock, now, offsetMs, undefined), now)).toBe(now + ms(offsetMs));
          expect(skewClock(clock, now, offsetMs, undefined).ratePpm).toBe(clock.ratePpm);
          // The first instant at which the clock shows this reading, or a later one.
          expect(readClock(clock, toTrueTime(clock, readClock(clock, now)))).toBeGreaterThanOrEqual(
            readClock(clock, now),
          );
          expect(toTrueTime(clock, readClock(clock, now))).toBeLessThanOrEqual(now);
          expect(readElapsed(skewClock(clock, now, offsetMs, rate), now)).toBe(readElapsed(clock, now));
        },
      ),
    );
  });

  it('converts durations both ways to within one tick', async () => {
    await fc.assert(
      fc.property(clocks, fc.nat(1_000_000_000), (clock, trueMicros) => {
        const back = toTrueDuration(clock, toLocalDuration(clock, trueMicros));
        const worth = Math.ceil(1_000_000 / clock.ratePpm);
        expect(back).toBeLessThanOrEqual(trueMicros);
        expect(trueMicros - back).toBeLessThanOrEqual(worth);
      }),
    );
  });
});

describe('slow', () => {
  it('stretches work timers and disk writes, never protocol timers or messages', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() }, diskSyncMs: 20 })
      .slow('a', 3)
      .tell('a', timer('protocol', 20), work('labour', 20), persist(1), send('b', 'hello'))
      .runFor(200);
    expect(world.trace('timerFired').map(({ name, atMs }) => [name, atMs])).toEqual([
      ['protocol', 20],
      ['labour', 60],
    ]);
    expect(world.entryTimesMs('diskSynced')).toEqual([60]);
    expect(world.entryTimesMs('messageDelivered')).toEqual([10]);
  });

  it('stretches the remainder of work in progress', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() }, diskSyncMs: 40 })
      .tell('a', work('labour', 40), timer('protocol', 40), persist(1, note('one')), persist(2, note('two')))
      .runFor(20)
      .slow('a', 5)
      .runFor(300);
    expect(world.trace('timerFired').map(({ name, atMs }) => [name, atMs])).toEqual([
      ['protocol', 40],
      ['labour', 120],
    ]);
    expect(world.entryTimesMs('diskSynced')).toEqual([120, 120]);
    expect(world.trace('one', 'two').map(({ kind }) => kind)).toEqual(['one', 'two']);
    expect(world.disk('a')).toBe(2);
  });

  it('replaces an earlier factor and does not multiply with it', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .slow('a', 4)
      .tell('a', work('labour', 10))
      .runFor(20)
      .slow('a', 2)
      .runFor(100);
    expect(world.entryTimesMs('timerFired')).toEqual([30]);
    expect(world.getProcess('a').slowFactor).toBe(2);
  });

  it('ends after forMs, also for work in progress, unless a newer slowdown replaces it', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() }, diskSyncMs: 10 })
      .slow('a', 10, 50)
      .tell('a', work('labour', 10), persist(1))
      .runFor(200);
    // 50 of 100 ms have passed when it ends, so half of the original 10 ms remains.
    expect(world.entryTimesMs('timerFired')).toEqual([55]);
    expect(world.entryTimesMs('diskSynced')).toEqual([55]);
    expect(world.trace('slowed').map(({ atMs, factor }) => [atMs, factor])).toEqual([
      [0, 10],
      [50, 1],
    ]);
    world.slow('a', 3, 50).runFor(10).slow('a', 7).runFor(500);
    expect(world.getProcess('a').slowFactor).toBe(7);
  });

  it('combines with clock drift for work timers', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .skew('a', { ratePpm: 2_000_000 })
      .slow('a', 3)
      .tell('a', work('labour', 20), timer('protocol', 20))
      .runFor(200);
    expect(world.trace('timerFired').map(({ name, atMs }) => [name, atMs])).toEqual([
      ['protocol', 10],
      ['labour', 30],
    ]);
  });
});
