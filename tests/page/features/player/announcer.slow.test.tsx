import { act } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Announcer } from '#page/features/player/Announcer.tsx';
import { scrubbing } from '#page/features/timeline/scrubbing.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';

test('announces a violation once, during playback, and the position after a pause', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  // Another test may have scrubbed the timeline with a different clock.
  scrubbing.end();
  const session = createTestSession('naive');
  const { container } = renderWithSession(session, <Announcer />);
  const advanceTime = (ms: number) =>
    act(() => {
      session.getState().advance(ms);
      vi.advanceTimersByTime(ms);
    });
  const isBroken = () => session.getState().frame.invariants.some(({ verdict }) => verdict.kind === 'broken');
  act(() => session.getState().play());
  while (!isBroken()) {
    expect(container.textContent).toBe('');
    advanceTime(50);
  }
  for (let frame = 0; frame < 10; frame++) advanceTime(50);
  expect(container.textContent).toContain('No job is lost');
  act(() => session.getState().pause());
  advanceTime(400);
  const summary = container.textContent;
  expect(summary).toMatch(/paused at [\d.]+ seconds/);
  expect(summary).not.toContain('No job is lost');
  act(() => session.getState().play());
  for (let frame = 0; frame < 50; frame++) advanceTime(50);
  expect(container.textContent).toBe(summary);

  // A seek over the violation announces it again.
  const { viewMicros, pause, seek } = session.getState();
  act(() => pause());
  for (const atMicros of [0, viewMicros]) {
    act(() => seek(atMicros));
    advanceTime(800);
  }
  expect(container.textContent).toContain('No job is lost');
});

test('says nothing about a run that has just opened, whose bet is still to come', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  scrubbing.end();
  const session = createTestSession('naive');
  session.getState().seek(1_000_000);
  const { container } = renderWithSession(session, <Announcer />);
  act(() => session.getState().open(preset('retry-at-once')));
  act(() => void vi.advanceTimersByTime(3_000));
  expect(container.textContent).toBe('');
});
