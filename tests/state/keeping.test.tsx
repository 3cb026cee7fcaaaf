import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadCatalogue } from '../../src/state/catalogues.ts';
import { readDrafts } from '../../src/state/drafts.ts';
import { entryHere, savedMomentMs } from '../../src/state/entries.ts';
import { followVisit, NOT_KEPT } from '../../src/state/keeping.ts';
import { keptSteps } from '../../src/state/steps.ts';
import { preset, sessionOf } from '../features/panels/withSession.tsx';

const CRASH = { do: 'crash', target: 'worker-2' };
const ADDRESS = '#/play?s=naive&r=3&do=crash:worker-2@2000.001&e=2';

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

/** A visit of `naive`, two seconds into the run, playing. */
function visit() {
  const session = sessionOf('naive');
  const entry = entryHere();
  stop = followVisit(session, () => ({ entry, looks: {}, lesson: undefined }));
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
    const { select, setStageView } = visit().getState();
    expect(urlAfter(() => select({ kind: 'address', id: 'worker-2' }))).toBe('#/play?s=naive');
    expect(urlAfter(() => setStageView('states'))).toBe('#/play?s=naive&r=3&sel=worker-2&view=states&e=2');
    expect(urlAfter(() => select({ kind: 'address', id: 'producer-1' }))).toContain('&sel=producer-1&view=states&');
    expect(urlAfter(() => select({ kind: 'item', id: 1 }))).toBe('#/play?s=naive&r=3&view=states&e=2');
    expect(urlAfter(() => setStageView('picture'))).toBe('#/play?s=naive&r=3&e=2');
    expect(readDrafts()).toEqual([]);
  });

  it('stays in the URL after an action', () => {
    const { perform, setStageView } = visit().getState();
    urlAfter(() => setStageView('messages'));
    expect(urlAfter(() => perform(CRASH))).toBe(ADDRESS.replace('&e=', '&view=messages&e='));
  });

  it('is written also if it was switched before URL syncing began', () => {
    const session = sessionOf('naive');
    const entry = entryHere();
    session.getState().setStageView('states');
    const start = () => {
      stop = followVisit(session, () => ({ entry, looks: {}, lesson: undefined }));
    };
    expect(urlAfter(start)).toContain('&view=states&');
  });
});

describe('an action while the run plays', () => {
  it('is in the address and among the drafts within half a second, though it goes on', () => {
    const session = visit();
    session.getState().perform(CRASH);
    for (let ms = 0; ms < 500; ms += 20) {
      vi.advanceTimersByTime(20);
      session.getState().advance(20);
    }
    expect(session.getState().playing).toBe(true);
    expect(location.hash).toBe(ADDRESS);
    expect(readDrafts()).toHaveLength(1);
  });

  it('is there even where one action follows another all the time', () => {
    const session = visit();
    for (let ms = 0; ms < 600; ms += 100) {
      session.getState().perform({ do: 'submit' });
      vi.advanceTimersByTime(100);
    }
    expect(location.hash).toMatch(/[&?](do|d)=/);
  });

  it.each([
    ['left', () => window.dispatchEvent(new Event('pagehide'))],
    ['hidden', hide],
  ])('is there at once when the page is %s', (_, go) => {
    const session = visit();
    session.getState().perform(CRASH);
    session.getState().advance(100);
    go();
    expect(location.hash).toBe(ADDRESS);
    expect(readDrafts().map(({ link }) => link)).toEqual([ADDRESS.replace('&e=', '&t=2100.001&e=')]);
  });
});

describe('an address', () => {
  it('waits for its own entry of the history where somebody has gone on before it was written', () => {
    const session = visit();
    const own = history.state;
    session.getState().perform(CRASH);
    history.pushState(null, '', '#/play?s=poison');
    vi.advanceTimersByTime(500);
    expect(location.hash).toBe('#/play?s=poison');
    expect(savedMomentMs()).toBeUndefined();
    // The browser goes back.
    history.replaceState(own, '', '#/play?s=naive');
    entryHere();
    expect(location.hash).toBe(ADDRESS);
  });
});

describe('the moment', () => {
  it('stands beside the address, which stays as it was', () => {
    const session = visit();
    session.getState().pause();
    vi.advanceTimersByTime(500);
    expect(savedMomentMs()).toBe(2_000);
    expect(location.hash).toBe('#/play?s=naive');
    expect(readDrafts()).toEqual([]);
  });
});

describe('drafts', () => {
  it('of twins are two, also after coming back', () => {
    const session = visit();
    session.getState().perform(CRASH);
    const { opened } = session.getState();
    session.getState().openTwin(preset('poison'));
    session.getState().perform(CRASH);
    session.getState().openTwin(opened);
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    expect(readDrafts()).toHaveLength(2);
  });

  it.each(['key', 'title', 'link'])('without a %s are none', (field) => {
    const { [field]: _, ...rest }: Record<string, unknown> = { key: 'a', title: 'A run', link: ADDRESS, savedAtMs: 0 };
    localStorage.setItem('lockstep.drafts', JSON.stringify([rest]));
    expect(readDrafts()).toEqual([]);
  });

  it('that the browser can’t keep are said, once', () => {
    const session = visit();
    vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    expect(session.getState().notice).toBe(NOT_KEPT);
    session.getState().perform({ do: 'submit' });
    vi.advanceTimersByTime(500);
    expect(session.getState().notice).toBeUndefined();
  });
});

describe('what can be undone', () => {
  it('outlasts a reload of the run that it led to, and belongs to no other run', () => {
    const session = visit();
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    const { world, scenario, opened } = session.getState();
    expect(keptSteps(world, scenario)?.undone).toHaveLength(1);
    expect(keptSteps(world, opened)).toBeUndefined();
  });

  it('is forgotten where somebody has damaged it', () => {
    const session = visit();
    session.getState().perform(CRASH);
    vi.advanceTimersByTime(500);
    const { world, scenario } = session.getState();
    const kept = JSON.parse(sessionStorage.getItem('lockstep.steps')!);
    kept.steps.undone[0].state.scenario.parameters.workers = -4;
    sessionStorage.setItem('lockstep.steps', JSON.stringify(kept));
    expect(keptSteps(world, scenario)).toBeUndefined();
  });
});

it('keeps a moment to which somebody went before this part was there', () => {
  const session = sessionOf('naive');
  session.getState().seek(2_000_000);
  const entry = entryHere();
  stop = followVisit(session, () => ({ entry, looks: {}, lesson: undefined }));
  vi.advanceTimersByTime(500);
  expect(history.state.viewMs).toBe(2_000);
});
