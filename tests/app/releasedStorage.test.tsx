import { render, renderHook } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import type { Challenge } from '../../src/lessons/challenge.ts';
import { readLink } from '../../src/scenarios/link.ts';
import { readThemeChoice } from '../../src/ui/theme.ts';
import { readBet } from '../../src/workshop/bets.ts';
import { loadCatalogue, presetHere } from '../../src/workshop/catalogues.ts';
import { readDrafts } from '../../src/workshop/drafts.ts';
import { useWritten } from '../../src/workshop/lesson/build/written.ts';
import { useChosen } from '../../src/workshop/lesson/chosen.ts';
import { readLessons } from '../../src/workshop/lesson/own/kept.ts';
import { GuessAgain } from '../../src/workshop/lesson/parts/Guess.tsx';
import { openChronicle } from '../../src/workshop/live/chronicle.ts';
import { join } from '../../src/workshop/live/join.tsx';
import { createParticipantClient } from '../../src/workshop/live/participantClient.ts';
import { keptSteps } from '../../src/workshop/steps.ts';
import { hasSingleKeys } from '../../src/workshop/useKeys.ts';
import { ownName } from '../../src/workshop/write/own.ts';
import { exercises } from '../../src/worlds/exercises.ts';
import { worldOf } from '../../src/worlds/index.ts';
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
  singleKeys: hasSingleKeys,
  author: ownName,
  drafts: readDrafts,
  lessons: readLessons,
  bet: (id) => readBet(presetHere(id)!),
  chosen: (id) => renderHook(() => useChosen(challenges.find(({ lesson }) => lesson === id)!)).result.current,
  rule: (id) => renderHook(() => useWritten(exercises.find((exercise) => exercise.id === id)!)).result.current,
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
  await join(workshop, '', null);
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
    expect(keptSteps(worldOf(scenario.world)!, scenario)).toEqual(steps);
  },
  'lockstep.projected': async (text) => {
    // The module reads the storage when it loads.
    vi.resetModules();
    const { getTabId, getCardPosition } = await import('../../src/workshop/lesson/projected/projectorStore.ts');
    expect({ tab: getTabId(), place: getCardPosition() }).toMatchObject(JSON.parse(text));
  },
  'lockstep.played': (text) => {
    const { workshop, played, bets } = JSON.parse(text);
    const runs = played.map((run: { ask: string }) => ({ ...run, bets: bets[run.ask] }));
    expect(openChronicle(workshop).runs()).toMatchObject(runs);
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
  test.each(Object.entries(stored))('%s loads whole', (key, text) => {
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

// Joining a live session changes the page for good, so these come last.
test.each(
  releases.flatMap(([file, release]) =>
    Object.entries(release.sessionStorage ?? {}).map(([key, text]) => [file, key, text] as const),
  ),
)('sessionStorage of %s: %s is restored', async (_, key, text) => {
  sessionStorage.setItem(key, text);
  await SESSION_CHECKS[key]!(text);
});
