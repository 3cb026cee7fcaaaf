import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import States from '#page/features/views/States/States.tsx';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';
import { mockStageSize } from '../stage/support.ts';

function renderStates(id: string, atMs: number, changes: Partial<Scenario> = {}, canSeek = true) {
  const session = createTestSession(id, changes);
  session.getState().seek(atMs * 1_000);
  renderWithSession(session, <States canSeek={canSeek} />);
  return session;
}

const withParams = (id: string, params: Scenario['parameters']) => ({
  parameters: { ...preset(id).parameters, ...params },
});
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const findButton = (name: string | RegExp) => screen.findByRole('button', { name });
const details = () => within(screen.getByRole('region', { name: 'The selected process' }));
const getFact = (label: string) => screen.getByText(label).nextElementSibling?.textContent;
const select = (session: Session, id: string) => act(() => session.getState().select({ kind: 'address', id }));

/** The trace's entries for servers that became the leader. */
function getElections(session: Session): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(0, Number.POSITIVE_INFINITY, (entry) => entries.push(entry));
  return entries.filter(({ kind, data }) => kind === 'stateEntered' && data.state === 'leader');
}

const toName = ({ address }: TraceEntry) => address.replace('server-', 'Server ');

beforeEach(() => {
  mockStageSize();
  return () => vi.restoreAllMocks();
});

describe('the States view', () => {
  it('shows each server in its state, and follows the leader', async () => {
    const session = renderStates('kill-the-leader-scripted', 1_000);
    const [first, second] = getElections(session);
    await findButton(new RegExp(`^${toName(second!)}: leader\\.`));
    button(new RegExp(`^${toName(first!)}: down\\.`));
    expect(screen.getAllByRole('button', { name: /^Server (\d): follower\. S\1$/ })).toHaveLength(3);
    details().getByRole('button', { name: new RegExp(`${toName(second!)} leader$`) });
    await details().findByText(/^It wins a majority \(“request vote reply” from server \d\)\.$/);
    expect(getFact('Term')).toBe('2');
  });

  it('counts what has happened up to the moment on screen, also after rewinding', async () => {
    const session = renderStates('kill-the-leader-scripted', 1_500);
    await findButton('Candidate to leader: wins a majority 2×. Taken 2 times');
    const [first] = getElections(session);
    act(() => session.getState().seek(first!.atMicros));
    await findButton('Candidate to leader: wins a majority 1×. Taken 1 time');
    act(() => session.getState().seek(first!.atMicros - 1));
    await findButton('Candidate to leader: wins a majority. Not taken yet');
  });

  it('forgets the transitions of a future that an action has replaced', async () => {
    const session = renderStates('kill-the-leader-scripted', 1_500);
    await findButton(/^Candidate to leader.*2 times/);
    act(() => {
      session.getState().removeEntry(session.getState().scenario.script.findIndex((entry) => entry.do === 'crash'));
      session.getState().seek(1_500_000);
    });
    await findButton(/^Candidate to leader.*1 time$/);
  });

  it('jumps to when an arrow was last taken, and steps between its times', async () => {
    const session = renderStates('kill-the-leader-scripted', 1_500);
    const [first, second] = getElections(session);
    const expectAt = ({ atMicros, address }: TraceEntry) =>
      expect(session.getState()).toMatchObject({ viewMicros: atMicros, selection: { id: address } });
    await userEvent.click(await findButton(/^Candidate to leader.*aken/));
    expectAt(second!);
    await userEvent.click(await findButton(/^Previous time/));
    expectAt(first!);
    await findButton('None before');
    await userEvent.click(button(/^Next time/));
    expectAt(second!);
    await userEvent.keyboard('{Escape}');
    expect(screen.queryByRole('group', { name: 'The selected arrow' })).toBeNull();
    expect(button(/^Candidate to leader/)).toHaveFocus();
  });

  it('steps through processes that took an arrow at the same instant', async () => {
    const session = renderStates('kill-the-leader', 100);
    await userEvent.click(await findButton(/^Down to follower.*Taken/));
    await userEvent.click(await findButton('Previous time: S4 at 0.000 s'));
    expect(session.getState().selection).toEqual({ kind: 'address', id: 'server-4' });
    await findButton('Next time: S5 at 0.000 s');
  });

  it('marks the processes on the smaller side of a partition', async () => {
    renderStates('kill-the-leader', 10, { script: [{ atMs: 1, do: 'partition', sides: [['rest'], ['server-2']] }] });
    await findButton('Server 2: follower, behind a network partition. S2');
    button('Server 3: follower. S3');
  });

  it('follows the leader rather than a coordinator that has stepped down', async () => {
    renderStates('one-way-cut', 14_000);
    await findButton('Coordinator 1: stepped down. C1');
    button(/^Choose a process.*Coordinator 3 leader$/);
  });

  it('does not run ahead to an arrow that has not been taken, which would spoil a bet', async () => {
    const session = renderStates('kill-the-leader-scripted', 750);
    await userEvent.click(await findButton(/^Pre-candidate to follower.*Not taken/));
    screen.getByText(/not taken yet/);
    expect(session.getState()).toMatchObject({ viewMicros: 750_000, frontierMicros: 750_000 });
  });

  it('only explains an arrow where the run may not be rewound', async () => {
    const session = renderStates('kill-the-leader-scripted', 1_500, {}, false);
    await userEvent.click(await findButton(/^Candidate to leader.*aken/));
    screen.getByText(/wins a majority \(2×\)/);
    expect(screen.queryByRole('button', { name: /^Previous time/ })).toBeNull();
    expect(session.getState().viewMicros).toBe(1_500_000);
  });

  it('counts self-transitions, which the trace does not show', async () => {
    renderStates('split-vote', preset('split-vote').untilMs);
    await findButton(/^Candidate again: times out, tries again \d+×\. Taken \d+ times/);
    expect(screen.queryByRole('group', { name: 'Pre-candidate' })).toBeNull();
  });

  it('keeps a paused process in its state, and shows no facts of a crashed one', async () => {
    const script = [
      { atMs: 1, do: 'pause', target: 'server-1' },
      { atMs: 1, do: 'crash', target: 'server-2' },
    ];
    renderStates('kill-the-leader', 20, { script });
    await findButton('Server 1: follower, frozen. S1');
    await userEvent.click(button('Server 2: down. S2'));
    await details().findByText(/its memory is gone/);
    expect(screen.queryByText('Term')).toBeNull();
  });

  it('collapses many processes into a menu, and always shows the selected one', async () => {
    const session = renderStates('naive', 0, withParams('naive', { workers: 30 }));
    const shown = (await screen.findAllByRole('button', { name: /^Worker \d+: / })).length;
    await userEvent.click(button(new RegExp(`\\+${30 - shown}$`)));
    await userEvent.click(screen.getByRole('menuitem', { name: 'Worker 30' }));
    await findButton(/^Worker 30: /);
    expect(screen.getAllByRole('button', { name: /^Worker \d+: / })).toHaveLength(shown);
    expect(session.getState().selection).toEqual({ kind: 'address', id: 'worker-30' });
  });

  it('shows the kind of the selected process, unless that has only one state', async () => {
    const session = renderStates('naive', 1_000);
    select(session, 'producer-1');
    await findButton('Producer 1: producing. P1');
    select(session, 'result-store');
    await findButton(/^Worker 1: /);
    expect(screen.queryByRole('button', { name: 'Album' })).toBeNull();
    await userEvent.click(button('Producer'));
    await findButton('Producer 1: producing. P1');
    expect(button('Producer')).toHaveFocus();
  });
});
