import { act, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { SeekProgress } from '#page/features/stage/SeekProgress.tsx';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { stage } from '#worlds/work-queue/picture/stage.ts';
import { LAPTOP } from '../../../engine/scene/support.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const TARGET = 30_000_000;

function openOnSlowDevice() {
  let clockMs = 0;
  const session = createTestSession('naive', {}, () => (clockMs += 8));
  const arrive = () => act(() => session.getState().advance(0, Number.POSITIVE_INFINITY));
  arrive();
  return { session, arrive };
}

afterEach(() => vi.useRealTimers());

it('builds no scene until a seek arrives', () => {
  const { session, arrive } = openOnSlowDevice();
  const controller = createSceneController(session, stage, LAPTOP);
  session.subscribe(controller.renew);
  const before = controller.picture();
  session.getState().seek(TARGET);
  session.getState().advance(0);
  expect(controller.picture()).toBe(before);
  arrive();
  expect(controller.picture()).not.toBe(before);
});

it('shows progress only once a seek has taken a while, and until it arrives', () => {
  vi.useFakeTimers();
  const { session, arrive } = openOnSlowDevice();
  renderWithSession(session, <SeekProgress />);
  act(() => session.getState().seek(TARGET));
  act(() => vi.advanceTimersByTime(100));
  expect(screen.queryByRole('progressbar')).toBeNull();
  act(() => vi.advanceTimersByTime(1_000));
  const bar = screen.getByRole<HTMLProgressElement>('progressbar');
  expect(bar).toHaveAccessibleName();
  const { value } = bar;
  act(() => session.getState().advance(0, 32));
  expect(bar.value).toBeGreaterThan(value);
  arrive();
  expect(screen.queryByRole('progressbar')).toBeNull();
});
