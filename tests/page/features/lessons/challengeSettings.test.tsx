import { screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { LessonHostContext } from '../../../src/features/lessons/lessonContext.ts';
import { ChallengeSettings } from '../../../src/features/lessons/parts/ChallengeSettings.tsx';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { challenge } from '../../../src/worlds/distribution/teaching/challenge.ts';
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
