import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { SessionContext, useIsPlaying, useSession } from '#page/features/session/useSession.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getHistoryEntryId } from '#page/state/historyEntries.ts';
import { subscribeDeferred } from '#page/state/paintFirst.ts';
import { startUrlSync } from '#page/state/urlSync.ts';
import { flushDeferredUpdates } from '#page/ui/deferredUpdates.ts';
import { Slider, Switch } from '#page/ui/index.ts';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession } from '../features/session/testSession.tsx';

const KILL = { do: 'crash', target: 'worker-1' } as const;

let session: Session;
const state = () => session.getState();
const kill = () => act(() => state().perform(KILL));
const paint = () => act(() => vi.advanceTimersByTimeAsync(20));
const getShownSeed = () => Number(screen.getByRole('button').textContent);

function Panel() {
  const seed = useSession(({ scenario }) => scenario.seed);
  const increment = () => state().setSeed(seed + 1);
  return (
    <>
      <button type="button" onClick={increment} onKeyDown={increment} onPointerDown={increment}>
        {seed}
      </button>
      <Switch label="Even" checked={seed % 2 === 0} onChange={increment} />
      <Switch label="Refused" checked={false} onChange={() => {}} />
      <Slider label="Seed" value={seed} min={1} max={9} step={1} onCommit={state().setSeed} />
    </>
  );
}

const Playing = () => <p>{useIsPlaying() ? 'playing' : 'paused'}</p>;

beforeAll(() => loadCatalogue('work-queue'));

beforeEach(() => {
  vi.useFakeTimers();
  session = createTestSession('one-is-not-enough');
  state().setSeed(1);
  // `afterPaint` waits only on a page that has a size.
  vi.spyOn(Element.prototype, 'clientHeight', 'get').mockReturnValue(600);
  render(
    <SessionContext value={session}>
      <Panel />
      <Playing />
    </SessionContext>,
  );
});

afterEach(() => {
  act(flushDeferredUpdates);
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it.each([
  ['a command', true, () => state().perform(KILL)],
  ['a command from a room', true, () => state().performAll([KILL], { actor: 'Ada' })],
  ['a setting', true, () => state().setParameter('workers', 3)],
  ['Undo', true, () => state().undo()],
  ['Redo', true, () => state().redo()],
  ['Play', true, () => state().play()],
  ['another view', false, () => state().setStageView('messages')],
  ['another run', false, () => state().open({ ...state().opened })],
])('%s: the panels wait for the paint: %s', async (_, waits, action) => {
  kill();
  kill();
  act(() => void state().undo());
  await paint();
  let shown = state();
  subscribeDeferred(session, () => {
    shown = state();
  });
  act(() => void action());
  expect(shown !== state()).toBe(waits);
  await paint();
  expect(shown).toBe(state());
});

it('writes an action to the URL after its paint', async () => {
  const context = { entry: getHistoryEntryId(), displayOptions: {}, lesson: undefined };
  onTestFinished(startUrlSync(session, () => context));
  await act(async () => {});
  await act(async () => state().perform(KILL));
  expect(location.hash).not.toContain('crash:worker-1');
  await paint();
  expect(location.hash).toContain('crash:worker-1');
});

it('shows Play, a switch and a slider at once, unless the change is refused', () => {
  fireEvent.click(screen.getByLabelText('Refused'));
  expect(screen.getByLabelText('Refused')).not.toBeChecked();
  fireEvent.click(screen.getByLabelText('Even'));
  expect(screen.getByLabelText('Even')).toBeChecked();
  fireEvent.change(screen.getByRole('slider'), { target: { value: '5' } });
  expect(screen.getByRole('slider')).toHaveValue('5');
  act(() => state().play());
  expect(screen.getByText('playing')).toBeVisible();
  expect(getShownSeed()).toBe(1);
});

it.each(['click', 'keyDown', 'pointerDown'] as const)('a second %s before the paint acts on current panels', (type) => {
  fireEvent[type](screen.getByRole('button'));
  expect(getShownSeed()).toBe(1);
  fireEvent[type](screen.getByRole('button'));
  expect(state().scenario.seed).toBe(3);
});

it('does not wait in a hidden tab', () => {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  act(() => state().setSeed(2));
  expect(getShownSeed()).toBe(2);
});

it('catches up if the frame never comes', () => {
  vi.spyOn(globalThis, 'requestAnimationFrame').mockReturnValue(0);
  act(() => state().setSeed(2));
  act(() => void vi.advanceTimersByTime(1_000));
  expect(getShownSeed()).toBe(2);
});
