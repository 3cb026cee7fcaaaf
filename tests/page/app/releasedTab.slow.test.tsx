import { act, cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { restoreHistoryEntry } from '#page/state/historyEntries.ts';
import { navigate } from '#page/state/navigation.ts';
import { to } from '#page/state/route.ts';
import { getSolvedDares } from '#page/state/solvedDares.ts';
import { counter } from '#worlds/shared-state/picture/setups/counter.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { listFields } from '../../support/jsonFields.ts';
import { finishSeek, getRun, open, reload, setUpPlayer } from '../features/player/player.tsx';

/*
 * The sessionStorage of one browser tab of 1.6.0, opened in the player. Its user missed a goal with a timeout of 2 s. In Counter, they
 * solved the first dare with two actions, paused, chose the third dare and the view Messages, and reloaded.
 */

type Released = { readonly tab: { readonly [key: string]: string } };

const releases = new Map(readPins<Released>('surface'));
const { tab } = releases.get('1.6.0')!;
const unloaded: { entry: string; viewMs: number } = JSON.parse(tab['lockstep.unload']!);

const ACTIONS = [
  { do: 'set', parameter: 'apps', value: 2 },
  { do: 'set', parameter: 'counting', value: 'atomic' },
];
const LEFT_RUN = {
  scenario: { preset: 'sandbox-counter', script: ACTIONS },
  viewMicros: Math.round(unloaded.viewMs * 1_000),
  stageView: 'messages',
};

beforeAll(() => Promise.all(['shared-state', 'leader-election', 'distribution'].map(loadCatalogue)));
setUpPlayer();

/** Each test restores only its own keys, so that no other key can stand in for them. */
function restore(...keys: readonly string[]): void {
  for (const key of keys) sessionStorage.setItem(key, tab[key]!);
}

/** Reloads a history entry whose URL has none of the user's actions yet. */
async function reloadCounter(): Promise<void> {
  restore('lockstep.unload');
  history.replaceState({ entry: unloaded.entry }, '', '#/play?s=sandbox-counter');
  restoreHistoryEntry();
  reload();
  await finishSeek();
}

function expectToUndoBothActions(): void {
  for (const script of [ACTIONS.slice(0, 1), []]) {
    act(getRun().undo);
    expect(getRun()).toMatchObject({ isPlayground: true, scenario: { script } });
  }
}

test('a reload opens the run as it was left, paused and with its undo steps', async () => {
  restore('lockstep.steps');
  await reloadCounter();
  expect(getRun()).toMatchObject({ ...LEFT_RUN, playing: false });
  expectToUndoBothActions();
});

test('the world’s tab opens its last set-up as it was left, with its undo steps', async () => {
  restore('lockstep.setup.sandbox-database', 'lockstep.tab.sandbox-counter');
  open('s=sandbox-leader');
  await userEvent.click(await screen.findByRole('link', { name: 'Shared state' }));
  await finishSeek();
  expect(getRun()).toMatchObject({ ...LEFT_RUN, isPlayground: true });
  expectToUndoBothActions();
});

test.each(['lockstep.steps', 'lockstep.tab.sandbox-counter'])('%s is written with its released fields', async (key) => {
  open('s=sandbox-counter');
  await finishSeek();
  for (const action of ACTIONS) await act(async () => getRun().perform(action));
  cleanup();
  const listStoredFields = (text: string) => listFields(JSON.parse(text), ['view']);
  const written = listStoredFields(sessionStorage.getItem(key)!);
  expect(written).toContain('.steps.undone[].state.hasDesk: boolean');
  expect(listStoredFields(tab[key]!).filter((field) => !written.includes(field))).toEqual([]);
});

test('the set-up opens at the chosen dare', async () => {
  restore('lockstep.dare.sandbox-counter');
  open('s=sandbox-counter');
  await screen.findByText(counter.dares.find(({ id }) => id === 'two-fixes')!.say);
});

test('the actions still count as the user’s own, and solve their dare', async () => {
  restore('lockstep.ownActions');
  expect(getSolvedDares()).toEqual([]);
  await reloadCounter();
  await waitFor(() => expect(getSolvedDares()).toEqual(['sandbox-counter/lose-a-like']));
});

test('the goal lists its missed attempt', async () => {
  restore('lockstep.goal');
  open('lesson=03-leader-election&step=tune-timeout');
  const attempts = await screen.findByRole('table', { name: 'Latest attempts' });
  expect(attempts).toHaveTextContent(/^2 s.*Missed: 1 false alarm.*Met: 1\.9 s failover$/);
});

describe('a tab of 1.7.0, whose user restarted a crashed process in Uneven workers', () => {
  const stored = releases.get('1.7.0')!.tab;
  const { entry, viewMs } = JSON.parse(stored['lockstep.unload']!);
  const crash = { do: 'crash', target: 'worker-2', processOnly: true };
  const leftRun = {
    scenario: { preset: 'sandbox-uneven', script: [crash, { do: 'restart', target: 'worker-2' }] },
    viewMicros: Math.round(viewMs * 1_000),
  };

  test('“Playground” resumes that set-up, with its undo step', async () => {
    for (const key of ['lockstep.setup', 'lockstep.tab.sandbox-uneven']) sessionStorage.setItem(key, stored[key]!);
    navigate(to.playground, 'playground');
    reload();
    await finishSeek();
    expect(getRun()).toMatchObject(leftRun);
    act(getRun().undo);
    expect(getRun().scenario.script).toMatchObject([crash]);
  });

  test('a history entry whose URL was left unwritten opens its run', async () => {
    const key = `lockstep.entry.${entry}`;
    sessionStorage.setItem(key, stored[key]!);
    history.replaceState({ entry }, '', '#/play?s=sandbox-uneven');
    restoreHistoryEntry();
    reload();
    await finishSeek();
    expect(getRun()).toMatchObject({ ...leftRun, playing: false });
  });
});
