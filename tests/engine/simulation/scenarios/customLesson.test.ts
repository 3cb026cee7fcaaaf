import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkLesson, linkToLesson, readLesson, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';

const LESSON = {
  format: 1 as const,
  title: 'Where did invoice 17 go?',
  by: 'Platform team',
  cards: [
    { run: { preset: 'kill-the-leader', seed: 7 }, say: 'Who leads?', after: 'Server 4 leads.' },
    '04-consensus/partition-3-2',
    { say: 'Talk about it.' },
  ],
};
const queryOf = (link: string) => new URLSearchParams(link.replace('#/lesson?', ''));
const errorFor = (input: unknown) => {
  const checked = checkLesson(input);
  return checked.ok ? 'accepted' : checked.problem.sentence;
};

test('a lesson round-trips through its link', () => {
  expect(readLesson(queryOf(linkToLesson(LESSON)!))).toEqual({ ok: true, value: LESSON });
});

test('removes presenter notes for readers', () => {
  const cards = [{ say: 'Who leads?', notes: 'Ask the last row.' }, '04-consensus/safe'];
  const { cards: read } = toReadersLesson({ ...LESSON, cards });
  expect(read).toEqual([{ say: 'Who leads?' }, '04-consensus/safe']);
});

test('rejects a lesson link whose engine version was altered', () => {
  const query = queryOf(linkToLesson(LESSON)!);
  query.set('e', '1');
  expect(readLesson(query)).toMatchObject({ ok: false, problem: { sentence: expect.stringContaining('changed') } });
});

test.each<[string, unknown, string]>([
  ['nothing', undefined, 'the lesson is missing'],
  ['a text', 'lesson', 'the lesson is "lesson": expected an object with format 1, title and cards'],
  ['no cards', { ...LESSON, cards: [] }, 'the lesson has 0 cards: expected 1 to 40'],
  ['too many', { ...LESSON, cards: Array(41).fill(LESSON.cards[1]) }, 'the lesson has 41 cards'],
  ['a long name', { ...LESSON, by: 'x'.repeat(61) }, 'by is "xxxx'],
  ['an unknown key', { ...LESSON, script: '' }, 'the lesson has the unknown key "script"'],
  ['an empty card', { ...LESSON, cards: [{ after: 'Hm.' }] }, 'cards[0] has neither run nor say'],
  ['a format in quotes', { ...LESSON, format: '1' }, 'format is "1": expected the number 1 or 2'],
  ['no format', { ...LESSON, format: undefined }, 'format is missing'],
  ['cards that are no list', { ...LESSON, cards: {} }, 'cards is an object: expected a list'],
  ['a number as a card', { ...LESSON, cards: [3] }, 'cards[0] is 3: expected an object'],
  ['a text as a run', { ...LESSON, cards: [{ run: 'naive' }] }, 'cards[0].run is "naive": expected an object'],
  ['a misspelt say', { ...LESSON, cards: [{ text: 'Hm.' }] }, 'cards[0] has the unknown key "text"'],
  ['a forbidden key', { ...LESSON, prototype: 1 }, 'the lesson has the key "prototype"'],
  ['a way out', { ...LESSON, cards: ['../../x'] }, 'cards[0] is "../../x": expected a workshop and a piece of it'],
  ['hidden letters', { ...LESSON, title: 'a\u0000b' }, 'title is "a?b": expected plain text'],
])('rejects %s with a one-sentence error', (_, input, sentence) => {
  expect(errorFor(input)).toContain(sentence);
});

test('never throws, and every accepted lesson round-trips', async () => {
  const card = fc.oneof(fc.constant(LESSON.cards[0]), fc.constant(LESSON.cards[1]), fc.anything());
  const input = fc.record({ format: fc.constant(1), title: fc.string(), cards: fc.array(card, { maxLength: 5 }) });
  await fc.assert(
    fc.property(fc.oneof(input, fc.anything()), (one) => {
      const checked = checkLesson(one);
      if (!checked.ok) expect(checked.problem.sentence).not.toBe('');
      else expect(readLesson(queryOf(linkToLesson(checked.value)!))).toEqual(checked);
    }),
    { numRuns: 300 },
  );
});
