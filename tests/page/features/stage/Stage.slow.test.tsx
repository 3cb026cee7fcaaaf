import { act, configure, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { setCutPreview } from '#page/features/stage/cutPreviewStore.ts';
import { WorldStage } from '#page/features/stage/WorldStage.tsx';
import type { Session } from '#runs/playback/session.ts';
import { stages } from '../../../support/stages.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';
import { createWorkQueueSession, mockStageSize } from './support.ts';

// Printing the stage's whole DOM in an error message takes a minute.
configure({ getElementError: (message) => new Error(message?.split('\n')[0]) });

function renderStage(session: Session): Session {
  renderWithSession(session, <WorldStage world={stages[session.getState().world.id]!} />);
  return session;
}

const node = (name: RegExp | string) => screen.getByRole('button', { name });
const lastAction = (session: Session) => session.getState().marks.findLast(({ own }) => own)?.command;

describe('the stage, once measured', () => {
  beforeEach(() => {
    mockStageSize();
    return () => vi.restoreAllMocks();
  });

  it.each(['naive', 'kill-the-leader', 'paused-zombie-fenced'])(
    'has a button for every node, and an equivalent table: %s',
    async (preset) => {
      renderStage(createTestSession(preset));
      const table = await screen.findByRole('table', { name: 'Who is doing what' });
      const buttons = screen.getAllByRole('button');
      expect(buttons.length).toBeGreaterThan(4);
      for (const button of buttons) {
        const [name = '', ...state] = button
          .querySelector('text')!
          .textContent!.replace(/\. Press to (inspect|open)$/, '')
          .split(', ');
        const row = within(table).getByRole('row', { name: new RegExp(`^${name} `) });
        expect(within(row).getAllByRole('cell')[0]).toHaveTextContent(state.join(', '));
      }
    },
  );

  // The canvas gets the update before React unmounts the stage.
  it('does not update when the session switches to another world', async () => {
    const session = renderStage(createTestSession('one-slow-worker'));
    const before = (await screen.findByRole('table')).textContent;
    act(() => session.getState().open(preset('naive')));
    expect(screen.getByRole('table')).toHaveTextContent(before!);
  });

  it('is a single tab stop, with arrow keys moving between nodes', async () => {
    const user = userEvent.setup();
    renderStage(createWorkQueueSession({ atMs: 4_000 }));
    await user.tab();
    expect(node(/^Producer 1/)).toHaveFocus();
    await user.keyboard('{ArrowRight}');
    expect(node(/^Queue/)).toHaveFocus();
    await user.keyboard('{ArrowRight}');
    const first = document.activeElement!;
    expect(first).toHaveAccessibleName(/^Worker/);
    await user.keyboard('{ArrowDown}');
    expect(document.activeElement).not.toBe(first);
    expect(document.activeElement).toHaveAccessibleName(/^Worker/);
    expect(screen.getAllByRole('button').filter((button) => button.tabIndex === 0)).toHaveLength(1);
    await user.tab();
    expect(document.body).toHaveFocus();
  });

  it('crashes a worker from its menu by keyboard, then offers a restart', async () => {
    const user = userEvent.setup();
    const session = renderStage(createWorkQueueSession({ atMs: 4_000 }));
    node(/^Worker 2/).focus();
    await user.keyboard('{ContextMenu}');
    const menu = await screen.findByRole('menu', { name: 'Worker 2' });
    await user.click(within(menu).getByRole('menuitem', { name: /^Kill/ }));
    expect(screen.queryByRole('menu')).toBeNull();
    expect(node(/^Worker 2, .*crashed/)).toHaveFocus();
    expect(lastAction(session)).toMatchObject({ do: 'crash', target: 'worker-2' });
    await user.keyboard('{ContextMenu}');
    expect(await screen.findByRole('menuitem', { name: /^Restart/ })).toBeVisible();
    expect(screen.queryByRole('menuitem', { name: /^Kill/ })).toBeNull();
  });

  it('pauses while a menu is open, and resumes when it closes', async () => {
    const user = userEvent.setup();
    const session = renderStage(createWorkQueueSession({ atMs: 4_000 }));
    act(() => session.getState().play());
    node(/^Worker 1/).focus();
    await user.keyboard('{ContextMenu}');
    await screen.findByRole('menu');
    expect(session.getState().playing).toBe(false);
    await user.keyboard('{Escape}');
    expect(session.getState().playing).toBe(true);
    await user.keyboard('{ContextMenu}');
    await user.click(await screen.findByRole('menuitem', { name: /^Freeze/ }));
    expect(session.getState().playing).toBe(true);
    expect(lastAction(session)).toMatchObject({ do: 'pause', target: 'worker-1' });
  });

  it('opens a worker’s job from its menu', async () => {
    const user = userEvent.setup();
    const session = renderStage(createWorkQueueSession({ atMs: 4_000 }));
    node(/^Worker 2/).focus();
    await user.keyboard('{ContextMenu}');
    await user.click(await screen.findByRole('menuitem', { name: /^Open job/ }));
    expect(session.getState().selection?.kind).toBe('item');
  });

  it('cuts a link one way from a node’s menu, and restores it', async () => {
    const user = userEvent.setup();
    const session = renderStage(createTestSession('kill-the-leader', { script: [], stops: [] }));
    const choose = async (name: RegExp) => user.click(await screen.findByRole('menuitem', { name }));
    node(/^Server 2/).focus();
    await user.keyboard('{ContextMenu}');
    await choose(/^Cut the link to/);
    await choose(/^To server 3/);
    await choose(/^Only from server 2 to server 3/);
    expect(lastAction(session)).toMatchObject({ do: 'cut', from: 'server-2', to: 'server-3', bothWays: false });
    await user.keyboard('{ContextMenu}');
    await choose(/^Cut the link to/);
    await choose(/^Restore the link to server 3/);
    expect(session.getState().frame.view.rules()).toEqual([]);
  });

  it('previews the nodes that the partition slider would cut off', () => {
    renderStage(createTestSession('kill-the-leader'));
    const isMarked = (name: RegExp) => node(name).querySelector('[class*="cutOff"]') !== null;
    act(() => setCutPreview(['server-1', 'client-1']));
    expect([isMarked(/^Server 1/), isMarked(/^Server 2/)]).toEqual([true, false]);
    act(() => setCutPreview());
    expect(isMarked(/^Server 1/)).toBe(false);
  });
});
