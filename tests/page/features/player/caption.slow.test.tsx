import { act, renderHook, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { Caption } from '#page/features/player/caption/Caption.tsx';
import { loadNarration } from '#page/features/player/caption/captionTrack.ts';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;
let wallMs = 0;

beforeAll(loadNarration);
beforeAll(() => setAnalysisWorkerFactory(() => ({ post() {}, listen() {}, stop() {} })));

beforeEach(() => {
  vi.spyOn(performance, 'now').mockImplementation(() => wallMs);
});

/** Plays frames of 100 ms, rendering after each. */
function playFrames(session: Session, frameCount: number): void {
  for (let n = 0; n < frameCount; n++) {
    act(() => {
      wallMs += 100;
      session.getState().advance(100);
    });
  }
}

it('shows exactly the narration’s caption in every frame, playing or paused', () => {
  const session = createTestSession('kill-the-leader-scripted', { stops: [] });
  const { scenario, world } = session.getState();
  const { captions } = narrate(scenario, world);
  renderWithSession(session, <Caption />);
  const shown = new Set<string | undefined>();
  for (let n = 0; n < 150 && session.getState().viewMicros < 1_500_000; n++) {
    act(() => session.getState().play());
    playFrames(session, 1);
    if (n % 2 === 0) act(() => session.getState().pause());
    const nowMs = session.getState().viewMicros / 1_000;
    const text = screen.getByRole('status').querySelector('p')?.textContent;
    expect(text).toBe(captions.find(({ atMs, untilMs }) => atMs <= nowMs && nowMs < untilMs)?.text);
    shown.add(text);
  }
  expect(shown.size).toBeGreaterThan(3);
});

it('describes what violated an invariant, and offers “Why?”', async () => {
  const session = createTestSession('naive', { stops: [] });
  renderWithSession(session, <Caption />);
  act(() => session.getState().play());
  const isBroken = () => session.getState().frame.invariants.some(({ verdict }) => verdict.kind === 'broken');
  for (let n = 0; n < 100 && !isBroken(); n++) playFrames(session, 1);
  for (let n = 0; n < 16 && !screen.queryByText(/job 1\b.*lost/i); n++) playFrames(session, 1);
  screen.getByText(/job 1\b.*lost/i);
  const { result } = renderHook(useWhyQuery);
  await userEvent.click(screen.getByRole('button', { name: 'Why?' }));
  expect(session.getState().playing).toBe(false);
  expect(result.current).toMatchObject({ about: { kind: 'promise', id: 'noJobLost' } });
});

it('shows a generic caption for a violation that no other caption covers', () => {
  const session = createTestSession('naive', { stops: [] });
  renderWithSession(session, <Caption />);
  act(() => session.getState().play());
  playFrames(session, 1);
  const { frame } = session.getState();
  const late = { kind: 'broken', atMicros: 1, entryId: 1, because: '' } as const;
  const invariants = frame.invariants.map((lamp, n) => (n === 0 ? { ...lamp, verdict: late } : lamp));
  act(() => session.setState({ frame: { ...frame, invariants } }));
  screen.getByText(`A guarantee is violated: “${invariants[0]!.title}”.`);
});

it('does not repeat an earlier stop’s reason at a later pause', () => {
  const session = createTestSession('naive', { stops: [{ when: { atMs: 2_000 }, why: 'Watch the floor.' }] });
  renderWithSession(session, <Caption />);
  act(() => session.getState().play());
  playFrames(session, 25);
  screen.getByText('Watch the floor.');
  act(() => session.getState().play());
  playFrames(session, 100);
  act(() => session.getState().pause());
  expect(screen.queryByText('Watch the floor.')).toBeNull();
});

it('shows the reason for an automatic stop, but none for a manual pause', () => {
  const session = createTestSession('naive', { stops: [{ when: { atMs: 2_000 }, why: 'Watch the floor.' }] });
  const { container } = renderWithSession(session, <Caption />);
  act(() => session.getState().play());
  playFrames(session, 10);
  act(() => session.getState().pause());
  expect(container).not.toHaveTextContent('floor');
  act(() => session.getState().play());
  playFrames(session, 10);
  expect(session.getState().playing).toBe(false);
  expect(container).toHaveTextContent('Watch the floor.');
  act(() => session.getState().stepEvent(1));
  expect(container).not.toHaveTextContent('floor');
});

it('after a change in the past, compares both runs once the new one has caught up', () => {
  const session = createTestSession('naive', { stops: [] });
  renderWithSession(session, <Caption />);
  const { seek, setParameter } = session.getState();
  act(() => seek(40 * SECOND));
  act(() => seek(SECOND));
  act(() => setParameter('failureProbability', 0));
  act(() => seek(39 * SECOND));
  expect(screen.queryByText(/The previous run: /)).toBeNull();
  act(() => seek(40 * SECOND));
  screen.getByText(/^At 40 s, this run: \d+ of \d+ done, 0 lost\. The previous run: \d+ of \d+ done, [1-9]\d* lost\.$/);
});

it('does not compare with a run that had barely progressed', () => {
  const session = createTestSession('naive');
  renderWithSession(session, <Caption />);
  const { seek, setParameter } = session.getState();
  act(() => seek(5 * SECOND));
  act(() => seek(4 * SECOND));
  act(() => setParameter('failureProbability', 0));
  act(() => seek(40 * SECOND));
  expect(screen.queryByText(/The previous run: /)).toBeNull();
});
