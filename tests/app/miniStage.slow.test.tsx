import { act, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { getClipSpritesAt } from '../../src/app/clip.ts';
import { marks, tallClip, wideClip } from '../../src/app/frontClip.prepared.ts';
import { MiniStage } from '../../src/app/MiniStage.tsx';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const getLabels = () => [...document.querySelectorAll('figure > svg text')].map(({ textContent }) => textContent);

/** Renders the animation as if it were in the viewport. */
function renderMiniStage(prefersReducedMotion: boolean) {
  vi.useFakeTimers();
  vi.stubGlobal('matchMedia', (query: string) => ({
    matches: prefersReducedMotion && query.includes('reduced-motion'),
    addEventListener() {},
    removeEventListener() {},
  }));
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      constructor(private readonly tell: (seen: readonly object[]) => void) {}
      observe() {
        this.tell([{ isIntersecting: true }]);
      }
      disconnect() {}
    },
  );
  render(<MiniStage />);
}

const advanceTime = (ms: number) => act(() => vi.advanceTimersByTime(ms));

it('plays once, stops within five seconds, and asks about the missing photo', () => {
  renderMiniStage(false);
  expect(getLabels()).toContain('0 of 1');
  advanceTime(700);
  expect(getLabels()).toContain('0 of 1');
  advanceTime(4_900);
  expect(getLabels()).toContain('4 of 10');
  expect(getLabels()).not.toContain('1');
  expect(getLabels().join(' ')).not.toMatch(/lost|failed|nobody/i);
  expect(vi.getTimerCount()).toBe(0);
  expect(screen.getByRole('link', { name: 'Where is wedding-1.jpg?' })).toHaveAttribute('href', '#/play?s=naive');
});

it('shows the last frame immediately with reduced motion', () => {
  renderMiniStage(true);
  expect(getLabels()).toContain('4 of 10');
  expect(vi.getTimerCount()).toBe(0);
});

it.each([
  ['wide', wideClip],
  ['tall', tallClip],
])('the %s animation ends with nothing in flight, and uses only existing marks', (_, film) => {
  expect(film.toMicros - film.fromMicros).toBeLessThan(5_000_000);
  expect(getClipSpritesAt(film, film.toMicros)).toEqual([]);
  expect(getClipSpritesAt(film, film.fromMicros + 50_000)).toHaveLength(1);
  const shown = [...film.background, ...[...film.keyframes, ...film.sprites].flatMap(({ marks }) => marks)];
  expect(shown.filter((id) => marks[id] === undefined)).toEqual([]);
});
