import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { Question } from '../../../src/app/playground/overlay/Question.tsx';
import { Collapsible } from '../../../src/features/lessons/parts/Collapsible.tsx';
import { markAnswered } from '../../../src/state/answeredStore.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { createTestSession, preset, renderWithSession } from '../panels/testSession.tsx';

beforeAll(() => loadCatalogue('work-queue'));
beforeEach(() => localStorage.clear());

const isOpen = () => screen.getByRole('group').hasAttribute('open');

/** Renders the run `id` and a collapsed explanation of the run `opensAfter`. */
function open(id: string, opensAfter: string) {
  const session = createTestSession(id);
  const { unmount } = renderWithSession(
    session,
    <>
      <Question isPhone />
      <Collapsible title="After the run" opensAfter={opensAfter}>
        Both of them.
      </Collapsible>
    </>,
  );
  return { session, unmount };
}

it('stays collapsed until the run has shown its answer, then stays expanded when another run opens', () => {
  const { session, unmount } = open('two-grab-one', 'two-grab-one');
  expect(isOpen()).toBe(false);
  act(() => session.getState().seek(100_000));
  expect(isOpen()).toBe(false);
  act(() => session.getState().seek(session.getState().untilMicros));
  expect(isOpen()).toBe(true);
  act(() => session.getState().open(preset('naive')));
  expect(isOpen()).toBe(true);
  unmount();
  // Remounted, as after a visit to another stage of the lesson.
  open('naive', 'two-grab-one');
  expect(isOpen()).toBe(true);
});

it('stays collapsed after an edited run', () => {
  const { session } = open('one-is-not-enough', 'one-is-not-enough');
  act(() => session.getState().setSeed(99));
  act(() => session.getState().seek(session.getState().untilMicros));
  expect(isOpen()).toBe(false);
});

it('can be expanded early, and collapsed again', async () => {
  open('poison', 'poison');
  await userEvent.click(screen.getByText('After the run'));
  expect(isOpen()).toBe(true);
  await userEvent.click(screen.getByText('After the run'));
  expect(isOpen()).toBe(false);
});

it('expands after a custom run regardless of its author, but not after another run of the same preset', () => {
  const session = createTestSession('two-grab-one');
  const { scenario } = session.getState();
  const own = { ...scenario, title: 'Mine', seed: scenario.seed + 1 };
  act(() => markAnswered({ ...own, by: 'Platform team' }));
  for (const [opensAfter, isSeen] of [
    [own, true],
    [{ ...own, title: 'Other' }, false],
  ] as const) {
    const { unmount } = renderWithSession(
      session,
      <Collapsible title="After the run" opensAfter={opensAfter}>
        Both of them.
      </Collapsible>,
    );
    expect(isOpen()).toBe(isSeen);
    unmount();
  }
});
