import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { Question } from '../../../src/app/playground/overlay/Question.tsx';
import { Folded } from '../../../src/features/lessons/parts/Folded.tsx';
import { markAnswered } from '../../../src/state/answeredStore.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { preset, renderIn, sessionOf } from '../panels/withSession.tsx';

beforeAll(() => loadCatalogue('work-queue'));
beforeEach(() => localStorage.clear());

const isOpen = () => screen.getByRole('group').hasAttribute('open');

/** A run on the stage, and beside it the text that explains `after`. */
function open(id: string, after: string) {
  const session = sessionOf(id);
  const { unmount } = renderIn(
    session,
    <>
      <Question isPhone />
      <Folded title="After the run" after={after}>
        Both of them.
      </Folded>
    </>,
  );
  return { session, unmount };
}

it('stays folded until the run has shown its answer, and unfolded when another run is opened', () => {
  const { session, unmount } = open('two-grab-one', 'two-grab-one');
  expect(isOpen()).toBe(false);
  act(() => session.getState().seek(100_000));
  expect(isOpen()).toBe(false);
  act(() => session.getState().seek(session.getState().untilMicros));
  expect(isOpen()).toBe(true);
  act(() => session.getState().open(preset('naive')));
  expect(isOpen()).toBe(true);
  unmount();
  // Another stage of the lesson was read meanwhile.
  open('naive', 'two-grab-one');
  expect(isOpen()).toBe(true);
});

it('a changed run explains nothing', () => {
  const { session } = open('one-is-not-enough', 'one-is-not-enough');
  act(() => session.getState().setSeed(99));
  act(() => session.getState().seek(session.getState().untilMicros));
  expect(isOpen()).toBe(false);
});

it('can be unfolded earlier, and folded again', async () => {
  open('poison', 'poison');
  await userEvent.click(screen.getByText('After the run'));
  expect(isOpen()).toBe(true);
  await userEvent.click(screen.getByText('After the run'));
  expect(isOpen()).toBe(false);
});

it('unfolds after somebody’s own run, whoever signed it, and not after another one of the same scenario', () => {
  const session = sessionOf('two-grab-one');
  const { scenario } = session.getState();
  const own = { ...scenario, title: 'Mine', seed: scenario.seed + 1 };
  act(() => markAnswered({ ...own, by: 'Platform team' }));
  for (const [after, isSeen] of [
    [own, true],
    [{ ...own, title: 'Other' }, false],
  ] as const) {
    const { unmount } = renderIn(
      session,
      <Folded title="After the run" after={after}>
        Both of them.
      </Folded>,
    );
    expect(isOpen()).toBe(isSeen);
    unmount();
  }
});
