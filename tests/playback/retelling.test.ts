import { describe, expect, it } from 'vitest';
import { BEFORE_BOOT } from '../../src/playback/history.ts';
import { Retelling } from '../../src/playback/retelling.ts';
import type { Session } from '../../src/playback/session.ts';
import type { TraceEntry } from '../../src/simulation/kernel/types.ts';
import { sessionOf } from '../features/panels/withSession.tsx';

const listen = () => {
  const entries: TraceEntry[] = [];
  return { entries, addEntry: (entry: TraceEntry) => void entries.push(entry) };
};
const retell = (session: Session, now?: () => number) => new Retelling(session, listen, now);
const idsIn = (one: ReturnType<typeof retell>, from = 0, to = Number.POSITIVE_INFINITY) =>
  one
    .heard()
    .flatMap(({ entries }) => entries.filter(({ atMicros }) => atMicros >= from && atMicros <= to).map(({ id }) => id));

/** All that the run has, told in one go. */
function traceOf(session: Session): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(BEFORE_BOOT, Number.POSITIVE_INFINITY, (entry) => entries.push(entry));
  return entries;
}

const played = (atMs: number): Session => {
  const session = sessionOf('kill-the-leader-scripted', { untilMs: 4_000 });
  session.getState().seek(atMs * 1_000);
  return session;
};

describe('the run told again', () => {
  it('has each entry once, in order, wherever one looked first', () => {
    const session = played(4_000);
    const told = retell(session);
    for (const [from, to] of [
      [2_000_000, 2_100_000],
      [3_500_000, 4_000_000],
      [0, 4_000_000],
    ] as const) {
      expect(told.tell(from, to, Number.POSITIVE_INFINITY)).toBe(true);
      const wanted = traceOf(session).filter(({ atMicros }) => atMicros >= from && atMicros <= to);
      expect(idsIn(told, from, to)).toEqual(wanted.map(({ id }) => id));
    }
  });

  it('stops when its time is over, and goes on from there', () => {
    const session = played(4_000);
    let nowMs = 0;
    const told = retell(session, () => nowMs++);
    let rounds = 0;
    while (!told.tell(0, 4_000_000, 5)) rounds++;
    expect(rounds).toBeGreaterThan(3);
    expect(idsIn(told)).toEqual(traceOf(session).map(({ id }) => id));
  });

  it('goes on with the run, and forgets what an action in the past has changed', () => {
    const session = played(1_000);
    const told = retell(session);
    told.tell(0, 4_000_000, Number.POSITIVE_INFINITY);
    session.getState().seek(2_000_000);
    told.tell(0, 4_000_000, Number.POSITIVE_INFINITY);
    expect(idsIn(told)).toEqual(traceOf(session).map(({ id }) => id));
    session.getState().seek(1_500_000);
    session.getState().perform({ do: 'crash', target: 'server-2' });
    session.getState().seek(2_000_000);
    told.tell(0, 4_000_000, Number.POSITIVE_INFINITY);
    const trace = traceOf(session);
    expect(trace.filter(({ kind, address }) => kind === 'crashed' && address === 'server-2')).toHaveLength(1);
    expect(told.heard().flatMap(({ entries }) => entries)).toEqual(trace);
  });

  it('recalls single entries, and says between which instants they lie', () => {
    const session = played(4_000);
    const trace = traceOf(session);
    const wanted = [trace[40]!, trace[900]!, trace.at(-5)!];
    const ids = wanted.map(({ id }) => id);
    const told = retell(session);
    const steps = told.recall([...ids, trace.at(-1)!.id + 1]);
    let step = steps.next();
    for (; !step.done; step = steps.next());
    expect(step.value).toEqual(wanted);
    const [from, to] = told.stretchWith(ids);
    expect(from).toBeLessThanOrEqual(wanted[0]!.atMicros);
    expect(to).toBeGreaterThanOrEqual(wanted[2]!.atMicros);
  });
});
