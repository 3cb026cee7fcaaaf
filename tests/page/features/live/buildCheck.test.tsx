import { fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createBuildCheck } from '#page/features/live/buildCheck.ts';
import { writeStored } from '#page/state/storage.ts';
import { useNewVersion } from '#page/ui/newVersion.ts';

const GUESS_KEY = 'lockstep.guess.test';

beforeEach(() => void render(<meta name="build" content="old" />));
afterEach(() => {
  vi.restoreAllMocks();
  writeStored(GUESS_KEY, undefined);
  useNewVersion.setState(useNewVersion.getInitialState());
});

const type = () => fireEvent.input(screen.getByRole('textbox'), { target: { value: 'Half a sent' } });
const setTime = (nowMs: number) => vi.spyOn(performance, 'now').mockReturnValue(nowMs);

test.each([
  ['navigate', [null, 'old'], [false, false]],
  ['navigate', ['new'], [true]],
  ['reload', ['old', 'new'], [false, true]],
  ['reload', ['new', 'new', 'newer'], [false, false, false]],
])('after a %s, the server builds %j reload the page: %j', (type, builds, expected) => {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as PerformanceNavigationTiming]);
  expect(builds.map(createBuildCheck())).toEqual(expected);
  expect(useNewVersion.getState().isAvailable).toBe(builds.includes('new'));
});

test('a field that stores its text delays the reload only while the user types', () => {
  const shouldReload = createBuildCheck();
  render(<textarea data-autosaves />);
  setTime(0);
  type();
  expect(shouldReload('new')).toBe(false);
  setTime(5_000);
  expect(shouldReload('new')).toBe(true);
});

test('any other field delays it until it closes', () => {
  const shouldReload = createBuildCheck();
  const { unmount } = render(<input />);
  setTime(0);
  type();
  setTime(5_000);
  expect(shouldReload('new')).toBe(false);
  unmount();
  expect(shouldReload('new')).toBe(true);
});

test('text that the storage refused prevents it', () => {
  const shouldReload = createBuildCheck();
  render(<textarea data-autosaves onChange={({ target }) => writeStored(GUESS_KEY, target.value)} />);
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('The storage is full');
  });
  setTime(0);
  type();
  setTime(5_000);
  expect(shouldReload('new')).toBe(false);
});
