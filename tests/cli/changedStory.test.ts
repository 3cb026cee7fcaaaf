import { expect, test } from 'vitest';
import { runCli } from '../support/runCli.ts';

const HEADLINE = 'We lost job 18';
const RUN = { format: 1, preset: 'sandbox-uneven', seed: 7, untilMs: 2_000, title: HEADLINE };
const STORY = JSON.stringify({ ...RUN, story: { endMs: 2_000 }, stops: [{ when: { atMs: 500 }, why: 'Look' }] });

test.each([
  ['--seed 7', undefined],
  ['--seed 8', true],
  ['--set workers=2', true],
])('a story’s link with %s has texts whose `stale` is %s', async (options, expected) => {
  const { stdout: link } = await runCli(['link', '-', ...options.split(' ')], STORY);
  const { story, stops } = JSON.parse((await runCli(['run', link.trim()])).stdout).scenario;
  expect([story.stale, stops[0].stale]).toEqual([expected, expected]);
});

test('compare doesn’t print a withdrawn headline', async () => {
  const withdrawn = JSON.stringify({ ...RUN, story: { endMs: 2_000, stale: true } });
  const { status, stdout } = await runCli(['compare', '-', 'sandbox-uneven', '--until-ms', '2s'], withdrawn);
  expect([status, stdout.includes(HEADLINE)]).toEqual([0, false]);
});

const SIGNED = JSON.stringify({ ...JSON.parse(STORY), by: 'Ada Lovelace' });
const WORDS = [HEADLINE, '"Look"', 'Ada Lovelace'];
const listWords = (text: string) => WORDS.filter((word) => text.includes(word));

test.each([
  ['', WORDS],
  ['--seed 8', []],
  ['--seed 8 --story', []],
])('a story’s link with “%s” has these of its author’s words: %j', async (options, expected) => {
  const { stdout: link } = await runCli(['link', '-', ...options.split(' ').filter(Boolean)], SIGNED);
  expect(listWords((await runCli(['open', link.trim()])).stdout)).toEqual(expected);
});

test.each(['open', 'run', 'tell'])('%s doesn’t print the words that its options withhold', async (command) => {
  const { stdout, stderr } = await runCli([command, '-', '--seed', '8'], SIGNED);
  expect(stdout).not.toBe('');
  expect(listWords(stdout + stderr)).toEqual([]);
});

test('open prints the withheld words that its input already has', async () => {
  const withheld = JSON.stringify({ ...RUN, story: { endMs: 2_000, stale: true } });
  expect((await runCli(['open', '-'], withheld)).stdout).toContain(HEADLINE);
});
