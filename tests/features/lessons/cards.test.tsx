import { cleanup, render } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { type Card, type LessonContent, stageIds } from '../../../src/curriculum/lesson.ts';
import { markupToPlainText, parseMarkup } from '../../../src/curriculum/markup.ts';
import { formatScenarioValue, parseValueReference } from '../../../src/curriculum/scenarioValue.ts';
import { CardBody, StageCards } from '../../../src/features/lessons/parts/Cards.tsx';
import { runAt } from '../../../src/features/lessons/parts/cardRun.ts';
import { type CardParts, LessonRoom, ReadingContext } from '../../../src/features/lessons/room.ts';
import { headingAt } from '../../../src/features/presenter/cards.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { lessons } from '../../../src/worlds/lessons.ts';
import { getPreset } from '../../curriculum/support/library.ts';

/** This many words were measured to fit beside the stage at 1280 × 720, with a heading, a run's button and the ways. */
const MOST_WORDS = 90;

const PARTS: CardParts = {
  Open: ({ run: { preset, label } }) => <button type="button">{label ?? preset}</button>,
  Ask: ({ ask: { label } }) => <button type="button">{label}</button>,
  Guess: ({ children }) => <p>{children}</p>,
  GuessAgain: ({ children }) => <p>{children}</p>,
  Exercise: ({ children }) => children,
  Attack: () => null,
  Hundred: () => null,
  Ladder: () => null,
  Policies: () => null,
};

const ROOM = { notes: true, onOpen: () => {} };

/** The paragraphs and list items that a reader finds there, in order. */
function drawn(words: LessonContent, what: React.ReactNode, notes = true): readonly string[] {
  const { container } = render(
    <LessonRoom value={{ ...ROOM, notes }}>
      <ReadingContext value={{ words, parts: PARTS }}>{what}</ReadingContext>
    </LessonRoom>,
  );
  const texts = [...container.querySelectorAll('p,li')].map((one) => one.textContent ?? '');
  cleanup();
  return texts;
}

/** What a card's own text says, its numbers in words. */
function saidBy({ say = '', runs, guess, guessAgain, exercise, more = [], notes = '' }: Card): readonly string[] {
  const numberOf = (named: string) => {
    const { preset, of, as } = parseValueReference(named);
    return formatScenarioValue(getPreset(preset ?? runs![0]!.preset), of, as)!;
  };
  const linesOf = (text: string) =>
    parseMarkup(text)
      .flatMap((block) => (block.is === 'paragraph' ? [block.pieces] : block.items))
      .map((pieces) => markupToPlainText(pieces, numberOf));
  return [
    ...linesOf(say),
    ...(guess ? [guess.ask] : []),
    ...(guessAgain ? [guessAgain.ask] : []),
    ...(exercise?.sliders ?? []).flatMap(saidBy),
    ...more.flatMap(({ cards }) => cards.flatMap(saidBy)),
    ...linesOf(notes),
  ];
}

describe.each(lessons)('$title', ({ world, loadWords }) => {
  it.each(stageIds)('%s says all that its cards have, in their order', async (id) => {
    await loadCatalogue(world);
    const { words } = await loadWords();
    const stage = words.stages[id];
    const shown = drawn(words, <StageCards stage={stage} />);
    const said = [...stage.cards, ...(stage.deeper ?? []).flatMap(({ cards }) => cards)].flatMap(saidBy);
    expect(shown.filter((line) => said.includes(line))).toEqual(said);
  });

  it.each(stageIds)('each card of %s fits beside the stage', async (id) => {
    await loadCatalogue(world);
    const { words } = await loadWords();
    const { cards } = words.stages[id];
    for (const [at, card] of cards.entries()) {
      // What one types into or runs there may be scrolled; what is folded is a line.
      if (card.exercise || card.attack || card.part === 'ladder' || card.part === 'policies') continue;
      const { more: _, ...open } = card;
      const text = [
        headingAt(cards, at) ?? '',
        ...drawn(words, <CardBody card={open} run={runAt(cards, at)} isOnStage />, false),
      ].join(' ');
      expect(text).not.toMatch(/[{}]/);
      expect(text.split(/\s+/).length, text).toBeLessThanOrEqual(MOST_WORDS);
    }
  });
});
