import { act, fireEvent, screen, within } from '@testing-library/react';
import { beforeAll, expect, it } from 'vitest';
import { askAboutScore } from '#page/features/player/readout/askAboutScore.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { finishSeek, getRun, getSession, open, setUpPlayer } from './player.tsx';

beforeAll(() => loadCatalogue('distribution'));
setUpPlayer();

it('says what a suggested fix is, and returns to the controls after Try it, even over a card', async () => {
  open('s=sandbox-uneven&r=7&do=slow:worker-3;5@18182.816&t=39498.713&e=7');
  await finishSeek();
  act(() => openCard(getSession(), { kind: 'job', id: 70 }));
  act(() => askAboutScore(getSession()));
  const title = await screen.findByRole('heading', { name: 'Policy: Work stealing' });
  const offer = title.closest<HTMLElement>('[data-offer]')!;
  expect(offer.querySelector('[data-purpose]')).not.toBeEmptyDOMElement();
  fireEvent.click(within(offer).getByRole('button', { name: 'Try it' }));
  await finishSeek();
  expect(getRun().scenario.script.at(-1)).toMatchObject({ parameter: 'dispatchPolicy', value: 'workStealing' });
  expect(useSidePanel.getState()).toMatchObject({ why: undefined, card: undefined });
});
