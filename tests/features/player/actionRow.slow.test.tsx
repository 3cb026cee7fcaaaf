import { act, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { useCutPreviewStore } from '../../../src/features/panels/cutPreviewStore.ts';
import { runTransportShortcut } from '../../../src/features/panels/transportKeys.ts';
import { ActionRow } from '../../../src/features/player/overlay/ActionRow.tsx';
import { allowCode } from '../../../src/state/allowedCodeStore.ts';
import { createTestSession, renderWithSession } from '../panels/testSession.tsx';

const SECOND = 1_000_000;
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const slider = (name: string) => screen.getByRole('slider', { name });
const SERVER_1_LEADS = { atMs: 20, do: 'elect', target: 'server-1' };
const cluster = () => createTestSession('kill-the-leader', { script: [SERVER_1_LEADS], stops: [] });

describe('an action on the stage', () => {
  it('starts a paused run', async () => {
    const session = cluster();
    renderWithSession(session, <ActionRow place="stage" />);
    await userEvent.click(button(/^Kill the leader/));
    expect(session.getState().scenario.script.at(-1)).toMatchObject({ do: 'crash', target: 'leader' });
    expect(session.getState().playing).toBe(true);
  });

  it('is orange only if it kills, even where another action is the main one', () => {
    renderWithSession(
      createTestSession('sandbox-balancer', { actions: ['slow-worker', 'kill-worker'] }),
      <ActionRow place="stage" />,
    );
    expect(button(/^Kill a worker/).className).toMatch(/danger/);
    expect(button(/^Slow down/).className).not.toMatch(/danger/);
  });

  it('appears in a run with third-party code only once that code is allowed', () => {
    const code = 'export const afterFailure = () => giveUp(); // of somebody else';
    const session = createTestSession('naive');
    const opened = { ...session.getState().opened, code, rule: { name: 'afterFailure' } as never };
    session.setState({ opened, scenario: opened });
    renderWithSession(session, <ActionRow place="stage" />);
    expect(screen.queryByRole('button', { name: /^Kill/ })).toBeNull();
    act(() => allowCode(code));
    expect(button(/^Kill/)).toBeVisible();
  });

  it('extends a run that has ended', async () => {
    const session = cluster();
    renderWithSession(session, <ActionRow place="stage" />);
    act(() => session.getState().seek(SECOND * 60));
    const { untilMicros } = session.getState();
    await userEvent.click(button(/^Kill the leader/));
    expect(session.getState().untilMicros).toBeGreaterThan(untilMicros);
    expect(session.getState()).toMatchObject({ playing: true, notice: undefined });
    expect(session.getState().scenario.script).toHaveLength(2);
  });

  it('is disabled while it has no target', async () => {
    const session = cluster();
    renderWithSession(session, <ActionRow place="stage" />);
    await userEvent.click(button(/^Kill the leader/));
    expect(button(/^Kill the leader/)).toHaveAttribute('aria-disabled', 'true');
    await userEvent.click(button(/^Kill the leader/));
    expect(session.getState().scenario.script).toHaveLength(2);
  });

  it('appears only if the scenario lists it', () => {
    renderWithSession(createTestSession('naive', { actions: ['outage', 'fails'] }), <ActionRow place="stage" />);
    button('Photo store down');
    slider('Failure rate');
    expect(screen.queryByRole('button', { name: /^Kill/ })).toBeNull();
  });

  it.each([
    ['kill-the-leader', { do: 'crash', target: 'leader' }],
    ['naive', { do: 'crash', target: /^worker-/ }],
  ])('is also triggered by K: %s', (id, command) => {
    const session = createTestSession(id);
    runTransportShortcut(session, 'kill');
    const { marks, playing } = session.getState();
    const [action] = marks.filter(({ own }) => own);
    expect(action?.command.do).toBe(command.do);
    expect(action?.command.target).toMatch(command.target);
    expect(playing).toBe(true);
  });

  it('can be undone and redone', async () => {
    const session = cluster();
    renderWithSession(session, <ActionRow place="stage" />);
    expect(button('Undo')).toHaveAttribute('aria-disabled', 'true');
    await userEvent.click(button(/^Kill the leader/));
    expect(screen.queryByRole('button', { name: 'Redo' })).toBeNull();
    await userEvent.click(button('Undo'));
    expect(session.getState().scenario.script).toHaveLength(1);
    await userEvent.click(button('Redo'));
    expect(session.getState().scenario.script).toHaveLength(2);
  });
});

describe('a slider on the stage', () => {
  it('adds one script entry on release', () => {
    const session = createTestSession('naive');
    renderWithSession(session, <ActionRow place="stage" />);
    act(() => session.getState().seek(2 * SECOND));
    const before = session.getState().scenario.script.length;
    const fails = slider('Failure rate');
    fireEvent.pointerDown(fails);
    for (const value of [0.4, 0.5, 0.6]) fireEvent.change(fails, { target: { value } });
    expect(session.getState().scenario.script).toHaveLength(before);
    fireEvent.pointerUp(fails);
    const { script } = session.getState().scenario;
    expect(script).toHaveLength(before + 1);
    expect(script).toContainEqual(expect.objectContaining({ do: 'set', parameter: 'failureProbability', value: 0.6 }));
    expect(session.getState().playing).toBe(true);
  });

  it('previews a partition, applies it, and heals it at zero', () => {
    const session = cluster();
    renderWithSession(session, <ActionRow place="stage" />);
    const cut = slider('Network partition');
    expect(cut).toHaveAttribute('max', '4');
    const drag = (...values: readonly number[]) => {
      fireEvent.pointerDown(cut);
      for (const value of values) fireEvent.change(cut, { target: { value } });
    };
    drag(1, 2);
    expect(useCutPreviewStore.getState().addresses).toEqual(['server-1', 'server-2', 'client-1']);
    expect(session.getState().scenario.script).toHaveLength(1);
    fireEvent.pointerUp(cut);
    expect(useCutPreviewStore.getState().addresses).toEqual([]);
    expect(session.getState().scenario.script.slice(1)).toMatchObject([{ do: 'partition' }]);
    expect(cut).toHaveAttribute('aria-valuetext', '2 of 5');
    drag(3);
    fireEvent.pointerUp(cut);
    expect(session.getState().frame.view.rules()).toHaveLength(1);
    drag(1, 0);
    expect(useCutPreviewStore.getState().addresses).toEqual([]);
    fireEvent.pointerUp(cut);
    expect(
      session
        .getState()
        .scenario.script.slice(1)
        .map((entry) => entry.do),
    ).toEqual(['partition', 'partition', 'heal']);
    expect(session.getState().frame.view.rules()).toEqual([]);
  });

  it.each(['naive-heartbeat', 'cut-off-with-lease', 'two-leaders'])(
    'calls the failed links of %s a partial partition',
    (id) => {
      const session = createTestSession(id);
      renderWithSession(session, <ActionRow place="stage" />);
      expect(slider('Network partition')).toHaveAttribute('aria-valuetext', '0 of 3');
      act(() => session.getState().seek(5 * SECOND));
      expect(slider('Network partition')).toHaveAttribute('aria-valuetext', 'partial');
    },
  );

  it('collapses into a button with its value where space is limited', async () => {
    renderWithSession(cluster(), <ActionRow place="bottom" />);
    expect(screen.queryByRole('slider')).toBeNull();
    await userEvent.click(button('Partition 0 of 5'));
    await screen.findByRole('slider', { name: 'Network partition' });
  });
});
