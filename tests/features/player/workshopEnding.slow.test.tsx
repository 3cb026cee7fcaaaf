import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { lessons } from '../../../src/worlds/registry/lessons.ts';
import { emulatePhone, getPanel, open, panel, setUpPlayer } from './player.tsx';

beforeAll(() =>
  Promise.all([
    ...lessons.map(({ world }) => loadCatalogue(world)),
    import('../../../src/features/player/lessonComponents.ts'),
    import('../../../src/features/presenter/wallComponents.ts'),
  ]),
);
setUpPlayer();
afterEach(() => document.documentElement.removeAttribute('data-theme'));

const DOWNLOAD = 'Download my work';
const WORKSHOP = 'lesson=01-work-queues';
const LAST_STEPS = ['step=sandbox', 'steps=naive&step=naive', 'steps=naive,recap&step=recap'];

test.each(
  LAST_STEPS.flatMap((query) => [
    [query, 'laptop'],
    [query, 'phone'],
  ]),
)('%s offers the download once on a %s', async (query, device) => {
  if (device === 'phone') emulatePhone();
  open(`${WORKSHOP}&${query}`);
  await screen.findByRole('button', { name: DOWNLOAD });
});

test.each([...LAST_STEPS, 'step=recap'])('at %s, the wall tells the room to download its work', async (query) => {
  document.documentElement.dataset.theme = 'projector';
  open(`${WORKSHOP}&${query}`);
  await screen.findByText(DOWNLOAD);
  expect(screen.queryByRole('button', { name: DOWNLOAD })).toBeNull();
});

test.each(lessons.map(({ id }) => id))('the wall’s recap of %s has no list but its checklist', async (id) => {
  document.documentElement.dataset.theme = 'projector';
  open(`lesson=${id}&step=recap`);
  await panel().findByRole('button', { name: 'Keep this workshop' });
  expect(panel().getAllByRole('list')).toHaveLength(1);
});

test.each(lessons.map(({ id }) => id))(
  'a plan of only the recap of %s has no program and no empty section',
  async (id) => {
    userEvent.setup();
    open(`lesson=${id}&steps=recap&step=recap`);
    await userEvent.click(await panel().findByRole('button', { name: 'Copy as Markdown' }));
    expect(getPanel().querySelector('a[href*="?level="]')).toBeNull();
    for (const section of within(document.body).queryAllByRole('region', { name: /^(The fixes|Check on Monday)$/ }))
      expect(section.textContent).not.toBe(section.firstElementChild!.textContent);
    expect(await navigator.clipboard.readText()).not.toMatch(/^## .*\n+## /m);
  },
);
