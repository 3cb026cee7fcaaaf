import { CARD_TEXTS, type CustomLesson } from '../customLesson.ts';
import { unescapeMarkup } from '../lessonText.ts';

function mapTexts({ cards }: CustomLesson, convert: (text: string) => string): CustomLesson['cards'] {
  return cards.map((card) => {
    if (typeof card === 'string') return card;
    const texts = CARD_TEXTS.flatMap((key) => (card[key] === undefined ? [] : [[key, convert(card[key])]]));
    return { ...card, ...Object.fromEntries(texts) };
  });
}

/** In format 1, a backslash is literal. */
export const toCurrentFormat = (lesson: CustomLesson): CustomLesson =>
  lesson.format === 2
    ? lesson
    : { ...lesson, format: 2, cards: mapTexts(lesson, (text) => text.replaceAll('\\', '\\\\')) };

/** Format 1 if that reads the same, so that older pages open the lesson. */
export function toOldestFormat(lesson: CustomLesson): CustomLesson {
  const current = toCurrentFormat(lesson);
  const older: CustomLesson = { ...current, format: 1, cards: mapTexts(current, unescapeMarkup) };
  return JSON.stringify(toCurrentFormat(older)) === JSON.stringify(current) ? older : current;
}
