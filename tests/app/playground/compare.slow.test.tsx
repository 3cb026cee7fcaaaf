import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import ComparisonView from '../../../src/app/playground/compare/ComparisonView.tsx';
import { SideMenu } from '../../../src/app/playground/compare/SideMenu.tsx';
import { OtherRun } from '../../../src/app/playground/lesson/OtherRun.tsx';
import { NavigationContext } from '../../../src/app/playground/navigationContext.ts';
import { performKeyAction } from '../../../src/features/panels/actions.ts';
import { getComparison } from '../../../src/playback/comparison.ts';
import type { Session } from '../../../src/playback/session.ts';
import { withResolvedTargets } from '../../../src/playback/targets.ts';
import type { Parameters } from '../../../src/simulation/kernel/types.ts';
import { sideBySide } from '../../../src/simulation/scenarios/sideBySide.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { createTestSession, renderWithSession } from '../../features/panels/testSession.tsx';

beforeAll(() => loadCatalogue('distribution'));
beforeEach(() => localStorage.clear());

/** Advances like the player until both sides finish seeking. The second side uses the real clock. */
function finishSeek(session: Session): void {
  const { playable } = getComparison(session);
  while (playable.getState().pendingSeekMicros !== undefined) playable.getState().advance(16);
}

it('switches one side’s policy at the same playback time, which removes the bet', async () => {
  const session = createTestSession('one-slow-worker');
  const second = getComparison(session).getState().second!;
  session.getState().seek(10_000_000);
  renderWithSession(
    session,
    <>
      <SideMenu side="second" isSelected={false} onSelect={() => {}} />
      <NavigationContext value={{} as never}>
        <OtherRun onLeave={() => {}} onPhase={() => {}} />
      </NavigationContext>
    </>,
  );
  screen.getByText(/Which policy notices/);
  await userEvent.click(screen.getByRole('button', { name: 'Least outstanding requests' }));
  await userEvent.click(screen.getByRole('menuitemradio', { name: /^Random/ }));
  screen.getByRole('button', { name: 'Random' });
  act(() => finishSeek(session));
  expect(session.getState().frame.view.parameters.dispatchPolicy).toBe('roundRobin');
  expect(second.getState().frame.view.parameters.dispatchPolicy).toBe('random');
  expect(second.getState().viewMicros).toBe(10_000_000);
  expect(screen.queryByText(/Which policy notices/)).toBeNull();
});

/** Renders a comparison of a preset and a changed copy. */
function renderComparison(id: string, atMicros: number, other: Parameters, seed?: number) {
  const session = createTestSession(id);
  session.getState().seek(atMicros);
  const { scenario } = session.getState();
  const changed = { ...scenario, parameters: { ...scenario.parameters, ...other }, seed: seed ?? scenario.seed };
  session.getState().open(sideBySide(scenario, changed, { first: 'As it was', second: 'Changed' }), {
    viewMicros: atMicros,
  });
  const second = getComparison(session).getState().second!;
  renderWithSession(
    session,
    <ComparisonView second={second} isPhone={false} selectedSide="first" onSelectSide={() => {}} />,
  );
  act(() => finishSeek(session));
  return { session, scenario, changed, second };
}

const getCrashed = (session: Session) => {
  const { view } = session.getState().frame;
  return view.addresses().filter((address) => view.process(address)!.status === 'crashed');
};
const pressKill = (session: Session) =>
  act(() => {
    performKeyAction(session, 'K');
    session.getState().pause();
    finishSeek(session);
  });

it.each([
  ['“As it was”', ({ changed }: ReturnType<typeof renderComparison>) => changed],
  ['“Changed”', ({ scenario }: ReturnType<typeof renderComparison>) => scenario],
] as const)(
  'closing %s continues the other run at the same time, and Undo restores the comparison',
  async (name, left) => {
    const shown = renderComparison('naive', 5_000_000, { workers: 2 });
    const { session } = shown;
    await userEvent.click(screen.getByRole('button', { name: `Close ${name}` }));
    const { scenario, viewMicros, undo } = session.getState();
    expect(scenario.compare).toBeUndefined();
    expect(scenario.parameters).toEqual(left(shown).parameters);
    expect(viewMicros).toBe(5_000_000);
    act(undo);
    expect(session.getState().scenario.compare).toBeDefined();
  },
);

it('crashes the same worker in both runs, even if a different one is busy in the second', () => {
  const { session, second } = renderComparison('naive', 1_000_000, { processingMs: 700 });
  const busy = ({ getState }: Session) =>
    getState().world.kernel.resolveRole('busy-worker', getState().frame.view, () => 0);
  while ([session, second].some((one) => busy(one) === undefined) || busy(session) === busy(second))
    act(() => {
      session.getState().seek(session.getState().viewMicros + 100_000);
      finishSeek(session);
    });
  pressKill(session);
  expect(getCrashed(session)).toHaveLength(1);
  expect(getCrashed(second)).toEqual(getCrashed(session));
});

it('resolves the script’s role targets, so that a compared run loses the same worker', () => {
  const alone = createTestSession('worker-dies', { script: [{ atMs: 6_000, do: 'crash', target: 'any-worker' }] });
  alone.getState().seek(7_000_000);
  const { frontier, scenario } = alone.getState();
  expect(withResolvedTargets(frontier, scenario).script).toEqual([
    { atMs: 6_000, do: 'crash', target: getCrashed(alone)[0] },
  ]);
});

it('shows a notice if the runs have different leaders, or none', () => {
  const { session, second } = renderComparison('elect', 900_000, {}, 8);
  const leader = ({ getState }: Session) =>
    getState().world.kernel.resolveRole('leader', getState().frame.view, () => 0);
  const [here, there] = [leader(session), leader(second)].map((one) => one?.replace('-', ' '));
  expect(here).not.toBe(there);
  pressKill(session);
  expect(session.getState().notice).toBe(`Each run has its own leader: ${here} in “As it was”, ${there} in “Changed”.`);
  act(() => {
    session.getState().undo();
    session.getState().seek(0);
    session.getState().perform({ do: 'crash', target: 'leader' });
    finishSeek(session);
  });
  expect(session.getState().notice).toMatch(/^Nothing happened in “As it was”: /);
});

it('titles the chart with the line that it draws', () => {
  renderComparison('kill-the-coordinator', 1_000_000, { processingMs: 700 });
  expect(screen.getByRole('figure')).toHaveTextContent(/^What went wrong with the jobs\? Assigned late so far/);
});
