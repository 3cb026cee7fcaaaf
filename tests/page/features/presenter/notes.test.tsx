import { act, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { connectToTab, hostNotes } from '#page/features/presenter/notesChannel.ts';
import type { NotesUpdate } from '#page/features/presenter/notesProtocol.ts';
import { getTabId, renewTabId } from '#page/features/presenter/projectorStore.ts';
import { createTestSession } from '../session/testSession.tsx';

it('notes whose projected tab has closed follow a new tab, until the original returns', async () => {
  const closeFirst = hostNotes(createTestSession('naive'));
  const messages: NotesUpdate[] = [];
  const originalTab = getTabId();
  const { stop } = connectToTab(originalTab, (one) => messages.push(one));
  const title = () => {
    const last = messages.at(-1);
    return last?.do === 'follow' ? last.run?.title : last?.do;
  };
  await waitFor(() => expect(title()).toBe('Where is wedding-1.jpg?'));
  act(() => void window.dispatchEvent(new Event('pagehide')));
  await waitFor(() => expect(title()).toBe('leave'));
  closeFirst();
  renewTabId();
  const closeSecond = hostNotes(createTestSession('poison'));
  await waitFor(() => expect(title()).toBe(createTestSession('poison').getState().opened.title));

  const [lobbyChannel, tabChannel] = ['lockstep.projected', `lockstep.projected.${originalTab}`].map(
    (name) => new BroadcastChannel(name),
  );
  tabChannel!.onmessage = () => tabChannel!.postMessage({ do: 'follow', run: { title: 'Back at last' } });
  lobbyChannel!.postMessage({ do: 'here', tab: originalTab });
  await waitFor(() => expect(title()).toBe('Back at last'));
  lobbyChannel!.close();
  tabChannel!.close();
  stop();
  closeSecond();
});
