import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { RulesSoFar } from '#page/features/programs/Rules.tsx';
import type { Program } from '#worlds/common/programs/program.ts';

const createRule = (name: string, text: string) => ({ name, text, section: '§1' });
const program = {
  levels: [
    { id: 'first', rules: [createRule('Vote', '`once`'), createRule('Store', '`overwrite`')], milestone: 'Done.' },
    { id: 'second', rules: [createRule('Store', '`merge`')] },
  ],
  milestonePlay: { id: 'free-play-first' },
} as unknown as Program;

test('a level’s own rules wait for its question', () => {
  render(<RulesSoFar program={program} level={program.levels[1]!} hidesOwn />);
  expect(screen.getAllByRole('code').map((rule) => rule.textContent)).toEqual(['once', 'overwrite']);
});

test.each([
  { level: program.levels[0]!, listed: ['once', 'overwrite'], marked: ['once', 'overwrite'] },
  { level: program.milestonePlay!, listed: ['once', 'overwrite'], marked: [] },
  { level: program.levels[1]!, listed: ['merge', 'once'], marked: ['merge'] },
])('$level.id lists the latest rule of each name, and marks its own', ({ level, listed, marked }) => {
  render(<RulesSoFar program={program} level={level} />);
  const rules = screen.getAllByRole('code');
  expect(rules.map((rule) => rule.textContent)).toEqual(listed);
  expect(rules.filter((rule) => rule.closest('[aria-current="true"]')).map((rule) => rule.textContent)).toEqual(marked);
});
