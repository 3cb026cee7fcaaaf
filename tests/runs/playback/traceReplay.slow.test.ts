import { describe, expect, it } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BEFORE_BOOT } from '#runs/playback/history.ts';
import type { Session } from '#runs/playback/session.ts';
import { TraceReplay } from '#runs/playback/traceReplay.ts';
import { createTestSession } from '../../page/features/session/testSession.tsx';

const createCollector = () => {
  const entries: TraceEntry[] = [];
  return { entries, addEntry: (entry: TraceEntry) => void entries.push(entry) };
};
const createReplay = (session: Session, now?: () => number) => new TraceReplay(session, createCollector, now);
const getEntryIds = (one: ReturnType<typeof createReplay>, from = 0, to = Number.POSITIVE_INFINITY) =>
  one
    .collectors()
    .flatMap(({ entries }) => entries.filter(({ atMicros }) => atMicros >= from && atMicros <= to).map(({ id }) => id));

/** The whole trace, replayed in one pass. */
function getTrace(session: Session): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(BEFORE_BOOT, Number.POSITIVE_INFINITY, (entry) => entries.push(entry));
  return entries;
}

const createSessionAt = (atMs: number): Session => {
  const session = createTestSession('kill-the-leader-scripted', { untilMs: 4_000 });
  session.getState().seek(atMs * 1_000);
  return session;
};

describe('TraceReplay', () => {
  it('has each entry once, in order, whichever range was requested first', () => {
    const session = createSessionAt(4_000);
    const replay = createReplay(session);
    for (const [from, to] of [
      [2_000_000, 2_100_000],
      [3_500_000, 4_000_000],
      [0, 4_000_000],
    ] as const) {
      expect(replay.replayRange(from, to, Number.POSITIVE_INFINITY)).toBe(true);
      const expected = getTrace(session).filter(({ atMicros }) => atMicros >= from && atMicros <= to);
      expect(getEntryIds(replay, from, to)).toEqual(expected.map(({ id }) => id));
    }
  });

  it('stops when its time budget is used up, and resumes from there', () => {
    const session = createSessionAt(4_000);
    let nowMs = 0;
    const replay = createReplay(session, () => nowMs++);
    let rounds = 0;
    while (!replay.replayRange(0, 4_000_000, 5)) rounds++;
    expect(rounds).toBeGreaterThan(3);
    expect(getEntryIds(replay)).toEqual(getTrace(session).map(({ id }) => id));
  });

  it('grows with the run, and discards entries that a past action invalidated', () => {
    const session = createSessionAt(1_000);
    const replay = createReplay(session);
    replay.replayRange(0, 4_000_000, Number.POSITIVE_INFINITY);
    session.getState().seek(2_000_000);
    replay.replayRange(0, 4_000_000, Number.POSITIVE_INFINITY);
    expect(getEntryIds(replay)).toEqual(getTrace(session).map(({ id }) => id));
    session.getState().seek(1_500_000);
    session.getState().perform({ do: 'crash', target: 'server-2' });
    session.getState().seek(2_000_000);
    replay.replayRange(0, 4_000_000, Number.POSITIVE_INFINITY);
    const trace = getTrace(session);
    expect(trace.filter(({ kind, address }) => kind === 'crashed' && address === 'server-2')).toHaveLength(1);
    expect(replay.collectors().flatMap(({ entries }) => entries)).toEqual(trace);
  });

  it('looks up entries by id, and the time range that contains them', () => {
    const session = createSessionAt(4_000);
    const trace = getTrace(session);
    const expected = [trace[40]!, trace[900]!, trace.at(-5)!];
    const ids = expected.map(({ id }) => id);
    const replay = createReplay(session);
    const steps = replay.findEntries([...ids, trace.at(-1)!.id + 1]);
    let step = steps.next();
    for (; !step.done; step = steps.next());
    expect(step.value).toEqual(expected);
    const [from, to] = replay.getTimeRange(ids);
    expect(from).toBeLessThanOrEqual(expected[0]!.atMicros);
    expect(to).toBeGreaterThanOrEqual(expected[2]!.atMicros);
  });
});
