import { beforeEach, expect, it, vi } from 'vitest';
import { getSolvedDares, saveSolvedDare, subscribeToSolvedDares } from '#page/state/solvedDares.ts';

const KEY = 'lockstep.dares';

beforeEach(() => localStorage.clear());

it.each([
  ['{', []],
  ['{"a":1}', []],
  ['["a/b",3,null,"a/b"]', ['a/b']],
])('keeps what is valid of %s', (text, valid) => {
  localStorage.setItem(KEY, text);
  saveSolvedDare('c/d');
  expect(getSolvedDares()).toEqual([...valid, 'c/d']);
});

it('keeps another tab’s dares, and reports only changes', () => {
  const listener = vi.fn();
  const unsubscribe = subscribeToSolvedDares(listener);
  localStorage.setItem(KEY, '["a/b"]');
  for (const type of ['storage', 'focus']) window.dispatchEvent(new Event(type));
  for (const id of ['c/d', 'c/d']) saveSolvedDare(id);
  unsubscribe();
  expect(getSolvedDares()).toEqual(['a/b', 'c/d']);
  expect(listener).toHaveBeenCalledTimes(2);
});
