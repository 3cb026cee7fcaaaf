import { expect, test } from 'vitest';
import { glossary } from '../../src/curriculum/glossary.ts';
import { RECIPES } from '../../src/recipes/index.ts';
import { explanationsByWorld } from '../../src/worlds/explanations.ts';
import { TRANSIENT_REASON } from '../../src/worlds/shared/workItem.ts';
import { collectProse, type SourceText } from '../support/prose.ts';

/** Phrases that sound translated, each with advice on what to write instead. */
const AWKWARD_PHRASES: readonly (readonly [instead: string, phrase: RegExp])[] = [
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

/** Symptoms and error texts are in the words of the people who search for them, and of other products. */
const searchTexts = new Set(
  Object.values(explanationsByWorld)
    .map(({ failureTexts }) => failureTexts)
    .flatMap(({ failures }) => Object.values(failures))
    .flatMap(({ symptoms, errorTexts = [] }) => [
      ...symptoms,
      ...errorTexts.flatMap(({ text, source }) => [text, source]),
    ]),
);

const toLetters = (text: string) => text.replace(/[^a-z]/gi, '');
const recipeCode = new Set(Object.values(RECIPES).flatMap(({ blocks }) => blocks.map(({ code }) => toLetters(code))));

// Comments are for developers, and use the industry's terms. The transient reason is a value in released traces.
const texts = collectProse('src').filter(
  ({ where, text, isComment }) =>
    !isComment &&
    !searchTexts.has(text) &&
    !recipeCode.has(toLetters(text)) &&
    text !== TRANSIENT_REASON &&
    !where.startsWith('src/curriculum/glossary.ts'),
);
const findMatches = (phrase: RegExp, candidates: readonly SourceText[]) =>
  candidates.flatMap(({ where, text }) => {
    const match = phrase.exec(text);
    return match === null ? [] : [`${where}: ${match[0]}`];
  });

test.each(glossary)('user-facing text uses no synonym of "$term"', ({ not }) => {
  expect(findMatches(new RegExp(`\\b(?:${not.join('|')})\\b`, 'i'), texts)).toEqual([]);
});

test.each(AWKWARD_PHRASES)('user-facing text is in plain English: %s', (_, phrase) => {
  expect(findMatches(phrase, texts)).toEqual([]);
});
