import { screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { Choose } from '../../../src/features/lessons/parts/Choose.tsx';
import { LessonRoom } from '../../../src/features/lessons/room.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { challenge } from '../../../src/worlds/distribution/lesson/challenge.ts';
import { renderIn, sessionOf } from '../panels/withSession.tsx';

class FailingWorker extends EventTarget {
  postMessage() {
    setTimeout(() => this.dispatchEvent(new Event('error')));
  }
  terminate() {}
}

it('shows an error if the worker for the chosen settings fails to start', async () => {
  await loadCatalogue('distribution');
  vi.stubGlobal('Worker', FailingWorker);
  renderIn(
    sessionOf('one-slow-worker'),
    <LessonRoom value={{ notes: false, onOpen: () => {} }}>
      <Choose challenge={challenge} />
    </LessonRoom>,
  );
  expect(screen.getAllByText('running …')).not.toEqual([]);
  expect(await screen.findByRole('alert')).toHaveTextContent(/^The runs failed to start: /);
  expect(screen.queryByText('running …')).toBeNull();
});
