import { expect, test } from 'vitest';
import { glossary } from '../../src/curriculum/glossary.ts';
import { everySentence, type Text } from '../support/sentences.ts';

/** Ways of saying it that sound translated, each with what one says instead. */
const PLAIN: readonly (readonly [instead: string, phrase: RegExp])[] = [
  [
    'name who acts',
    /(?:^|[.!?:;] )(?:Who|Whoever|Whose|Whom) (?:(?!\b(?:is|are|does|did|would|will|can|has)\b)[^.!?:]){2,}[.!]/,
  ],
  ['you, not one', /\bone (?:must|may|has to|should|presses|wants|sees|needs|reads|does not|cannot)\b/i],
  ['because', /, (?:for|since) (?:it|its|he|she|they|their|the|a|an|no|each|every|nobody|who|that|there|this)\b/],
  ['how many times', /\b(?:how|so|too) often\b/i],
  ['what happens to', /\bwhat becomes of\b/i],
  ['so', /\b(?:Thus|Hence)\b/],
];

// Comments are for developers, and use the industry's terms.
const texts = everySentence('src').filter(
  ({ where, isComment }) => !isComment && !where.startsWith('src/curriculum/glossary.ts'),
);
const found = (phrase: RegExp, among: readonly Text[]) =>
  among.flatMap(({ where, text }) => {
    const match = phrase.exec(text);
    return match === null ? [] : [`${where}: ${match[0]}`];
  });

test.each(glossary)('"$term" is the one word for it', ({ not }) => {
  expect(found(new RegExp(`\\b(?:${not.join('|')})\\b`, 'i'), texts)).toEqual([]);
});

test.each(PLAIN)('sentences say it plainly: %s', (_, phrase) => {
  expect(found(phrase, texts)).toEqual([]);
});
