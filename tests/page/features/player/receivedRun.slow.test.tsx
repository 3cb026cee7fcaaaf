import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { betAndRun, emulatePhone, finishSeek, getRun, open, press, reload, setUpPlayer } from './player.tsx';

/* In a run with someone else's actions, the link to its story takes the dare's place. */

const RUN = 's=sandbox-uneven&r=28&do=pause:worker-4@14000';
const SENT = `${RUN}&t=20000&e=7`;

beforeAll(() => Promise.all([loadCatalogue('distribution'), loadCatalogue('work-queue')]));
setUpPlayer();

const STORY_LINK = { name: /^What happened\?/ };
const queryDare = () => document.querySelector('[data-dare], [data-dare-line]');

async function expectStoryLink(): Promise<HTMLElement> {
  const link = await screen.findByRole('link', STORY_LINK);
  expect(queryDare()).toBeNull();
  expect(document.querySelector('[data-dare-status]')).toBeNull();
  return link;
}

async function expectDare(): Promise<void> {
  await waitFor(() => expect(queryDare()).not.toBeNull());
  expect(screen.queryByRole('link', STORY_LINK)).toBeNull();
}

async function change(action: () => unknown): Promise<void> {
  await act(async () => void action());
  await finishSeek();
}

async function receive(query: string): Promise<void> {
  open(query);
  await finishSeek();
}

const kill = (target: string) => change(() => getRun().perform({ do: 'crash', target }));
const getUrlQuery = () => location.hash.split('?')[1]!;

async function killAndSave(target: string): Promise<void> {
  await kill(target);
  await waitFor(() => expect(getUrlQuery()).toContain(`crash:${target}`));
}

describe.each(['laptop', 'phone'])('on a %s', (device) => {
  const arrive = (query: string) => {
    if (device === 'phone') emulatePhone();
    return receive(query);
  };

  it('a link without actions shows its dare', async () => {
    await arrive('s=sandbox-uneven&r=28&set=workers:3&t=20000&e=7');
    await expectDare();
  });

  it('the story ends at the link’s moment, wherever the receiver looks', async () => {
    await arrive(`${RUN}&t=20000&card=job-3&theme=dark&e=7`);
    expect(getRun().viewMicros).toBe(20_000_000);
    await change(() => getRun().seek(5_000_000));
    const link = await waitFor(() => document.querySelector('a[href^="#/story"]') ?? Promise.reject());
    expect(link).toHaveAttribute('href', `#/story?${RUN}&t=20000&theme=dark&e=7`);
  });

  it('the dare waits until the receiver acts, and stays after Undo', async () => {
    await arrive(SENT);
    await expectStoryLink();
    reload();
    await finishSeek();
    await expectStoryLink();
    await kill('worker-1');
    await expectDare();
    await change(() => getRun().undo());
    await expectDare();
  });
});

it('the receiver can ask for the dare, which gets the focus', async () => {
  await receive(SENT);
  await userEvent.click(await screen.findByRole('button', { name: 'Show the dare' }));
  await expectDare();
  expect(queryDare()).toContainElement(document.activeElement as HTMLElement);
});

it.each([
  ['a reload, without drafts', () => localStorage.clear()],
  ['another tab', () => sessionStorage.clear()],
])('the author keeps the dare in %s', async (_, forget) => {
  await receive('s=sandbox-uneven&r=28&t=3000&e=7');
  await expectDare();
  await killAndSave('worker-1');
  const query = getUrlQuery();
  await receive('s=sandbox-uneven');
  forget();
  await receive(query);
  await expectDare();
});

it('a link that comes back with a further action is someone else’s', async () => {
  await receive('s=sandbox-uneven&r=28&t=3000&e=7');
  await expectDare();
  await killAndSave('worker-1');
  await receive(getUrlQuery().replace(/do=[^&]*/, '$&,crash:worker-2@9000'));
  await expectStoryLink();
});

it('a run from Keep playing has the link for its receiver, but not for its author', async () => {
  open('s=poison');
  await betAndRun();
  await change(() => getRun().seek(getRun().untilMicros));
  await press('Keep playing');
  await finishSeek();
  await kill('worker-1');
  await waitFor(() => expect(localStorage.getItem('lockstep.drafts')).toContain('p=desk'));
  await waitFor(() => expect(sessionStorage.getItem('lockstep.ownActions')).toContain('worker-1'));
  reload();
  await finishSeek();
  expect(screen.queryByRole('link', STORY_LINK)).toBeNull();
  const query = getUrlQuery();
  await receive('s=naive');
  localStorage.clear();
  sessionStorage.clear();
  await receive(query);
  expect(await expectStoryLink()).toHaveAttribute('href', expect.stringMatching(/^#\/story\?s=poison&.*&p=desk&/));
});

it('the menu opens the story of the run with the receiver’s action', async () => {
  await receive(SENT);
  await kill('worker-1');
  await change(() => getRun().seek(25_000_000));
  await userEvent.click(await screen.findByRole('button', { name: 'Menu' }));
  await userEvent.click(await screen.findByRole('menuitem', STORY_LINK));
  expect(location.hash).toBe(`#/story?${RUN},crash:worker-1@20000.001&t=25000&e=7`);
});
