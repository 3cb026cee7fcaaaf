import { act, render, renderHook, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it, vi } from 'vitest';
import { runScenario } from '../../../src/analysis/run.ts';
import { hearKey } from '../../../src/app/playground/keyboard.ts';
import Game from '../../../src/features/game/Game.tsx';
import { secondsOf } from '../../../src/features/game/round.ts';
import { useIsAnswered } from '../../../src/features/lessons/parts/useIsAnswered.ts';
import { tap, tapNth } from '../../../src/features/panels/actions.ts';
import { SessionContext } from '../../../src/features/panels/useSession.ts';
import { createSession, type Session } from '../../../src/playback/session.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { loadCatalogue, presetHere, worldOf } from '../../../src/state/catalogues.ts';
import { isOver } from '../../../src/state/isRound.ts';

beforeAll(() => loadCatalogue('distribution'));

const FRAME_MS = 16.7;
const round = (): Scenario => presetHere('be-the-dispatcher')!;
const sessionOf = (scenario: Scenario): Session =>
  createSession({ world: worldOf('distribution')!, scenario, now: () => 0 });
const waitOf = (session: Session): unknown => session.getState().frame.figures.get('totalWaitMs')?.value;

/** Plays frame by frame to the end; the hand gives each job to the next worker as soon as it sees the job. */
function play(session: Session, hand: () => void = () => {}): void {
  session.getState().play();
  while (session.getState().playing) {
    session.getState().advance(FRAME_MS);
    hand();
  }
}

function played(session = sessionOf(round())): Session {
  let turn = 0;
  play(session, () => {
    const { scenario } = session.getState();
    tapNth(session, (turn % 4) + 1);
    if (session.getState().scenario !== scenario) turn++;
  });
  return session;
}

it('takes one tap for each job, at the next hundredth of a second, and ends with the last one started', () => {
  const session = played();
  const taps = session.getState().scenario.script.filter((entry) => entry.do === 'assign');
  expect(taps).toHaveLength(24);
  for (const { atMs } of taps) expect(atMs % 10).toBe(0);
  expect(isOver(session.getState())).toBe(true);
  expect(session.getState().viewMicros).toBeLessThan(session.getState().untilMicros);
});

it('has the same score when it is watched, when it is run without a page, and whatever is pressed meanwhile', () => {
  const session = played();
  const { scenario } = session.getState();
  const again = sessionOf(scenario);
  play(again, () => tap(again, 'worker-3'));
  expect(again.getState().scenario).toBe(scenario);
  expect(waitOf(again)).toBe(waitOf(session));
  expect(runScenario(scenario, worldOf('distribution')!).measures.totalWaitMs).toBe(waitOf(session));
});

it('is not begun or disturbed by the key that kills or slows a worker elsewhere', () => {
  const session = sessionOf(round());
  const room = { share() {}, qr() {}, drawer() {}, fullscreen() {}, nextView() {}, isTimed: false };
  const press = (isGame: boolean) =>
    hearKey(new KeyboardEvent('keydown', { code: 'KeyK', key: 'k' }), session, { ...room, isGame }, true);
  press(true);
  expect(session.getState().scenario.script).toEqual(round().script);
  expect(session.getState().playing).toBe(false);
  press(false);
  expect(session.getState().playing).toBe(true);
});

it('says the score, and the policies on the same jobs with the person among them', async () => {
  const session = played();
  const props = { onOpen: vi.fn(), onShare: vi.fn(), onClose: vi.fn() };
  render(
    <SessionContext value={session}>
      <Game {...props} />
    </SessionContext>,
  );
  const seconds = String(secondsOf(waitOf(session)));
  // What a lesson says after the round unfolds.
  expect(renderHook(() => useIsAnswered('be-the-dispatcher')).result.current).toBe(true);
  expect(screen.getByRole('status')).toHaveTextContent(`Your customers waited ${seconds} seconds in all.`);
  const rungs = (await screen.findAllByRole('listitem')).map((rung) => rung.textContent);
  expect(rungs).toHaveLength(7);
  expect(rungs).toContain(`You${seconds}`);
  const leastBusy = { ...round(), parameters: { ...round().parameters, dispatchPolicy: 'leastBusy' } };
  const { totalWaitMs } = runScenario({ ...leastBusy, untilMs: 120_000 }, worldOf('distribution')!).measures;
  expect(rungs).toContain(`Least busy first${secondsOf(totalWaitMs)}`);

  await userEvent.click(screen.getByRole('button', { name: /^Watch/ }));
  expect(props.onOpen.mock.lastCall![0].compare.second.parameters).toEqual({ dispatchPolicy: 'leastBusy' });
  await userEvent.click(screen.getByRole('button', { name: /^Round two/ }));
  within(screen.getByRole('region', { name: 'Round two' })).getByText(/all cards look alike/);
});

it('goes faster once each job has its worker, and shows the best round before this one', async () => {
  const session = played();
  const best = secondsOf(waitOf(session));
  render(
    <SessionContext value={session}>
      <Game onOpen={vi.fn()} onShare={vi.fn()} onClose={vi.fn()} />
    </SessionContext>,
  );
  expect(session.getState().speed).toBeGreaterThan(round().speed);
  await screen.findAllByRole('listitem');
  expect(screen.queryByText('Your best before')).toBeNull();

  await userEvent.click(screen.getByRole('button', { name: 'Again' }));
  expect(session.getState().speed).toBe(round().speed);
  act(() => void played(session));
  const rungs = (await screen.findAllByRole('listitem')).map((rung) => rung.textContent);
  expect(rungs).toContain(`Your best before${best}`);
});
