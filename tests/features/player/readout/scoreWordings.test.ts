import { expect, test } from 'vitest';
import type { Win } from '../../../../src/features/player/readout/scoreReading.ts';
import { listWordings } from '../../../../src/features/player/readout/scoreWordings.ts';

const WIN: Win = {
  name: '“A long name”',
  result: 'gain',
  details: ['Price: cost.'],
  text: { gain: 'gain', price: 'cost', isSideEffect: false, leftover: undefined },
  isFirst: true,
  gain: undefined,
  price: undefined,
  leftover: undefined,
};

const listTexts = (win: Win) =>
  listWordings({ facts: ['Harm.'], win, tone: 'open' }).map((lines) =>
    lines
      .flat()
      .map(({ text }) => text)
      .join(' '),
  );

test('a leading win drops the fact, then its price, and then its name', () => {
  expect(listTexts(WIN)).toEqual([
    'Since “A long name”: gain. Price: cost. Harm.',
    'Since “A long name”: gain. Price: cost.',
    'Since “A long name”: gain.',
    'Since the change: gain.',
    'Gain.',
  ]);
});

test('a worsening harm outlasts the win', () => {
  expect(listTexts({ ...WIN, isFirst: false }).slice(-2)).toEqual(['Harm. Since the change: gain.', 'Harm.']);
});

test('a change without a gain keeps its price', () => {
  const loss = { ...WIN, result: 'no clear gain so far', text: { ...WIN.text, gain: undefined } };
  expect(listTexts(loss)).toContain('Since the change: cost.');
});

test.each([
  ['no win', undefined, 'open', 'a|bc a|b a|'],
  ['a win after the harm', { ...WIN, isFirst: false }, 'open', 'ab|** a|** a|* a|* a|b a|'],
  ['a leading win in an alarm', { ...WIN, details: ['x', 'y'] }, 'alarm', '*|**ab *|**a *|**a *|*a *|** *|* *| *| *|'],
] as const)('the two lines with %s, where * is about the change', (_, win, tone, expected) => {
  const wordings = listWordings({ facts: ['a', 'b', 'c', 'd'], win, tone }).map((lines) =>
    lines.map((line) => line.map(({ text, isAboutChange }) => (isAboutChange ? '*' : text)).join('')).join('|'),
  );
  expect(wordings.join(' ')).toBe(expected);
});
