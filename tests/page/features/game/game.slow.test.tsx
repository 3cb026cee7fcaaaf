import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it, vi } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import Game from '#page/features/game/Game.tsx';
import { toScoreSeconds } from '#page/features/game/round.ts';
import { handleShortcut } from '#page/features/player/keyboard.ts';
import { tapNode, tapNthNode } from '#page/features/session/actions.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { isRoundOver } from '#page/state/gameRound.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { createSession, type Session } from '#runs/playback/session.ts';

beforeAll(() => loadCatalogue('distribution'));

const FRAME_MS = 16.7;
const round = (): Scenario => getLoadedPreset('be-the-dispatcher')!;
const createGameSession = (scenario: Scenario): Session =>
  createSession({ world: getLoadedWorld('distribution')!, scenario, now: () => 0 });
const getTotalWait = (session: Session): unknown => session.getState().frame.metrics.get('totalWaitMs')?.value;

/** Plays to the end frame by frame, calling `onFrame` after each. */
function play(session: Session, onFrame: () => void = () => {}): void {
  session.getState().play();
  while (session.getState().playing) {
    session.getState().advance(FRAME_MS);
    onFrame();
  }
}

function playRoundRobin(session = createGameSession(round())): Session {
  let turn = 0;
  play(session, () => {
    const { scenario } = session.getState();
    tapNthNode(session, (turn % 4) + 1);
    if (session.getState().scenario !== scenario) turn++;
  });
  return session;
}

it('records one tap per job, rounded to 10 ms, and ends when the last job has started', () => {
  const session = playRoundRobin();
  const taps = session.getState().scenario.script.filter((entry) => entry.do === 'assign');
  expect(taps).toHaveLength(24);
  for (const { atMs } of taps) expect(atMs % 10).toBe(0);
  expect(isRoundOver(session.getState())).toBe(true);
  expect(session.getState().viewMicros).toBeLessThan(session.getState().untilMicros);
});

it('scores the same in a replay, which ignores taps, and in a headless run', () => {
  const session = playRoundRobin();
  const { scenario } = session.getState();
  const again = createGameSession(scenario);
  play(again, () => tapNode(again, 'worker-3'));
  expect(again.getState().scenario).toBe(scenario);
  expect(getTotalWait(again)).toBe(getTotalWait(session));
  expect(runScenario(scenario, getLoadedWorld('distribution')!).measures.totalWaitMs).toBe(getTotalWait(session));
});

it('ignores the K shortcut', () => {
  const session = createGameSession(round());
  const room = { share() {}, qr() {}, details() {}, fullscreen() {}, nextView() {}, isTimed: false };
  const press = (isGame: boolean) =>
    handleShortcut(new KeyboardEvent('keydown', { code: 'KeyK', key: 'k' }), session, { ...room, isGame }, true);
  press(true);
  expect(session.getState().scenario.script).toEqual(round().script);
  expect(session.getState().playing).toBe(false);
  press(false);
  expect(session.getState().playing).toBe(true);
});

it('shows the score, ranked among the policies on the same jobs', async () => {
  const session = playRoundRobin();
  const props = { onOpen: vi.fn(), onShare: vi.fn(), onClose: vi.fn() };
  render(
    <SessionContext value={session}>
      <Game {...props} />
    </SessionContext>,
  );
  const seconds = String(toScoreSeconds(getTotalWait(session)));
  expect(screen.getByRole('status')).toHaveTextContent(`Your customers waited ${seconds} seconds in all.`);
  const rungs = (await screen.findAllByRole('listitem')).map((rung) => rung.textContent);
  expect(rungs).toHaveLength(7);
  expect(rungs).toContain(`You${seconds}`);
  const leastBusy = { ...round(), parameters: { ...round().parameters, dispatchPolicy: 'leastBusy' } };
  const { totalWaitMs } = runScenario({ ...leastBusy, untilMs: 120_000 }, getLoadedWorld('distribution')!).measures;
  expect(rungs).toContain(`Least outstanding requests${toScoreSeconds(totalWaitMs)}`);

  await userEvent.click(screen.getByRole('button', { name: /^Compare/ }));
  expect(props.onOpen.mock.lastCall![0].compare.second.parameters).toEqual({ dispatchPolicy: 'leastBusy' });
  await userEvent.click(screen.getByRole('button', { name: /^Round two/ }));
  within(screen.getByRole('region', { name: 'Round two' })).getByText(/they all look alike/);
});

it('speeds up once every job is assigned, and shows the previous best score', async () => {
  const session = playRoundRobin();
  const best = toScoreSeconds(getTotalWait(session));
  render(
    <SessionContext value={session}>
      <Game onOpen={vi.fn()} onShare={vi.fn()} onClose={vi.fn()} />
    </SessionContext>,
  );
  expect(session.getState().speed).toBeGreaterThan(round().speed);
  await screen.findAllByRole('listitem');
  expect(screen.queryByText('Your previous best')).toBeNull();

  await userEvent.click(screen.getByRole('button', { name: 'Again' }));
  expect(session.getState().speed).toBe(round().speed);
  act(() => void playRoundRobin(session));
  const rungs = (await screen.findAllByRole('listitem')).map((rung) => rung.textContent);
  expect(rungs).toContain(`Your previous best${best}`);
});
