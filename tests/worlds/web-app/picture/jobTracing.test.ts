import { expect, test } from 'vitest';
import { readJobTrace } from '#page/features/session/cards/jobTraces.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import type { Session } from '#runs/playback/session.ts';
import { playgrounds } from '#worlds/web-app/play.ts';
import { world } from '#worlds/web-app/world.ts';
import { expectTracesToMatchMeters, openAt } from '../../../page/features/cards/traceLaws.ts';
import { getPreset, openSession } from '../../../support/librarySession.ts';

const PRESET = 'sandbox-web-app';
const STALL = { atMs: 1_000, do: 'pause', target: 'database', forMs: 6_000 };

const findRequestId = (session: Session, kind: string, fields: object): number =>
  session
    .history()
    .eventLog.entries.find(
      (entry) => entry.kind === kind && Object.entries(fields).every(([key, value]) => entry.data[key] === value),
    )!.data.itemId as number;

test.for([
  { route: 'buy', targets: ['payments'] },
  { route: 'upload', targets: ['database', 'queue'] },
])('the trace of a request to $route has a span for each call', async ({ route, targets }) => {
  const session = await openAt(PRESET, 5_000);
  const { rows, ending } = readJobTrace(session, findRequestId(session, 'requestAnswered', { route }));
  expect(rows.filter(({ kind }) => kind === 'phase').map(({ dependsOn }) => dependsOn)).toEqual(targets);
  expect(ending?.kind).toBe('done');
});

test('the trace covers the work that goes on after its user has left', async () => {
  const session = await openAt(PRESET, 12_000, [{ atMs: 0, do: 'set', parameter: 'maxAttempts', value: 1 }, STALL]);
  const id = findRequestId(session, 'requestHandled', { isWasted: true, route: 'view' });
  const { rows, ending, endMicros } = readJobTrace(session, id);
  const work = rows.find(({ kind }) => kind === 'attempt')!;
  expect(ending?.kind).toBe('timedOut');
  expect(work.end).toMatchObject({ tone: 'duplicate', atMicros: endMicros });
  expect(endMicros).toBeGreaterThan(ending!.atMicros!);
});

test('the axis covers a hung attempt, although a retry was served', async () => {
  const session = await openAt(PRESET, 10_000, [
    { atMs: 0, do: 'crash', target: 'payments' },
    { atMs: 3_000, do: 'restart', target: 'payments' },
  ]);
  const trace = readJobTrace(session, findRequestId(session, 'requestAnswered', { route: 'buy', attempt: 2 }));
  expect(trace).toMatchObject({ ending: { kind: 'done' }, endMicros: 10_000_000 });
});

test.for([
  { fixes: 'no fix', values: {} },
  { fixes: 'deadlines and backoff', values: { dropsExpired: true, backoffBaseMs: 200 } },
  { fixes: 'timeouts and load shedding', values: { callTimeoutMs: 1_000, queueLimit: 2, retryBudget: 0.1 } },
])('the traces of a stall agree with the meters, with $fixes', async ({ values }) => {
  const settings = Object.entries(values).map(([parameter, value]) => ({ atMs: 0, do: 'set', parameter, value }));
  expectTracesToMatchMeters(await openAt(PRESET, 14_000, [...settings, STALL]));
});

test('the cards of a server and of the job queue list requests whose traces are open there', async () => {
  const session = await openAt(PRESET, 9_000, [
    { atMs: 0, do: 'set', parameter: 'workerThreads', value: 0 },
    { atMs: 4_000, do: 'pause', target: 'database' },
  ]);
  for (const address of ['server-1', 'queue']) {
    const listed = playgrounds[0]!.queues!.list(address, session.getState().frame as never).flatMap(({ jobs }) => jobs);
    expect(listed).not.toEqual([]);
    for (const { id } of listed) {
      const open = readJobTrace(session, id).rows.filter(({ end }) => end === undefined);
      expect(open.map(({ heldBy, dependsOn }) => heldBy ?? dependsOn)).toContain(address);
    }
  }
});

test('a long outage keeps the event log bounded, with its fault and the recent traces', async () => {
  await loadWorldCards('web-app');
  const session = openSession(
    { ...getPreset(PRESET)!, script: [STALL] },
    { world: { ...world, maxLoggedEntries: 2_000 } },
  );
  session.getState().seek(20_000_000);
  const { entries } = session.history().eventLog;
  expect(entries.length).toBeLessThanOrEqual(2_000);
  expect(session.getState().queryEventLog({ address: 'database' })[0]!.entry.kind).toBe('paused');
  expect(readJobTrace(session, 1).rows).toEqual([]);
  const latestId = entries.findLast(({ kind }) => kind === 'itemCreated')!.data.itemId as number;
  expect(readJobTrace(session, latestId).rows[0]).toMatchObject({ kind: 'request' });
});
