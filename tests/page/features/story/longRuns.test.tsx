import { act, render, renderHook, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { setStoryWorkerFactory, useStory } from '#page/features/session/analysis/useStory.ts';
import { openStory } from '#page/features/story/openedStory.ts';
import { StoryPage } from '#page/features/story/StoryPage.tsx';
import { useTimedStops } from '#page/features/story/useTimedStops.ts';
import { DraftNote } from '#page/features/why/DraftNote.tsx';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { createLink } from '#page/state/links.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import type { StoryMessage } from '#runs/stories/browserWorker.ts';
import { useInlineStoryWorker } from '../../../support/storyWorker.ts';

const DAY_MS = 86_400_000;
const LIMIT = { maxEvents: 1_000_000, atMicros: 600_500_000 };

beforeAll(() => Promise.all([loadCatalogue('work-queue'), getWorldModule('work-queue').load()]));
afterEach(useInlineStoryWorker);

function mockWorker() {
  const stop = vi.fn();
  let listener: (message: StoryMessage) => void;
  setStoryWorkerFactory(() => ({
    listen(onMessage) {
      listener = onMessage;
    },
    post() {},
    stop,
  }));
  return { stop, send: (message: StoryMessage) => act(() => listener(message)) };
}

const openDay = (changes = {}) =>
  openStory({
    scenario: { ...getLoadedPreset('sandbox-retries')!, untilMs: DAY_MS, ...changes },
    view: { viewMs: DAY_MS },
  });

test('a long story shows its progress, and stops its worker and its picture at the limit', async () => {
  const worker = mockWorker();
  const query = new URLSearchParams(
    `s=sandbox-retries&r=3&until=${DAY_MS}&do=crash:worker-1@9000,crash:worker-2@900000&t=${DAY_MS}`,
  );
  render(<StoryPage query={query} siteMenu={null} renderByline={() => null} />);
  const bar = await screen.findByLabelText<HTMLProgressElement>('Replaying the run');
  worker.send({ percent: 40, of: 'story' });
  expect(bar.value).toBe(40);
  await screen.findByLabelText(/^Fast-forwarding/);
  expect(screen.queryByRole('button', { name: 'Stop here' })).toBeNull();

  worker.send({ limit: LIMIT });
  expect(worker.stop).toHaveBeenCalled();
  await expect.poll(() => document.querySelector('progress[max="100"]')).toBeNull();
  const link = screen.getByRole<HTMLAnchorElement>('link', { name: /first 10 min/ });
  expect(link.parentElement!.textContent).toContain('1,000,000 events');
  expect(link.hash).toMatch(/^#\/story\?.*do=crash:worker-1@9000&t=600000/);
});

test('“Why?” shows the progress, and then names the limit', () => {
  const worker = mockWorker();
  const { request } = openDay();
  const Lead = () => <DraftNote {...useStory(request)} />;
  const { container } = render(<Lead />);
  worker.send({ percent: 70, of: 'story' });
  expect(container.querySelector('progress')!.value).toBe(70);
  worker.send({ limit: LIMIT });
  expect(container.textContent).toContain('1,000,000 events');
  expect(container.querySelector('progress')).toBeNull();
});

test('the search for a step’s moment ends when the draft gives up', async () => {
  const never = { when: { after: 'restart', figure: 'done', min: 1 }, why: 'It’s back.' };
  const opened = openDay({ stops: [never] });
  const { result, rerender } = renderHook((hasGivenUp) => useTimedStops(opened, hasGivenUp), { initialProps: false });
  await expect.poll(() => result.current.progress.getState()).toBeGreaterThan(0);
  rerender(true);
  await expect.poll(() => result.current.timed).toEqual({ stops: [], unmet: [never] });
  expect(result.current.progress.getState()).toBeLessThan(100);
});

test('a story with a bet shows its progress while the answer waits for the draft', async () => {
  const worker = mockWorker();
  const bet = { question: 'Twice?', answers: [{ text: 'Yes', right: true as const }, { text: 'No' }] };
  const link = createLink({ ...getLoadedPreset('sandbox-retries')!, story: { endMs: 9_000 }, ...bet })!;
  render(<StoryPage query={new URLSearchParams(link.split('?')[1])} siteMenu={null} renderByline={() => null} />);
  const answer = await screen.findByRole('button', { name: /Yes/ });
  act(() => answer.click());
  worker.send({ percent: 40, of: 'story' });
  expect(screen.getByLabelText<HTMLProgressElement>('Replaying the run').value).toBe(40);
});
