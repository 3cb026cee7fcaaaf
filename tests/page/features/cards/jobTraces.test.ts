import { describe, expect, test } from 'vitest';
import { foldRows, getOverrunMicros, type TraceRow } from '#engine/scene/jobTrace.ts';
import { findFirstCommit } from '#page/features/cards/logEntry/firstCommit.ts';
import { isJobStep, readJobTrace } from '#page/features/session/cards/jobTraces.ts';
import type { Session } from '#runs/playback/session.ts';
import { type EntryId, getEntryFate } from '#worlds/raft/picture/entryFate.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { expectTracesToMatchMeters, openAt } from './traceLaws.ts';

const sumMicros = (rows: readonly TraceRow[]) =>
  rows.reduce((sum, { start, end }) => sum + end!.atMicros - start.atMicros, 0);

test.for([
  { preset: 'retry-at-once', atMs: 8_000 },
  { preset: 'client-timeout', atMs: 13_000 },
  { preset: 'timeout-too-short', atMs: 8_000 },
  { preset: 'lost-reply', atMs: 1_200 },
  { preset: 'commit-first', atMs: 10_000 },
  { preset: 'orphaned-claim', atMs: 15_000 },
])('the traces of $preset agree with the meters', async ({ preset, atMs }) => {
  expectTracesToMatchMeters(await openAt(preset, atMs));
});

test('the axis ends at the dead letter, and the top-level spans add up to it', async () => {
  const session = await openAt('poison-with-limit', 12_000);
  const { rows, startMicros, endMicros } = readJobTrace(session, 3);
  expect(endMicros).toBe(session.history().eventLog.entries.find(({ kind }) => kind === 'itemDeadLettered')!.atMicros);
  expect(sumMicros(rows.filter(({ depth }) => depth === 0))).toBe(endMicros - startMicros);
});

test('the work, the call to the photo store and the save add up to the attempt', async () => {
  const { rows } = readJobTrace(await openAt('sandbox-retries', 6_500), 7);
  const phases = rows.filter(({ kind }) => kind === 'phase');
  expect(phases.map(({ dependsOn }) => dependsOn)).toEqual([undefined, 'photo-store', 'result-store']);
  expect(sumMicros(phases)).toBe(sumMicros(rows.filter(({ kind }) => kind === 'attempt')));
});

test('the axis ends when the job is done, and its delivery goes on until the acknowledgement', async () => {
  const session = await openAt('exponential', 25_000);
  const trace = readJobTrace(session, 4);
  const getMicros = (fact: string) =>
    session.history().eventLog.entries.find(({ kind, data }) => kind === fact && data.itemId === 4)!.atMicros;
  expect(trace.endMicros).toBe(getMicros('effectApplied'));
  expect(trace.rows.map((row) => getOverrunMicros(trace, row)).filter(Boolean)).toEqual([
    getMicros('itemDeleted') - getMicros('effectApplied'),
  ]);
});

test('a killed consumer’s record waits for its session timeout, the rebalance and the fetch', async () => {
  const session = await openAt('sandbox-stream', 20_000, [{ atMs: 7_400, do: 'crash', target: 'consumer-1' }]);
  const removal = session.history().eventLog.entries.find(({ kind }) => kind === 'memberRemoved')!;
  const waits = readJobTrace(session, 14).rows.filter(({ kind, dependsOn }) => kind === 'wait' && dependsOn);
  expect(waits).toMatchObject([
    { dependsOn: 'broker' },
    { dependsOn: 'consumer-1', start: { atMicros: 7_400_000 }, end: { id: removal.id } },
    { dependsOn: 'coordinator' },
    { dependsOn: 'broker' },
  ]);
});

test('a freeze is a span within the attempt, and a step of that job only', async () => {
  const session = await openAt('worker-dies', 12_000, [{ atMs: 5_000, do: 'pause', target: 'worker-1', forMs: 700 }]);
  expect(readJobTrace(session, 1).rows.filter(({ kind }) => kind === 'outage')).toMatchObject([
    { start: { atMicros: 5_000_000 }, end: { atMicros: 5_700_000 }, parent: { kind: 'attempt' } },
  ]);
  const freeze = session.history().eventLog.entries.filter(({ kind }) => kind === 'paused');
  expect([1, 2].map((job) => isJobStep(session, job, freeze))).toEqual([true, false]);
});

test('an action in the past replaces the rest of the trace', async () => {
  const session = await openAt('worker-dies', 18_000, []);
  const countAttempts = () => readJobTrace(session, 1).rows.filter(({ kind }) => kind === 'attempt').length;
  expect(countAttempts()).toBe(1);
  session.getState().seek(5_000_000);
  session.getState().perform({ do: 'crash', target: 'worker-1' });
  session.getState().seek(18_000_000);
  expect(countAttempts()).toBe(2);
});

test('a long trace folds its middle, and loses no row', async () => {
  const { rows } = readJobTrace(await openAt('poison', 30_000, []), 3);
  const { head, folded, tail } = foldRows(rows, 0);
  expect(folded.length).toBeGreaterThan(head.length + tail.length);
  expect([...head, ...folded, ...tail]).toEqual(rows);
  expect(foldRows(rows, rows.length).head).toEqual(rows);
});

describe('a log entry', () => {
  function getFate(session: Session, entry: EntryId) {
    const { world, frame } = session.getState();
    return getEntryFate(getRaftView(world, frame.view)!, entry, findFirstCommit(session, entry.index));
  }

  test('stays committed if the only server that knew crashes and restarts', async () => {
    const session = await openAt('kill-the-leader', 300);
    const { logEntry, heldBy, start, end } = readJobTrace(session, 1).rows.find((row) => row.logEntry)!;
    const { seek, perform } = session.getState();
    seek(start.atMicros);
    expect(getFate(session, logEntry!)).toEqual({ kind: 'tooFewCopies', leader: heldBy });
    seek(end!.atMicros - 1);
    expect(getFate(session, logEntry!)).toEqual({ kind: 'awaitsReplies', leader: heldBy });
    seek(end!.atMicros);
    expect(getFate(session, logEntry!)).toEqual({ kind: 'committed', knownBy: [heldBy] });
    perform({ do: 'crash', target: heldBy });
    expect(getFate(session, logEntry!)).toEqual({ kind: 'forgotten', by: heldBy });
    perform({ do: 'restart', target: heldBy });
    expect(getFate(session, logEntry!)).toEqual({ kind: 'forgotten', by: heldBy });
  });

  test('of term 2 in Figure 7 is replaced by the leader’s, of term 4', async () => {
    const session = await openAt('figure-7', 390);
    expect(getFate(session, { index: 4, term: 2 })).toEqual({ kind: 'replaced', byTerm: 4 });
    expect(getFate(session, { index: 99, term: 2 })).toEqual({ kind: 'absent' });
  });
});
