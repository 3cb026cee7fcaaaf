import { expect, it } from 'vitest';
import { getDefinition } from '#page/features/story/TermPopover.tsx';
import { splitTerms, TERM_PATTERNS } from '#page/features/story/terms.ts';

it.each(Object.keys(TERM_PATTERNS))('has a definition of %s', (name) => {
  expect(getDefinition(name).text.length).toBeGreaterThan(10);
});

it('keeps the text, and marks each term once on a screen', () => {
  const text = 'Backoff delays dead letters, so a lease sees fewer dead letters.';
  const parts = splitTerms(text, 'The lease expired.');
  expect(parts.map(({ words }) => words).join('')).toBe(text);
  expect(parts.flatMap(({ term }) => term ?? [])).toEqual(['exponential-backoff', 'dead-letter queue']);
});
