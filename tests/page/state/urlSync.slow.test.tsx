import { fireEvent } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { readDrafts } from '#page/state/drafts.ts';
import { getHistoryEntryId, getSavedViewMs, restoreHistoryEntry } from '#page/state/historyEntries.ts';
import { loadUndoHistory } from '#page/state/undoStorage.ts';
import { SAVE_FAILED_NOTICE, startUrlSync } from '#page/state/urlSync.ts';
import { createTestSession, preset } from '../features/session/testSession.tsx';

const CRASH = { do: 'crash', target: 'worker-2' };
const LINK = '#/play?s=naive&r=3&do=crash:worker-2@2000.001&e=7';

beforeAll(() => loadCatalogue('work-queue'));

let stop = () => {};
beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  history.replaceState(null, '', '#/play?s=naive');
});
afterEach(() => {
  stop();
  vi.restoreAllMocks();
  vi.useRealTimers();
  localStorage.clear();
  history.replaceState(null, '', '#');
});

/** Starts URL sync for `naive`, playing at two seconds. */
function startSync() {
  const session = createTestSession('naive');
  const entry = getHistoryEntryId();
  stop = startUrlSync(session, () => ({ entry, displayOptions: {}, lesson: undefined }));
  session.getState().seek(2_000_000);
  session.getState().play();
  return session;
}

function hide() {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  document.dispatchEvent(new Event('visibilitychange'));
}

describe('the view', () => {
  const urlAfter = (change: () => void) => {
    change();
    vi.advanceTimersByTime(500);
    return location.hash;
  };

  it('is written to the URL with the selected process, and leaves no draft', () => {
    const { select, setStageView } = startSync().getState();
    expect(urlAfter(() => select({ kind: 'address', id: 'worker-2' }))).toBe('#/play?s=naive');
    expect(urlAfter(() => setStageView('states'))).toBe('#/play?s=naive&r=3&sel=worker-2&view=states&e=7');
    expect(urlAfter(() => select({ kind: 'address', id: 'producer-1' }))).toContain('&sel=producer-1&view=states&');
    expect(urlAfter(() => select({ kind: 'item', id: 1 }))).toBe('#/play?s=naive&r=3&view=states&e=7');
    expect(urlAfter(() => setStageView('picture'))).toBe('#/play?s=naive&r=3&e=7');
    expect(readDrafts()).toEqual([]);
  });

  it('stays in the URL after an action', () => {
    const { perform, setStageView } = startSync().getState();
    urlAfter(() => setStageView('messages'));
    expect(urlAfter(() => perform(CRASH))).toBe(LINK.replace('&e=', '&view=messages&e='));
  });

  it('is written also if it was switched before URL syncing began', () => {
    const session = createTestSession('naive');
    const entry = getHistoryEntryId();
    session.getState().setStageView('states');
    const start = () => {
      stop = startUrlSync(session, () => ({ entry, displayOptions: {}, lesson: undefined }));
    };
    expect(urlAfter(start)).toContain('&view=states&');
  });
});

describe('an action during playback', () => {
  it('reaches the URL and the drafts within half a second', () => {
    const session = startSync();
    session.getState().perform(CRASH);
    for (let ms = 0; ms < 500; ms += 20) {
      vi.advanceTimersByTime(20);
      session.getState().advance(20);
    }
    expect(session.getState().playing).toBe(true);
    expect(location.hash).toBe(LINK);
    expect(readDrafts()).toHaveLength(1);
  });

  it('reaches the URL even if actions keep coming', () => {
    const session = startSync();
    for (let ms = 0; ms < 600; ms += 100) {
      session.getState().perform({ do: 'submit' });
      vi.advanceTimersByTime(100);
    }
    expect(location.hash).toMatch(/[&?](do|d)=/);
  });

  it.each([
    ['left', () => window.dispatchEvent(new Event('pagehide'))],
    ['hidden', hide],
  ])('is saved immediately when the page is %s', (_, go) => {
    const session = startSync();
    session.getState().perform(CRASH);
    session.getState().advance(100);
    go();
    expect(location.hash).toBe(LINK);
    expect(readDrafts().map(({ link }) => link)).toEqual([LINK.replace('&e=', '&t=2100.001&e=')]);
  });
});

describe('the rate of history updates', () => {
  async function repeatFor30Seconds(action: (count: number) => void): Promise<void> {
    for (let count = 1; count <= 600; count++) {
      action(count);
      await vi.advanceTimersByTimeAsync(50);
    }
  }

  it('lets each action through at once, also after long playback', async () => {
    const { advance, perform, undo, redo, setStageView } = startSync().getState();
    await repeatFor30Seconds(() => advance(1));
    for (const action of [() => perform(CRASH), undo, redo, () => setStageView('states')]) {
      const before = location.hash;
      action();
      await Promise.resolve();
      expect(location.hash).not.toBe(before);
    }
  });

  it.each([
    ['a drag', () => fireEvent.pointerMove(window, { buttons: 1 }), () => fireEvent.pointerUp(window)],
    ['key repeat', () => fireEvent.keyDown(window, { repeat: true }), () => fireEvent.keyUp(window)],
    ['rapid clicks', () => {}, () => vi.advanceTimersByTime(600)],
  ])('stays under Safari’s limit during %s, and the last state arrives', async (_, begin, end) => {
    const { pause, seek } = startSync().getState();
    const replaceState = vi.spyOn(history, 'replaceState');
    pause();
    begin();
    await repeatFor30Seconds((count) => seek(count * 1_000));
    end();
    expect(replaceState.mock.calls.length).toBeLessThan(100);
    expect(getSavedViewMs()).toBe(600);
  });
});

describe('a URL update', () => {
  it('is retried if the browser refuses it', async () => {
    const session = startSync();
    vi.spyOn(history, 'replaceState').mockImplementationOnce(() => {
      throw new DOMException('too many', 'SecurityError');
    });
    session.getState().perform(CRASH);
    await vi.advanceTimersByTimeAsync(500);
    expect(location.hash).toBe(LINK);
  });

  it('that a reload has ignored is applied by the next page', () => {
    startSync().getState().perform(CRASH);
    const before = history.state;
    window.dispatchEvent(new Event('pagehide'));
    history.replaceState(before, '', '#/play?s=naive');
    restoreHistoryEntry();
    expect(location.hash).toBe(LINK);
  });

  it('is deferred until its history entry is current again, if the user navigated first', () => {
    const session = startSync();
    const own = history.state;
    session.getState().perform(CRASH);
    history.pushState(null, '', '#/play?s=poison');
    vi.advanceTimersByTime(500);
    expect(location.hash).toBe('#/play?s=poison');
    expect(getSavedViewMs()).toBeUndefined();
    // The browser goes back.
    history.replaceState(own, '', '#/play?s=naive');
    getHistoryEntryId();
    expect(location.hash).toBe(LINK);
  });
});

describe('the playback time', () => {
  it.each<[string, (pause: () => void) => void]>([
    ['a pause', (pause) => pause()],
    ['hiding the page', hide],
    ['leaving the page', () => window.dispatchEvent(new Event('pagehide'))],
  ])('is saved about every five seconds, and exactly after %s', async (_, end) => {
    const { advance, pause } = startSync().getState();
    await vi.advanceTimersByTimeAsync(500);
    const replaceState = vi.spyOn(history, 'replaceState');
    for (let frame = 0; frame < 120; frame++) {
      vi.advanceTimersByTime(100);
      advance(1);
    }
    expect(replaceState).toHaveBeenCalledTimes(2);
    end(pause);
    await vi.advanceTimersByTimeAsync(200);
    expect(getSavedViewMs()).toBe(2_120);
  });

  it('is saved in the history state, not in the URL', () => {
    const session = startSync();
    session.getState().pause();
    vi.advanceTimersByTime(500);
    expect(getSavedViewMs()).toBe(2_000);
    expect(location.hash).toBe('#/play?s=naive');
    expect(readDrafts()).toEqual([]);
  });
});

describe('drafts', () => {
  it('are kept separately for counterpart scenarios, also after switching back', () => {
    const session = startSync();
    session.getState().perform(CRASH);
    const { opened } = session.getState();
    session.getState().openCounterpart(preset('poison'));
    session.getState().perform(CRASH);
    session.getState().openCounterpart(opened);
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    expect(readDrafts()).toHaveLength(2);
  });

  it.each(['key', 'title', 'link'])('without a %s are ignored', (field) => {
    const { [field]: _, ...rest }: Record<string, unknown> = { key: 'a', title: 'A run', link: LINK, savedAtMs: 0 };
    localStorage.setItem('lockstep.drafts', JSON.stringify([rest]));
    expect(readDrafts()).toEqual([]);
  });

  it('that can’t be saved cause one notice', () => {
    const session = startSync();
    vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    expect(session.getState().notice).toBe(SAVE_FAILED_NOTICE);
    session.getState().perform({ do: 'submit' });
    vi.advanceTimersByTime(500);
    expect(session.getState().notice).toBeUndefined();
  });
});

describe('the undo history', () => {
  it('survives a reload of the same run, and applies to no other', () => {
    const session = startSync();
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    const { world, scenario, opened } = session.getState();
    expect(loadUndoHistory(world, scenario)?.undone).toHaveLength(1);
    expect(loadUndoHistory(world, opened)).toBeUndefined();
  });

  it('stores each action about once, and restores every step', () => {
    const session = startSync();
    for (let workers = 1; workers <= 30; workers++) session.getState().setParameter('workers', 10 + workers);
    for (let n = 0; n < 5; n++) session.getState().undo();
    vi.advanceTimersByTime(500);
    const { world, scenario } = session.getState();
    expect(session.steps().undone).toHaveLength(25);
    expect(loadUndoHistory(world, scenario)).toEqual(session.steps());
    // Once in the current scenario, and once in each list.
    expect(sessionStorage.getItem('lockstep.steps')!.match(/"value":11\b/g)).toHaveLength(3);
  });

  it('is discarded if corrupt', () => {
    const session = startSync();
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    const { world, scenario } = session.getState();
    const stored = JSON.parse(sessionStorage.getItem('lockstep.steps')!);
    stored.steps.undone[0].state.scenario.parameters.workers = -4;
    sessionStorage.setItem('lockstep.steps', JSON.stringify(stored));
    expect(loadUndoHistory(world, scenario)).toBeUndefined();
  });
});

it('saves no position while a run seeks to its opening moment, so that a lesson still sees a first visit', () => {
  const session = createTestSession('naive');
  const scenario = { ...session.getState().scenario, opensAtMs: 600 };
  session.setState({ scenario, opened: scenario, pendingSeekMicros: 600_000 });
  const entry = getHistoryEntryId();
  stop = startUrlSync(session, () => ({ entry, displayOptions: {}, lesson: undefined }));
  session.setState({ viewMicros: 600_000, pendingSeekMicros: undefined });
  vi.advanceTimersByTime(500);
  expect(getSavedViewMs()).toBeUndefined();
});

it('saves a seek that happened before URL sync started', () => {
  const session = createTestSession('naive');
  session.getState().seek(2_000_000);
  const entry = getHistoryEntryId();
  stop = startUrlSync(session, () => ({ entry, displayOptions: {}, lesson: undefined }));
  vi.advanceTimersByTime(500);
  expect(history.state.viewMs).toBe(2_000);
});
