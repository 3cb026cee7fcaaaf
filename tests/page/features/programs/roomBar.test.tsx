import { render } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { RoomBar } from '#page/features/programs/RoomBar.tsx';
import { saveFileReport } from '#page/state/fileReports.ts';
import { disconnectFileTab, fileTabStore } from '#page/state/fileTab.ts';
import { LiveSessionContext, type ParticipantSession } from '#page/state/liveSession.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';

const FILE = '// file';
const DRAFT = '// draft';

afterEach(() => localStorage.clear());

test.each([
  { name: 'another tab has sent the file', sent: { code: FILE }, isSubmitted: false },
  { name: 'the file was too long to send', sent: {}, isSubmitted: false },
  { name: 'the user has edited the draft', sent: { code: FILE }, ranCode: '// edited', isSubmitted: true },
  { name: 'the user has disconnected', sent: { code: FILE }, disconnects: true, isSubmitted: true },
  { name: 'the room has an earlier draft', sent: { code: '// earlier' }, isSubmitted: true },
  { name: 'the file is from another day', sent: undefined, isSubmitted: true },
])('submits a graded draft if $name: $isSubmitted', ({ sent, ranCode = DRAFT, disconnects, isSubmitted }) => {
  fileTabStore.setState(fileTabStore.getInitialState(), true);
  saveFileReport({ program: 'worker', name: 'Worker.cs', language: 'csharp', code: FILE, results: {} });
  if (disconnects) disconnectFileTab();
  const participant: Partial<ParticipantSession> = {
    role: 'participant',
    reportProgram: vi.fn(),
    findSentProgram: (program) => sent && { program, passed: [], ...sent },
    ProgramBar: () => null,
  };
  const store = createBrowserStore(workerProgram, null, undefined);
  store.setState({ code: DRAFT });
  render(
    <LiveSessionContext value={participant as ParticipantSession}>
      <RoomBar store={store} />
    </LiveSessionContext>,
  );
  store.setState({ ranCode, results: { failures: 1 } });
  expect(participant.reportProgram).toHaveBeenCalledTimes(isSubmitted ? 1 : 0);
});
