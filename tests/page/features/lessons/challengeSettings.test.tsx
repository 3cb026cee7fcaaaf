import { screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { LessonHostContext } from '#page/features/lessons/lessonContext.ts';
import { ChallengeSettings } from '#page/features/lessons/parts/ChallengeSettings.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { challenge } from '#worlds/load-balancing/teaching/challenge.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

class FailingWorker extends EventTarget {
  postMessage() {
    setTimeout(() => this.dispatchEvent(new Event('error')));
  }
  terminate() {}
}

it('shows an error if the worker for the chosen settings fails to start', async () => {
  await loadCatalogue('distribution');
  vi.stubGlobal('Worker', FailingWorker);
  renderWithSession(
    createTestSession('one-slow-worker'),
    <LessonHostContext value={{ onOpen: () => {} }}>
      <ChallengeSettings challenge={challenge} />
    </LessonHostContext>,
  );
  expect(screen.getAllByText('running …')).not.toEqual([]);
  expect(await screen.findByRole('alert')).toHaveTextContent(/^The runs failed to start: /);
  expect(screen.queryByText('running …')).toBeNull();
});
