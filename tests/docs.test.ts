import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  MAX_ANALYSED_EVENTS,
  MAX_CAPTIONED_EVENTS,
  MAX_EVENTS,
  MAX_PLAYED_EVENTS,
} from '#engine/simulation/scenarios/eventLimit.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { RESTART_AFTER_VIEWING_MS, RESTART_AT_SHARE } from '#runs/playback/restart.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { programs } from '#worlds/registry/programs.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

const toMinutes = (ms: number) => `${ms / 60_000} minutes`;

/** The last cell of the row that a page has for a quantity. */
function readFigure(page: string, quantity: string): string | undefined {
  const rows = read(page).split('\n');
  const cells = rows.find((row) => row.includes(`| ${quantity}`))?.split('|');
  return cells?.at(-2)?.trim();
}

test('only docs/installing.md says how to run `lockstep`, and the pages with commands link to it', () => {
  const docs = readdirSync(join(import.meta.dirname, '../docs')).filter((name) => name.endsWith('.md'));
  const pages = ['README.md', 'docs/csharp/README.md', ...docs.map((name) => `docs/${name}`)];
  const findPages = (pattern: RegExp) => pages.filter((page) => pattern.test(read(page)));
  expect(findPages(/\.tgz|npm run (?:--silent )?(?:sim|live|watch|exercise)\b/)).toEqual(['docs/installing.md']);
  const withCommands = findPages(/(?:^ *|`)lockstep [a-z]/m);
  expect(withCommands.filter((page) => !read(page).includes('installing.md'))).toEqual(['docs/installing.md']);
});

test('docs/playground.md lists every set-up', () => {
  const presets = Object.values(PLAYGROUNDS).flatMap(({ setups }) => setups.map(({ preset }) => preset));
  expect(read('docs/playground.md').match(/(?<=\| `)sandbox-[\w-]+/g)).toEqual(presets);
});

test.each(programs)('docs/exercises.md lists the levels of $id', ({ id, levels }) => {
  const titles = levels.map(({ title }) => title).join(', ');
  expect(read('docs/exercises.md')).toMatch(new RegExp(`\`${id}\` \\|.*\\| ${titles} \\|`));
});

test('docs/exercises.md shows the worker’s starter', () => {
  expect(read('docs/exercises.md')).toContain(programs.find(({ id }) => id === 'worker')!.starter);
});

test.each([
  ['events in `run`', MAX_EVENTS],
  ['events in `why`', MAX_ANALYSED_EVENTS],
  ['events on the page', MAX_PLAYED_EVENTS],
  ['events up to which the page shows captions', MAX_CAPTIONED_EVENTS],
  ['viewing time until it', toMinutes(RESTART_AFTER_VIEWING_MS)],
  ['events until it restarts', RESTART_AT_SHARE * MAX_CAPTIONED_EVENTS],
  ['workshops', LIVE_LIMITS.maxSessions],
  ['participants in a workshop', LIVE_LIMITS.maxParticipants],
  ['characters in a message from the presenter', LIVE_LIMITS.maxPresenterMessageLength],
  ['characters in a message from a phone', LIVE_LIMITS.maxParticipantMessageLength],
  ["characters in one participant's answers and code", LIVE_LIMITS.maxSubmissionLength],
  ['text answers', `${LIVE_LIMITS.maxTextAnswers}, of ${LIVE_LIMITS.maxTextAnswerLength} characters`],
  ['time an empty workshop is kept', toMinutes(LIVE_LIMITS.emptySessionTtlMs)],
])('docs/limits.md has the code’s limit for “%s”', (quantity, limit) => {
  expect(readFigure('docs/limits.md', quantity)).toBe(limit.toLocaleString('en-US'));
});

test('the README’s animation has at most 1.5 MB', () => {
  expect(statSync(join(import.meta.dirname, '../docs/lockstep.gif')).size).toBeLessThanOrEqual(1_500_000);
});
