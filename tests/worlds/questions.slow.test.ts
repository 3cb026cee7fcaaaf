import { expect, test } from 'vitest';
import { catalogue, library } from '#worlds/registry/library.ts';

const labels = catalogue.worlds.flatMap(({ actions }) => actions.map(({ label }) => label));

const asked = library.flatMap(({ preset, title, question, answers = [] }) =>
  question === undefined
    ? []
    : [{ preset, title, question, answers, right: answers.findIndex((answer) => answer.right === true) }],
);

test.each(asked)('$preset asks a self-contained question', ({ question }) => {
  // These words refer to another run, which the reader may not have seen.
  expect(question).not.toMatch(/^(?:The same|And|Now|It|But)\b|\b(?:as before|twin)\b/);
});

test.each(asked)('$preset can’t be won by choosing the longest answer', ({ answers, right }) => {
  const lengths = answers.map(({ text }) => text.length);
  expect(Math.max(...lengths.filter((_, place) => place !== right))).toBeGreaterThanOrEqual(lengths[right]!);
});

test('the right answer is first, second and third about equally often', () => {
  for (const place of [0, 1, 2]) {
    const share = asked.filter(({ right }) => right === place).length / asked.length;
    expect(share, `place ${place + 1}`).toBeGreaterThan(1 / 4);
    expect(share, `place ${place + 1}`).toBeLessThan(5 / 12);
  }
});

test.each(library)('$preset has a title that names the test case, not an action', ({ title }) => {
  expect(title).not.toMatch(/^Kill /);
  expect(labels).not.toContain(title);
});
