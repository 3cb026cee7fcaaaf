import { act, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Caption } from '#page/features/player/caption/Caption.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeWhy } from '#page/state/sidePanel/sidePanel.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import type { AnalysisRequest } from '#runs/analysis/worker.ts';
import { PLAYGROUND_RESTARTED } from '#runs/playback/restart.ts';
import type { Session } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;
const KILL = { do: 'crash', target: 'worker-2' };
const KILLED = /^Worker 2 crashe[sd]\./;

let requests: AnalysisRequest[];
/** The requests that the worker has yet to serve. */
let tasks: (() => void)[];

beforeEach(() => {
  requests = [];
  tasks = [];
  vi.stubGlobal('Worker', class {});
  setAnalysisWorkerFactory(() => {
    const worker = createLocalWorker(getWorld, (task) => tasks.push(task));
    return {
      ...worker,
      post(request) {
        requests.push(request);
        worker.post(structuredClone(request));
      },
    };
  });
});
afterEach(() => vi.unstubAllGlobals());

const serveOne = () => act(async () => tasks.shift()!());

async function serveAll(): Promise<void> {
  while (tasks.length > 0) await serveOne();
}

async function openPlayground(caption = <Caption />, changes = {}): Promise<Session> {
  const session = createTestSession('sandbox-queue', changes);
  renderWithSession(session, caption);
  act(() => session.getState().play());
  await serveAll();
  return session;
}

async function playFor(session: Session, wallMs: number): Promise<void> {
  act(() => session.getState().advance(wallMs));
  await serveAll();
}

async function kill(session: Session): Promise<void> {
  act(() => session.getState().perform(KILL));
  await serveAll();
}

const getText = (): string => screen.getByRole('status').querySelector('p')?.textContent ?? '';

it('answers an action with one request, in the first minute and in the twentieth', async () => {
  const session = await openPlayground();
  for (const wallMs of [10 * SECOND_MS, 19 * MINUTE_MS]) {
    await playFor(session, wallMs);
    act(() => session.getState().perform(KILL));
    // Until the worker answers there is no caption, and in particular no “You chose …”.
    expect(getText()).toBe('');
    await serveOne();
    expect(getText()).toMatch(KILLED);
    act(() => session.getState().perform({ do: 'restart', target: 'worker-2' }));
  }
});

it('keeps its caption when the run is extended, without asking the worker again', async () => {
  const session = await openPlayground();
  // The run is extended when 15 s are left.
  const extensionMs = session.getState().scenario.untilMs - 15 * SECOND_MS;
  await playFor(session, extensionMs - session.getState().viewMicros / 1_000 - 600);
  await kill(session);
  await playFor(session, 400);
  const { untilMicros } = session.getState();
  requests = [];
  act(() => session.getState().advance(400));
  expect(session.getState().untilMicros).toBeGreaterThan(untilMicros);
  expect(getText()).toMatch(KILLED);
  expect(requests).toEqual([]);
});

it('shows a moment’s caption again after a rewind, and not after Undo', async () => {
  const session = await openPlayground();
  await playFor(session, 20 * SECOND_MS);
  await kill(session);
  const { viewMicros } = session.getState();
  await playFor(session, 2 * MINUTE_MS);
  expect(getText()).not.toMatch(KILLED);
  const rewind = async () => {
    act(() => session.getState().seek(viewMicros + 1));
    await serveAll();
  };
  await rewind();
  expect(getText()).toMatch(KILLED);
  act(() => session.getState().undo());
  await rewind();
  expect(getText()).not.toMatch(KILLED);
});

it('ignores an answer that a later action has outdated', async () => {
  const session = await openPlayground();
  await playFor(session, 10 * SECOND_MS);
  act(() => session.getState().perform(KILL));
  act(() => session.getState().perform({ do: 'restart', target: 'worker-2' }));
  await serveOne();
  expect(getText()).toBe('');
  await serveAll();
  expect(getText()).toMatch(/^Worker 2 is back/);
});

it('narrates the new run after a restart', async () => {
  const session = await openPlayground();
  act(() => session.getState().setParameter('workers', 5));
  await playFor(session, 30 * MINUTE_MS + SECOND_MS);
  await playFor(session, 16);
  expect(session.getState().notice).toBe(PLAYGROUND_RESTARTED);
  act(() => session.getState().perform({ do: 'crash', target: 'worker-5' }));
  await serveAll();
  expect(getText()).toMatch(/^Worker 5 crashe[sd]\./);
});

it('lets “Why?” go first while the worker catches up with a long run', async () => {
  await loadCatalogue('work-queue');
  const session = await openPlayground();
  act(() => session.getState().advance(10 * MINUTE_MS));
  requests = [];
  act(() => askWhy(session, { kind: 'run' }));
  await serveOne();
  expect(requests.map(({ kind }) => kind)).toEqual(['explain', 'narrateWindow']);
  const [, next] = requests;
  // It asks for the same window again, so the first request returned before it had got there.
  expect(next).toMatchObject({ window: { fromMicros: session.getState().viewMicros } });
  act(closeWhy);
});

it.each([true, false])('leaves “Why?” to a status line, and hides for its answer: %s', async (hasScoreboard) => {
  await loadCatalogue('work-queue');
  const session = await openPlayground(<Caption hasScoreboard={hasScoreboard} />);
  act(() => session.getState().setParameter('failureProbability', 1));
  for (let step = 0; step < 100 && !/lost/.test(getText()); step++) await playFor(session, 200);
  const caption = getText();
  expect(caption).toMatch(/lost/);
  expect(screen.queryAllByRole('button', { name: 'Why?' })).toHaveLength(hasScoreboard ? 0 : 1);
  act(() => askWhy(session, { kind: 'run' }));
  await serveAll();
  expect(getText()).toBe(hasScoreboard ? '' : caption);
  act(closeWhy);
  expect(getText()).toBe(caption);
});

it('has no caption for a slider, no hint, and no slowdowns', async () => {
  const session = await openPlayground(<Caption />, { watch: 'Watch the floor.' });
  expect(getText()).toBe('');
  act(() => session.getState().setParameter('processingMs', 1_200));
  await serveAll();
  expect(getText()).toBe('');
  expect(session.getState().slowMotion).toBeUndefined();
  expect(new Set(requests.map(({ kind }) => kind))).toEqual(new Set(['narrateWindow']));
});

it('does not compare with a run that Undo has discarded', async () => {
  const session = await openPlayground();
  const { seek, undo } = session.getState();
  await kill(session);
  act(() => seek(30_000_000));
  act(() => void undo());
  act(() => seek(30_000_000));
  expect(getText()).not.toMatch(/previous run|both runs/);
});

it('computes no captions where none are shown', async () => {
  const session = await openPlayground(<Caption isHidden />);
  await kill(session);
  expect(requests).toEqual([]);
});
