import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Narration } from '#engine/narration/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { Caption } from '#page/features/player/caption/Caption.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import type { AnalysisRequest, AnalysisResponse } from '#runs/analysis/worker.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

let requests: AnalysisRequest[];
let respond: (response: AnalysisResponse) => void;
let wallMs = 0;

beforeEach(() => {
  requests = [];
  vi.stubGlobal('Worker', class {});
  vi.spyOn(performance, 'now').mockImplementation(() => wallMs);
  setAnalysisWorkerFactory(() => ({
    post: (request) => void requests.push(request),
    listen(listener) {
      respond = listener;
    },
    stop() {},
  }));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Answers the latest request, as the worker would. */
async function narrate(narration: Partial<Narration>): Promise<void> {
  const request = requests.at(-1);
  if (request?.kind !== 'narrate') throw new Error('no narration was requested');
  await act(async () => respond({ kind: 'narrated', id: request.id, captions: [], slowdowns: [], ...narration }));
}

const caption = (text: string, atMs: number, untilMs: number) => ({ text, atMs, untilMs, ruleId: 'test' });
const shownText = () => screen.getByRole('status').querySelector('p')?.textContent;
const continueButton = () => screen.queryByRole('button', { name: 'Continue' });
const runLongerButton = () => screen.getByRole('button', { name: 'Run longer' });

/** Plays a run in which no promise breaks. */
function startPlaying(changes: Partial<Scenario> = {}) {
  const { parameters } = createTestSession('naive').getState().scenario;
  const session = createTestSession('naive', {
    stops: [],
    parameters: { ...parameters, failureProbability: 0 },
    ...changes,
  });
  renderWithSession(session, <Caption canResume />);
  act(() => session.getState().play());
  const advance = (ms: number) =>
    act(() => {
      wallMs += ms;
      session.getState().advance(ms);
    });
  return { session, advance };
}

it('shows each caption from the first frame of its span to the last, however short', async () => {
  const { advance } = startPlaying();
  await narrate({ captions: [caption('A', 100, 200), caption('B', 200, 250)] });
  const shown = [99, 1, 99, 1, 49, 1].map((ms) => {
    advance(ms);
    return shownText();
  });
  expect(shown).toEqual([undefined, 'A', 'A', 'B', 'B', undefined]);
});

it('answers an action at once, and drops the old run’s caption before the worker has answered', async () => {
  const { session, advance } = startPlaying();
  await narrate({ captions: [caption('All is well.', 0, 30_000)] });
  advance(400);
  act(() => session.getState().perform({ do: 'crash', target: 'worker-1' }));
  expect(shownText()).toBe('You chose “Kill worker 1”.');
  advance(2_000);
  expect(shownText()).toBeUndefined();
  await narrate({ captions: [caption('Worker 1 is down.', 400.001, 5_000)] });
  expect(shownText()).toBe('Worker 1 is down.');
});

it('narrates only the last of several quick edits, and ignores the answer for an earlier one', async () => {
  const { session, advance } = startPlaying();
  for (const target of ['worker-1', 'worker-2']) act(() => session.getState().perform({ do: 'crash', target }));
  advance(2_000);
  expect(requests).toHaveLength(1);
  await narrate({ captions: [caption('Outdated.', 0, 9_000)], slowdowns: [{ fromMs: 0, toMs: 9_000, factor: 0.5 }] });
  expect([shownText(), getSpeedFactor(session.getState())]).toEqual([undefined, 1]);
  expect(requests.slice(1)).toMatchObject([{ scenario: session.getState().scenario }]);
});

it('slows playback down under Auto, and narrates again for a chosen speed', async () => {
  const { session, advance } = startPlaying();
  await narrate({ slowdowns: [{ fromMs: 100, toMs: 500, factor: 0.25 }] });
  advance(500);
  expect(session.getState().viewMicros).toBe(200_000);
  act(() => session.getState().setSpeed(1));
  expect(requests).toMatchObject([{ isAuto: true }, { isAuto: false }]);
});

it('has a screen reader announce at most one caption in three seconds', async () => {
  const { advance } = startPlaying();
  await narrate({ captions: [1, 2, 3, 4, 5].map((n) => caption(`No. ${n}`, n * 1_000, (n + 1) * 1_000)) });
  const modes = [1, 2, 3, 4, 5].map(() => {
    advance(1_000);
    return screen.getByRole('status').getAttribute('aria-live');
  });
  expect(modes).toEqual(['polite', 'off', 'off', 'polite', 'off']);
});

it('pauses when “Why?” gets the focus, so that the button stays', async () => {
  const { session, advance } = startPlaying();
  advance(50);
  await narrate({ captions: [{ ...caption('Nobody leads.', 0, 100), about: { kind: 'noLeader' } }] });
  await userEvent.tab();
  expect(screen.getByRole('button', { name: 'Why?' })).toHaveFocus();
  expect(session.getState().playing).toBe(false);
});

describe('“Continue” and “Run longer”', () => {
  it('resumes after a remark, which goes at once', async () => {
    const { session, advance } = startPlaying({ stops: [{ when: { atMs: 300 }, why: 'Look here.' }] });
    advance(400);
    expect(shownText()).toBe('Look here.');
    await userEvent.click(continueButton()!);
    expect([session.getState().playing, shownText(), continueButton()]).toEqual([true, undefined, null]);
  });

  it.each([
    ['at its end', [], 'The run ends here.'],
    ['at a remark on its last moment', [{ when: { atMs: 1_000 }, why: 'Look here.' }], 'Look here.'],
  ])('extends a run that stopped %s', async (_, stops, text) => {
    const { session, advance } = startPlaying({ untilMs: 1_000, stops });
    advance(1_000);
    expect(shownText()).toBe(text);
    await userEvent.click(runLongerButton());
    expect(session.getState()).toMatchObject({ playing: true, untilMicros: 2_000_000, stoppedBecause: undefined });
  });

  it('is not offered when the user pauses', () => {
    const { session, advance } = startPlaying();
    advance(400);
    act(() => session.getState().pause());
    expect(continueButton()).toBeNull();
  });
});
