import { act } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Announcer } from '../../../src/app/playground/Announcer.tsx';
import { scrubbing } from '../../../src/features/panels/scrubbing.ts';
import { renderIn, sessionOf } from '../../features/panels/withSession.tsx';

test('a screen reader hears of a promise that breaks while the run plays, and where the run stands after a pause', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  // Another test may have dragged the timeline, by another clock.
  scrubbing.end();
  const session = sessionOf('naive');
  const { container } = renderIn(session, <Announcer />);
  const pass = (ms: number) =>
    act(() => {
      session.getState().advance(ms);
      vi.advanceTimersByTime(ms);
    });
  const isBroken = () => session.getState().frame.promises.some(({ verdict }) => verdict.kind === 'broken');
  act(() => session.getState().play());
  while (!isBroken()) {
    expect(container.textContent).toBe('');
    pass(50);
  }
  for (let frame = 0; frame < 10; frame++) pass(50);
  expect(container.textContent).toBe('Broken: No job is lost.');
  act(() => session.getState().pause());
  pass(400);
  expect(container.textContent).toMatch(/^At .* Broken: No job is lost\.$/);
  // What was broken before is no news.
  act(() => session.getState().play());
  for (let frame = 0; frame < 50; frame++) pass(50);
  expect(container.textContent).toMatch(/^At /);
});
