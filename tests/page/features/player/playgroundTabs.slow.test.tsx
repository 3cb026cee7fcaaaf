import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { isTooLongForLink } from '#page/state/links.ts';
import { openPlaygroundTab } from '#page/state/playgroundTabs.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { preset } from '../session/testSession.tsx';
import { emulatePhone, finishSeek, follow, getRun, getSession, go, open, reload, setUpPlayer } from './player.tsx';

const RAFT = 'sandbox-raft';
const QUEUE = 'sandbox-retries';
const STORAGE_KEY = `lockstep.tab.${RAFT}`;

beforeAll(() => Promise.all(['work-queue', 'replicated-queue'].map(loadCatalogue)));
setUpPlayer();

const getTargets = () => getRun().scenario.script.map(({ target }) => target);

async function change(action: () => unknown): Promise<void> {
  await act(async () => void action());
  await finishSeek();
}

const switchTo = (id: string) => change(() => openPlaygroundTab(id, undefined));

async function kill(target: string): Promise<void> {
  await finishSeek();
  await change(() => getRun().advance(100));
  await change(() => getRun().perform({ do: 'crash', target }));
}

async function openEditedRaft(): Promise<void> {
  open(`s=${RAFT}`);
  await kill('server-1');
}

const refuse = () => {
  throw new DOMException('The storage is full or blocked');
};

const clickTab = (name: string) =>
  userEvent.click(within(screen.getByRole('navigation', { name: 'Playgrounds' })).getByRole('link', { name }));

async function chooseInTitleMenu(name: string): Promise<void> {
  await userEvent.click(screen.getByRole('button', { name: /^Playgrounds/ }));
  await userEvent.click(await screen.findByRole('menuitemradio', { name }));
}

describe('returning to a playground by its tab', () => {
  it.each([
    ['laptop', clickTab],
    ['phone', chooseInTitleMenu],
  ])('keeps the run and its Undo button on a %s', async (device, choose) => {
    if (device === 'phone') emulatePhone();
    const getUndo = () => screen.getByRole('button', { name: 'Undo' });
    await openEditedRaft();
    const { viewMicros } = getRun();
    await choose(PLAYGROUNDS['work-queue'].name);
    expect(getRun().scenario.preset).toBe(QUEUE);
    expect(getUndo()).toHaveAttribute('aria-disabled', 'true');
    await choose(PLAYGROUNDS['replicated-queue'].name);
    await finishSeek();
    expect(getRun()).toMatchObject({ viewMicros, playing: true });
    expect(getTargets()).toEqual(['server-1']);
    await userEvent.click(getUndo());
    expect(getRun().scenario).toMatchObject({ preset: RAFT, script: [] });
  });

  it.each<[string, () => unknown]>([
    ['another tab', () => switchTo(QUEUE).then(() => kill('worker-1'))],
    ['a scenario', () => follow('s=naive')],
    ['another page', () => open('s=naive')],
    ['a reload of another tab', () => switchTo(QUEUE).then(reload)],
    ['a workshop’s playground', () => follow('lesson=04-consensus&step=sandbox').then(() => kill('server-4'))],
    ['Keep playing', () => follow('s=kill-the-leader&p=desk').then(() => kill('server-4'))],
    ['Keep playing in a set-up', () => follow(`s=${RAFT}&p=desk`).then(() => kill('server-4').then(reload))],
  ])('restores the run, playing, with its own Undo and Redo, after %s', async (_, leave) => {
    await openEditedRaft();
    await kill('server-2');
    await change(() => {
      getRun().undo();
      getRun().pause();
      getRun().setSpeed(2);
      getRun().setStageView('messages');
    });
    const { viewMicros } = getRun();
    await leave();
    await switchTo(RAFT);
    expect(getRun()).toMatchObject({ viewMicros, playing: true, isPlayground: true, speed: 2, stageView: 'messages' });
    expect(getTargets()).toEqual(['server-1']);
    await expect.poll(() => location.hash).toContain('do=crash:server-1');
    await change(getRun().redo);
    expect(getTargets()).toEqual(['server-1', 'server-2']);
    await change(getRun().undo);
    await change(getRun().undo);
    expect(getRun()).toMatchObject({ canUndo: false, scenario: { preset: RAFT, script: [] } });
  });

  it('leaves the run paused if the user prefers reduced motion', async () => {
    vi.stubGlobal('matchMedia', (query: string) =>
      Object.assign(new EventTarget(), { matches: query.includes('reduced-motion') }),
    );
    await openEditedRaft();
    await switchTo(QUEUE);
    await switchTo(RAFT);
    expect(getRun()).toMatchObject({ playing: false, canUndo: true });
  });

  it('restores a run that is too long for a link, also after reloads', async () => {
    await openEditedRaft();
    const drags = Array.from({ length: 1_200 }, (_, i) => ({ do: 'set', parameter: 'linkMs', value: 10 + (i % 2) }));
    await change(() => getRun().performAll(drags));
    expect(isTooLongForLink(getRun().scenario)).toBe(true);
    reload();
    await switchTo(QUEUE);
    reload();
    await switchTo(RAFT);
    expect(getRun().scenario.script).toHaveLength(1_201);
  });

  it('needs no storage', async () => {
    vi.stubGlobal('sessionStorage', { getItem: refuse, setItem: refuse, removeItem: refuse });
    await openEditedRaft();
    open('s=naive');
    await switchTo(RAFT);
    expect(getTargets()).toEqual(['server-1']);
    expect(getRun().canUndo).toBe(true);
  });

  it.each<[string, (text: string) => string]>([
    ['truncated', (text) => text.slice(0, 99)],
    ['an empty object', () => '{}'],
    ['for an unknown process', (text) => text.replaceAll('server-1', 'nobody')],
    ['at an invalid time', (text) => text.replace(/"viewMs":[\d.]+/, '"viewMs":"soon"')],
  ])('starts afresh after a reload if the stored run is %s', async (_, corrupt) => {
    await openEditedRaft();
    open('s=naive');
    sessionStorage.setItem(STORAGE_KEY, corrupt(sessionStorage.getItem(STORAGE_KEY)!));
    reload();
    await switchTo(RAFT);
    expect(getRun()).toMatchObject({ playing: true, canUndo: false, scenario: { preset: RAFT, script: [] } });
  });

  it('restores a participant’s own run, not the presenter’s', async () => {
    await openEditedRaft();
    const ignore = () => {};
    const remote = {
      onPerform: ignore,
      onSetParameter: ignore,
      onToggleArmed: () => {},
      onPlay: ignore,
      onBlocked: ignore,
      onOpen: ignore,
    };
    getSession().setRemoteControl(remote);
    act(() => getRun().open(preset(RAFT), { isUrlNavigation: true }));
    open('s=naive');
    await switchTo(RAFT);
    expect(getTargets()).toEqual(['server-1']);
  });
});

it('ignores a click on the current tab', async () => {
  await openEditedRaft();
  await change(getRun().pause);
  const before = [location.hash, history.state];
  await switchTo(RAFT);
  expect([location.hash, history.state]).toEqual(before);
  expect(getRun().playing).toBe(false);
});

it('opens a playground afresh from a plain link', async () => {
  await openEditedRaft();
  await switchTo(QUEUE);
  await follow(`s=${RAFT}`);
  expect(getTargets()).toEqual([]);
});

it('keeps each history entry’s own run for Back and Forward', async () => {
  open('s=naive');
  await switchTo(RAFT);
  await kill('server-1');
  await switchTo(QUEUE);
  await switchTo(RAFT);
  await kill('server-2');
  await go(-2);
  expect(getTargets()).toEqual(['server-1']);
  await go(1);
  expect(getRun().scenario.preset).toBe(QUEUE);
  await go(1);
  expect(getTargets()).toEqual(['server-1', 'server-2']);
});
