import { expect, test } from 'vitest';
import { sentencesOf, writeKeepsake } from '../../../src/features/live/keepsake.ts';
import { textFields } from '../../../src/worlds/textFields.prepared.ts';

const NASTY = '<img src=x onerror="alert(1)"> & "quotes"';
const RUN = {
  title: NASTY,
  opened: '#/play?s=naive&set=workers:2',
  now: '#/play?d="><script>',
  ask: 'naive',
  question: NASTY,
  answers: [{ text: NASTY }, { text: 'This one.', right: true as const }],
  bets: [3, 1],
};

const pageOf = (text: string) => new DOMParser().parseFromString(text, 'text/html');

test('what people wrote stays text, and links lead to the runs', () => {
  const [[field, question] = ['', '']] = Object.entries(textFields);
  const page = pageOf(
    writeKeepsake({
      title: NASTY,
      date: new Date(0),
      runs: [RUN],
      betWords: (bets) => `${bets} bet on it.`,
      sentences: sentencesOf({ [field]: [NASTY], unknown: ['asked by nobody'] }),
      rules: [{ question: NASTY, words: NASTY, link: RUN.opened, code: NASTY }],
    }),
  );
  expect(page.querySelectorAll('img, script, [onerror]')).toHaveLength(0);
  expect(page.title).toBe(NASTY);
  const links = [...page.querySelectorAll('a')].map(({ href }) => new URL(href));
  expect(links.map(({ origin }) => origin)).toEqual(links.map(() => location.origin));
  expect(links.map(({ hash }) => decodeURIComponent(hash))).toEqual([RUN.opened, RUN.now, RUN.opened]);
  const items = [...page.querySelectorAll('li')].map(({ textContent }) => textContent);
  expect(items).toEqual([`${NASTY} 3 bet on it.`, 'This one. This was right. 1 bet on it.', NASTY]);
  expect(page.body.textContent).toContain(question);
  expect(page.body.textContent).not.toContain('asked by nobody');
});
