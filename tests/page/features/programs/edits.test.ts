import { expect, test } from 'vitest';
import { findEdit, getDiff, getExcerpt, listEdits } from '#page/features/programs/edits.ts';
import { programs } from '#worlds/registry/programs.ts';

const SIGNS = { added: '+', removed: '-', context: '=', gap: '…' };

test.each([
  ['omits distant lines', 'a|b|c|d|e|f', 'A|b|c|d|e|F', '-a|+A|=b|…|=e|-f|+F'],
  ['keeps a single line between two changes', 'a|b|c|d|e', 'A|b|c|d|E', '-a|+A|=b|=c|=d|-e|+E'],
  ['removes common indentation', '  a|    b', '  a|    c', '=a|-  b|+  c'],
  ['marks only the brackets of a new block', 'f {| a|}', 'f {| try {|  a| }|}', '=f {|+ try {|=  a|+ }|=}'],
])('a diff %s', (_, before, after, expected) => {
  const diff = getDiff(before.replaceAll('|', '\n'), after.replaceAll('|', '\n'));
  expect(diff.map(({ kind, text }) => SIGNS[kind] + text).join('|')).toBe(expected);
});

const withChoices = programs.filter(({ levels }) => levels.every(({ wrongEdits }) => wrongEdits !== undefined));

test.each(withChoices)('the fix of $id has no fixed place', (program) => {
  const places = program.levels.map((level) =>
    listEdits(program, level).findIndex(({ code }) => code === level.solution),
  );
  expect(new Set(places).size).toBeGreaterThan(1);
});

test.each(withChoices)('a wrong edit of $id keeps its level while an earlier one is open', (program) => {
  const first = program.levels[0]!;
  const last = program.levels.at(-1)!;
  expect(findEdit(program, first, last.wrongEdits![0])?.level).toBe(last);
  expect(findEdit(program, first, last.solution)).toBeUndefined();
});

const raft = programs.find(({ id }) => id === 'raft')!;

test.each(raft.levels)('the excerpts for $id tell its edits apart, without comments', (level) => {
  const edits = listEdits(raft, level);
  const excerpts = edits.map((edit) => getExcerpt(edit, edits).map(({ text }) => text));
  expect(new Set(excerpts.map(String)).size).toBe(edits.length);
  expect(excerpts.join()).not.toContain('//');
  for (const lines of excerpts) expect(lines.length).toBeLessThanOrEqual(14);
});

test.each(programs)('the starter and the solutions of $id keep to 80 columns', ({ starter, levels }) => {
  const lines = [starter, ...levels.map(({ solution }) => solution)].flatMap((code) => code.split('\n'));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});
