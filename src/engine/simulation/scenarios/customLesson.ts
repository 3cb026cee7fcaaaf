import type { Json } from '../kernel/types.ts';
import { getRedactions, type StoryText } from './authorsText.ts';
import { decodeBlob, encodeBlob } from './blob.ts';
import { ENGINE_VERSION } from './engine.ts';
import { isJsonObject, type JsonObject } from './json.ts';
import { unescapeMarkup } from './lessonText.ts';
import { plainCopy } from './plainCopy.ts';
import type { Checked } from './types.ts';
import { accept, describeValue, refuse } from './validation.ts';

/** A card of a user-written lesson: a run with commentary, or text alone, which keeps the previous card's run. */
export type CustomCard = {
  /** The scenario, as a diff from a preset. It is validated when the card is opened. */
  readonly run?: JsonObject;
  readonly say?: string;
  /** Shown once the run has revealed its answer. */
  readonly after?: string;
  /** Presenter notes, which `toReadersLesson` removes. */
  readonly notes?: string;
};

/**
 * A user-written lesson. A card is either custom, or the id of a built-in lesson's section, such as
 * `04-consensus/partition-3-2`.
 */
export type CustomLesson = {
  /** Format 2 has escapes in its cards' texts. */
  readonly format: 1 | 2;
  readonly title: string;
  /** The author's name. */
  readonly by?: string;
  /** The language of the text. */
  readonly lang?: string;
  readonly cards: readonly (CustomCard | string)[];
};

export const CARD_TEXTS = ['say', 'after', 'notes'] as const;

export const MAX_CARDS = 40;
export const MAX_LESSON_TEXT_LENGTHS = {
  title: 200,
  by: 60,
  lang: 20,
  say: 1_000,
  after: 1_000,
  notes: 1_000,
} as const;

// The same rule as for scenario text (`shape.ts`).
const FORBIDDEN_CHARACTERS = /[\p{Surrogate}]|(?![\n\t])\p{Cc}/u;
const CARD_ID = /^[\w-]{1,80}\/[\w.-]{1,80}$/;

function checkText(
  object: JsonObject,
  key: keyof typeof MAX_LESSON_TEXT_LENGTHS,
  where: string,
  hasEscapes = false,
): Checked<true> {
  const value = object[key];
  if (value === undefined && key !== 'title') return accept(true);
  const isValid =
    typeof value === 'string' &&
    value.length >= 1 &&
    (hasEscapes ? unescapeMarkup(value) : value).length <= MAX_LESSON_TEXT_LENGTHS[key] &&
    !FORBIDDEN_CHARACTERS.test(value);
  return isValid
    ? accept(true)
    : refuse(
        where,
        `${where} is ${describeValue(value)}: expected plain text of 1 to ${MAX_LESSON_TEXT_LENGTHS[key]} characters`,
      );
}

function checkKeys(object: JsonObject, known: readonly string[], where: string): Checked<true> {
  const unknown = Object.keys(object).find((key) => !known.includes(key));
  return unknown === undefined
    ? accept(true)
    : refuse(where, `${where} has the unknown key ${describeValue(unknown)}: expected ${known.join(', ')}`);
}

function checkCard(card: Json, where: string, hasEscapes: boolean): Checked<true> {
  if (typeof card === 'string')
    return CARD_ID.test(card)
      ? accept(true)
      : refuse(
          where,
          `${where} is ${describeValue(card)}: expected a workshop and a piece of it, as 04-consensus/partition-3-2`,
        );
  if (!isJsonObject(card))
    return refuse(where, `${where} is ${describeValue(card)}: expected an object with run, say or both`);
  const checks = [
    checkKeys(card, ['run', 'say', 'after', 'notes'], where),
    ...CARD_TEXTS.map((key) => checkText(card, key, `${where}.${key}`, hasEscapes)),
    checkRun(card, where),
  ];
  return checks.find(({ ok }) => !ok) ?? accept(true);
}

function checkRun({ run, say }: JsonObject, where: string): Checked<true> {
  if (run === undefined && say === undefined)
    return refuse(where, `${where} has neither run nor say: expected one or both`);
  if (run === undefined || isJsonObject(run)) return accept(true);
  return refuse(
    `${where}.run`,
    `${where}.run is ${describeValue(run)}: expected an object, such as {"preset": "naive"}`,
  );
}

/** Validates an unknown value as a lesson. Never throws. */
export function checkLesson(input: unknown): Checked<CustomLesson> {
  const copy = plainCopy(input, 'the lesson');
  if (!copy.ok) return copy;
  const lesson = copy.value;
  if (!isJsonObject(lesson))
    return refuse('', `the lesson is ${describeValue(lesson)}: expected an object with format 1, title and cards`);
  const { format, cards } = lesson;
  if (format !== 1 && format !== 2)
    return refuse('format', `format is ${describeValue(format)}: expected the number 1 or 2`);
  if (!Array.isArray(cards))
    return refuse('cards', `cards is ${describeValue(cards)}: expected a list of 1 to ${MAX_CARDS} cards`);
  if (cards.length === 0 || cards.length > MAX_CARDS)
    return refuse('cards', `the lesson has ${cards.length} cards: expected 1 to ${MAX_CARDS}`);
  const checks = [
    () => checkKeys(lesson, ['format', 'title', 'by', 'lang', 'cards'], 'the lesson'),
    ...(['title', 'by', 'lang'] as const).map((key) => () => checkText(lesson, key, key)),
    ...cards.map((card, index) => () => checkCard(card, `cards[${index}]`, format === 2)),
  ];
  for (const check of checks) {
    const checked = check();
    if (!checked.ok) return checked;
  }
  return accept(lesson as unknown as CustomLesson);
}

/** A card's run is a diff from its preset, in which null removes a field. It hasn't been validated yet. */
function withoutWithheldText(run: JsonObject): JsonObject {
  const listObjects = (list: Json | undefined) => (Array.isArray(list) ? list.filter(isJsonObject) : []);
  const text = {
    stops: listObjects(run.stops),
    answers: listObjects(run.answers),
    question: run.question ?? undefined,
    story: isJsonObject(run.story) ? run.story : undefined,
  } as unknown as StoryText;
  const { title, ...redactions } = getRedactions(text, undefined);
  const { title: _, ...untitled } = run;
  const titled = title === undefined ? run : run.preset === undefined ? { ...run, title } : untitled;
  const changes = Object.entries(redactions).map(([key, value]) => [key, value ?? null]);
  return { ...titled, ...Object.fromEntries(changes) };
}

/** The lesson without its presenter notes, and without the words that its runs withhold. */
export const toReadersLesson = (lesson: CustomLesson): CustomLesson => ({
  ...lesson,
  cards: lesson.cards.map((card) => {
    if (typeof card === 'string') return card;
    const { notes: _, ...rest } = card;
    return rest.run ? { ...rest, run: withoutWithheldText(rest.run) } : rest;
  }),
});

/** The link to a lesson, starting at `#/`. Undefined if the link could not be opened again. */
export function linkToLesson(lesson: CustomLesson): string | undefined {
  const link = `#/lesson?e=${ENGINE_VERSION}&d=${encodeBlob(lesson, `${ENGINE_VERSION}|lesson|`)}`;
  return readLesson(new URLSearchParams(link.slice('#/lesson?'.length))).ok ? link : undefined;
}

/** Parses and validates the lesson in a URL's query. */
export function readLesson(query: URLSearchParams): Checked<CustomLesson> {
  const blob = query.get('d');
  if (blob === null) return refuse('d', 'the link names no lesson: its d is missing');
  const content = decodeBlob(blob, `${query.get('e') ?? ''}|lesson|`);
  return content.ok ? checkLesson(content.value) : content;
}
