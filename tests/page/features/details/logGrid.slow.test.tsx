import { act, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { LogGrid } from '#page/features/details/LogGrid/LogGrid.tsx';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';

const MS = 1_000;
const row = (name: string) => screen.getByText(name).closest<HTMLElement>('[role="row"]')!;
/** Queries by data attribute: computing the roles and names of 200 cells takes jsdom a second. */
const getCells = (server: number) => [...document.querySelectorAll<HTMLElement>(`[data-row="${server - 1}"]`)];
const getEntries = (server: number) => getCells(server).filter(({ dataset }) => dataset.entryStatus !== undefined);
const getServerNumber = (address: string) => Number(address.replace('server-', ''));

describe('the log grid of Figure 7', () => {
  it('shows each server’s terms as in the paper', () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(10 * MS));
    const { logs } = session.getState().scenario.start as { readonly logs: Record<string, string> };
    for (const [address, terms] of Object.entries(logs)) {
      const server = getServerNumber(address);
      const shown = getEntries(server).map((cell) => /of term (\d+)/.exec(cell.ariaLabel!)![1]);
      expect(shown.join(' ')).toBe(terms);
      // Each term is written once, above its cells.
      const written = getCells(server)[0]!.closest('[role="row"]')!.querySelectorAll('[class*=termSpan]');
      expect([...written].map(({ textContent }) => /\d+/.exec(textContent)![0])).toEqual([...new Set(shown)]);
    }
  });

  it('shows as committed what each server knows to be committed, at any moment', () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    for (const ms of [60, 120, 250, 390]) {
      act(() => session.getState().seek(ms * MS));
      for (const address of ['server-1', 'server-4', 'server-7']) {
        const { commitIndex } = session.getState().frame.view.process(address)!.data as Server;
        const committed = getEntries(getServerNumber(address)).filter(({ dataset }) =>
          ['applied', 'committed'].includes(dataset.entryStatus!),
        );
        expect(committed).toHaveLength(commitIndex);
      }
    }
  });

  it('crosses out overwritten entries, and removes them after a second of playback', () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(390 * MS));
    const narrated = session.getState().queryEventLog({ address: 'server-7' });
    const discarded = narrated.find(({ entry }) => entry.kind === 'entriesDiscarded')!.entry;
    act(() => session.getState().seek(discarded.atMicros));
    const struck = (words: RegExp) => getCells(7).filter((cell) => words.test(cell.ariaLabel ?? ''));
    expect(struck(/Crossed out: no-op, of term 3/)).toHaveLength(5);
    // At speed 0.02, a second of playback is 20 ms.
    act(() => session.getState().seek(discarded.atMicros + 20 * MS));
    expect(struck(/Struck out/)).toHaveLength(0);
  });
});

describe('navigation', () => {
  it('arrow keys move between entries and servers, and describe the focused entry', async () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(10 * MS));
    await userEvent.tab();
    while (!document.activeElement?.matches('[role="gridcell"]')) await userEvent.tab();
    await userEvent.keyboard('{Home}{ArrowRight}{ArrowRight}{ArrowRight}{ArrowDown}');
    expect(document.activeElement).toHaveAccessibleName(/^Server 2, entry 4: no-op, of term 4\./);
    screen.getByText(/^Server 2, entry 4: no-op, of term 4\./);
    await userEvent.keyboard('{End}');
    expect(document.activeElement).toHaveAccessibleName('Server 2 has no entry 12.');
    await userEvent.keyboard('{ArrowRight}{ArrowUp}{ArrowUp}');
    expect(document.activeElement).toHaveAccessibleName('Server 1 has no entry 12.');
  });

  it('highlights the hovered entry on every server that has it', () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(10 * MS));
    const cell = getEntries(1)[3]!;
    fireEvent.pointerOver(cell);
    // Entry 4 has term 4 on all but server 7, where it has term 2.
    const marked = document.querySelectorAll<HTMLElement>('[data-read="true"]');
    expect([...marked].map(({ dataset }) => dataset.row)).toEqual(['0', '1', '2', '3', '4', '5']);
  });

  it('shows the leader and its view of each follower’s progress', () => {
    const session = createTestSession('figure-7');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(390 * MS));
    screen.getByText('Server 1 leads.');
    expect(row('Server 1')).not.toHaveTextContent('The leader');
    expect(row('Server 6')).toHaveTextContent(
      'The leader knows that it has all entries up to 11, and sends entry 12 next.',
    );
  });
});

describe('a long log', () => {
  it('renders only the visible columns, including the newest', () => {
    const session = createTestSession('kill-the-leader-scripted', {
      parameters: {
        ...preset('kill-the-leader-scripted').parameters,
        workload: 'writes',
        operationIntervalMs: 5,
        operationsOpenMost: 20,
      },
      script: [{ atMs: 20, do: 'elect', target: 'server-1' }],
    });
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(1_500 * MS));
    const { log } = (session.getState().frame.view.process('server-1')!.data as Server).disk;
    expect(log.lastIndex).toBeGreaterThan(100);
    const shown = getCells(1);
    expect(shown.length).toBeLessThan(60);
    expect(shown.at(-1)?.dataset.index).toBe(String(log.lastIndex));
  });
});

describe('a crash', () => {
  it('keeps the persisted entries, and marks the server as crashed', () => {
    const session = createTestSession('kill-the-leader-scripted');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(720 * MS));
    expect(row('Server 1')).toHaveTextContent('crashed');
    expect(getEntries(1)[0]).toHaveAccessibleName(/The server has crashed/);
    screen.getByText('Nobody leads.');
  });

  it('shows an empty state', () => {
    const session = createTestSession('kill-the-leader-scripted');
    renderWithSession(session, <LogGrid />);
    act(() => session.getState().seek(0));
    screen.getByText(/^All logs are empty/);
  });
});
