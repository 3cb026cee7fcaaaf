import { act, cleanup, fireEvent, render } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { useRoute } from '#page/app/useRoute.ts';
import PlayerPage from '#page/features/player/PlayerPage.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '#page/state/openLink.ts';
import { preset } from '../session/testSession.tsx';
import { revealAction } from './controls.ts';

const PRESETS = [
  'naive',
  'poison',
  'requeue',
  'race',
  'two-grab-one',
  'exponential',
  'herd',
  'worker-dies',
  'ack-first',
];

beforeAll(() => loadCatalogue('work-queue'));

/** While true, navigation events are withheld from the page, as on a busy machine that delivers them late. */
let isHeld = false;
const hold = (event: Event) => isHeld && event.stopImmediatePropagation();
const NAVIGATION_EVENTS = ['popstate', 'hashchange'] as const;

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  for (const move of NAVIGATION_EVENTS) window.addEventListener(move, hold);
});
afterEach(() => {
  cleanup();
  for (const move of NAVIGATION_EVENTS) window.removeEventListener(move, hold);
  vi.useRealTimers();
  localStorage.clear();
  history.replaceState(null, '', '#');
});

function Page() {
  return <PlayerPage query={useRoute().query} />;
}

const advanceTime = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

function releaseEvents(): Promise<void> {
  isHeld = false;
  return act(async () => void window.dispatchEvent(new PopStateEvent('popstate')));
}

/** A seeded generator of integers in [0, `limit`). */
function createRandom(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

it.each([1, 2, 3, 4, 5, 6])(
  'each history entry keeps its own run, regardless of event timing (seed %i)',
  async (seed) => {
    const random = createRandom(seed);
    const entries = [{ name: PRESETS[0]!, actions: 0 }];
    let at = 0;
    /** The entry whose run is displayed. */
    let shown = entries[0]!;
    history.pushState(null, '', `#/play?s=${PRESETS[0]}`);
    render(<Page />);
    const move = async (by: number) => {
      if (entries[at + by] === undefined) return;
      at += by;
      history.go(by);
      await advanceTime(1);
      if (!isHeld) shown = entries[at]!;
    };
    for (let step = 0; step < 30; step++) {
      isHeld = random(2) === 0;
      const next = random(6);
      if (next === 0 && entries.length < PRESETS.length) {
        const name = PRESETS.find((one) => entries.every((entry) => entry.name !== one))!;
        entries.splice(++at, entries.length, { name, actions: 0 });
        location.hash = `#/play?s=${name}`;
        await advanceTime(1);
        if (!isHeld) shown = entries[at]!;
      } else if (next === 1) {
        const kill = revealAction('Kill a worker');
        if (kill.getAttribute('aria-disabled') === 'false') shown.actions += 1;
        fireEvent.click(kill);
      } else if (next === 2) await advanceTime(random(500));
      else await move(next === 3 ? 1 : -1);
      if (random(2) === 0) {
        await releaseEvents();
        shown = entries[at]!;
      }
    }
    await releaseEvents();
    await advanceTime(1_000);
    while (at > 0) await move(-1);
    for (const { name, actions } of entries) {
      await advanceTime(1_000);
      const opened = openLink(location.hash);
      const { script = [], ...run } = opened.ok ? opened.value.scenario : {};
      // A kill takes over from the preset's own faults, so the script's length doesn't count the kills.
      const added = script.filter(({ atMs }) => !preset(name).script.some((entry) => entry.atMs === atMs));
      expect({ ...run, actions: added.length }).toMatchObject({ preset: name, actions });
      await move(1);
    }
  },
);
