import type { Json } from '../kernel/types.ts';
import { decodeBlob, encodeBlob } from './blob.ts';
import { ENGINE } from './engine.ts';
import { isObject, type JsonObject } from './json.ts';
import { plainCopy } from './plainCopy.ts';
import { accept, refuse, show } from './sentences.ts';
import type { Checked } from './types.ts';

/** A run with what its author says of it, or words alone: then the run before it stays. */
export type OwnCard = {
  /** What it has otherwise than a library scenario. It is checked when somebody opens it. */
  readonly run?: JsonObject;
  readonly say?: string;
  /** What comes when the run has shown its answer. */
  readonly after?: string;
  /** For whoever leads. It is no part of what readers get (`forReaders`). */
  readonly notes?: string;
};

/** Cards in a row: one's own, and pieces of our workshops (`lessons/pieces.ts`) as `04-consensus/partition-3-2`. */
export type OwnLesson = {
  readonly format: 1;
  readonly title: string;
  /** The author, as they call themselves. */
  readonly by?: string;
  /** The language of its words. */
  readonly lang?: string;
  readonly cards: readonly (OwnCard | string)[];
};

const CARDS_MOST = 40;
export const TEXTS = { title: 200, by: 60, lang: 20, say: 1_000, after: 1_000, notes: 1_000 } as const;

// As in a scenario (`shape.ts`).
const UNWELCOME = /[\p{Surrogate}]|(?![\n\t])\p{Cc}/u;
const CARD_ID = /^[\w-]{1,80}\/[\w.-]{1,80}$/;

function checkText(of: JsonObject, key: keyof typeof TEXTS, where: string): Checked<true> {
  const value = of[key];
  if (value === undefined && key !== 'title') return accept(true);
  const isFit = typeof value === 'string' && value.length >= 1 && value.length <= TEXTS[key] && !UNWELCOME.test(value);
  return isFit
    ? accept(true)
    : refuse(where, `${where} is ${show(value)}: expected plain text of 1 to ${TEXTS[key]} characters`);
}

function checkKeys(of: JsonObject, known: readonly string[], where: string): Checked<true> {
  const unknown = Object.keys(of).find((key) => !known.includes(key));
  return unknown === undefined
    ? accept(true)
    : refuse(where, `${where} has the unknown key ${show(unknown)}: expected ${known.join(', ')}`);
}

function checkCard(card: Json, where: string): Checked<true> {
  if (typeof card === 'string')
    return CARD_ID.test(card)
      ? accept(true)
      : refuse(
          where,
          `${where} is ${show(card)}: expected a workshop and a piece of it, as 04-consensus/partition-3-2`,
        );
  const own = isObject(card) ? card : {};
  const { run, say } = own;
  if (run === undefined ? say === undefined : !isObject(run))
    return refuse(where, `${where} is ${show(card)}: expected an object with run, say or both`);
  const checks = [
    checkKeys(own, ['run', 'say', 'after', 'notes'], where),
    checkText(own, 'say', `${where}.say`),
    checkText(own, 'after', `${where}.after`),
    checkText(own, 'notes', `${where}.notes`),
  ];
  return checks.find(({ ok }) => !ok) ?? accept(true);
}

/** Whether an input, whatever it is, is a lesson. Never throws. */
export function checkLesson(input: unknown): Checked<OwnLesson> {
  const copy = plainCopy(input);
  const lesson = copy.ok ? copy.value : undefined;
  if (lesson === undefined || !isObject(lesson) || lesson.format !== 1 || !Array.isArray(lesson.cards))
    return refuse('', `the lesson is ${show(lesson ?? input)}: expected an object with format 1, title and cards`);
  const { cards } = lesson;
  if (cards.length === 0 || cards.length > CARDS_MOST)
    return refuse('cards', `the lesson has ${cards.length} cards: expected 1 to ${CARDS_MOST}`);
  const checks = [
    () => checkKeys(lesson, ['format', 'title', 'by', 'lang', 'cards'], 'the lesson'),
    ...(['title', 'by', 'lang'] as const).map((key) => () => checkText(lesson, key, key)),
    ...cards.map((card, place) => () => checkCard(card, `cards[${place}]`)),
  ];
  for (const check of checks) {
    const checked = check();
    if (!checked.ok) return checked;
  }
  return accept(lesson as unknown as OwnLesson);
}

/** The lesson as its author passes it on: without the notes for whoever leads. */
export const forReaders = (lesson: OwnLesson): OwnLesson => ({
  ...lesson,
  cards: lesson.cards.map((card) => {
    if (typeof card === 'string') return card;
    const { notes: _, ...read } = card;
    return read;
  }),
});

/** The link to a lesson, from `#/`; undefined where it would be none. */
export function linkToLesson(lesson: OwnLesson): string | undefined {
  const link = `#/lesson?e=${ENGINE}&d=${encodeBlob(lesson, `${ENGINE}|lesson|`)}`;
  return readLesson(new URLSearchParams(link.slice('#/lesson?'.length))).ok ? link : undefined;
}

/** The lesson of an address, or one sentence that says what is wrong with it. */
export function readLesson(query: URLSearchParams): Checked<OwnLesson> {
  const blob = query.get('d');
  if (blob === null) return refuse('d', 'the link names no lesson: its d is missing');
  const content = decodeBlob(blob, `${query.get('e') ?? ''}|lesson|`);
  return content.ok ? checkLesson(content.value) : content;
}
