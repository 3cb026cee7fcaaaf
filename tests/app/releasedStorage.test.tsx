import { render, renderHook } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { areSingleKeysEnabled } from '../../src/app/playground/useKeyboardShortcuts.ts';
import type { Challenge } from '../../src/curriculum/challenge.ts';
import { getAuthorName } from '../../src/features/authoring/authorName.ts';
import { useSavedRule } from '../../src/features/exercises/savedRule.ts';
import { useChallengeSettings } from '../../src/features/lessons/challengeSettings.ts';
import { GuessAgain } from '../../src/features/lessons/parts/Guess.tsx';
import { joinLiveSession } from '../../src/features/live/join.tsx';
import { createParticipantClient } from '../../src/features/live/participantClient.ts';
import { openSessionLog } from '../../src/features/live/sessionLog.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { readBet } from '../../src/state/bets.ts';
import { getLoadedPreset, loadCatalogue } from '../../src/state/catalogues.ts';
import { readDrafts } from '../../src/state/drafts.ts';
import { readLessons } from '../../src/state/savedLessons.ts';
import { loadUndoHistory } from '../../src/state/undoStorage.ts';
import { readThemeChoice } from '../../src/ui/theme.ts';
import { exercises } from '../../src/worlds/exercises.ts';
import { getWorld } from '../../src/worlds/index.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { readReleases } from '../support/releasedNames.ts';

/* What each release wrote to localStorage and sessionStorage must still load, with nothing lost. */

type Entries = { readonly [key: string]: string };
type Released = { readonly stored: Entries; readonly sessionStorage?: Entries };

const challenges = Object.values(
  import.meta.glob<Challenge>('../../src/worlds/*/lesson/challenge.ts', { eager: true, import: 'challenge' }),
);

/** The app's reader for each key `lockstep.<name>` or `lockstep.<name>.<id>` of localStorage. */
const LOCAL_READERS: { readonly [name: string]: (id: string) => unknown } = {
  theme: readThemeChoice,
  singleKeys: areSingleKeysEnabled,
  author: getAuthorName,
  drafts: readDrafts,
  lessons: readLessons,
  bet: (id) => readBet(getLoadedPreset(id)!),
  chosen: (id) =>
    renderHook(() => useChallengeSettings(challenges.find(({ lesson }) => lesson === id)!)).result.current,
  rule: (id) => renderHook(() => useSavedRule(exercises.find((exercise) => exercise.id === id)!)).result.current,
  guess: (id) => render(<GuessAgain id={id} />).container.querySelector('blockquote')?.textContent,
};

/** Replaces the network with a server that never answers. */
function stubFetch() {
  const fetch = vi.fn((_url: string, _options?: RequestInit) => new Promise<Response>(() => {}));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

/** Joins a live session as after a reload, and expects the stored key in the request to the server. */
async function expectToRejoin(workshop: string, key: string): Promise<void> {
  const fetch = stubFetch();
  await joinLiveSession(workshop, '', null);
  expect(fetch).toHaveBeenCalledWith(
    expect.stringContaining(`/live/${workshop}/news`),
    expect.objectContaining({ headers: { 'x-lockstep': key } }),
  );
}

function expectToRejoinWithSecret(text: string): Promise<void> {
  const [workshop, secret] = text.split(' ');
  return expectToRejoin(workshop!, secret!);
}

/** For each key of sessionStorage, a check that the app restores its text. */
const SESSION_CHECKS: { readonly [key: string]: (text: string) => void | Promise<void> } = {
  'lockstep.steps': (text) => {
    const { scenario, steps } = JSON.parse(text);
    expect(loadUndoHistory(getWorld(scenario.world)!, scenario)).toEqual(steps);
  },
  'lockstep.projected': async (text) => {
    // The module reads the storage when it loads.
    vi.resetModules();
    const { getTabId, getCardPosition } = await import('../../src/features/presenter/projectorStore.ts');
    expect({ tab: getTabId(), place: getCardPosition() }).toMatchObject(JSON.parse(text));
  },
  'lockstep.played': (text) => {
    const { workshop, played, bets } = JSON.parse(text);
    const runs = played.map((run: { ask: string }) => ({ ...run, bets: bets[run.ask] }));
    expect(openSessionLog(workshop).runs()).toMatchObject(runs);
  },
  'lockstep.said': (text) => {
    const { workshop, news } = JSON.parse(text);
    stubFetch();
    expect(createParticipantClient(workshop, 'key').store.getState()).toMatchObject(news);
  },
  'lockstep.phone': (text) => expectToRejoin('any-workshop', text),
  'lockstep.lead': expectToRejoinWithSecret,
  'lockstep.notes': expectToRejoinWithSecret,
};

beforeAll(async () => {
  await Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id)));
});

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

const releases = readReleases<Released>('released');

describe.each(releases)('localStorage of %s', (_, { stored }) => {
  test.each(Object.entries(stored))('%s loads completely', (key, text) => {
    localStorage.setItem(key, text);
    const [, name, id] = key.split('.');
    const expected = name === 'theme' ? text : JSON.parse(text);
    const loaded = LOCAL_READERS[name!]!(id!);
    if (typeof expected === 'object') expect(loaded).toMatchObject(expected);
    else expect(loaded).toBe(expected);
  });

  test('the link of every draft opens', () => {
    localStorage.setItem('lockstep.drafts', stored['lockstep.drafts']!);
    expect(readDrafts()).not.toEqual([]);
    for (const { link } of readDrafts()) expect(readLink(link, catalogue), link).toMatchObject({ ok: true });
  });
});

// Joining a live session changes module state permanently, so these run last.
test.each(
  releases.flatMap(([file, release]) =>
    Object.entries(release.sessionStorage ?? {}).map(([key, text]) => [file, key, text] as const),
  ),
)('sessionStorage of %s: %s is restored', async (_, key, text) => {
  sessionStorage.setItem(key, text);
  await SESSION_CHECKS[key]!(text);
});
