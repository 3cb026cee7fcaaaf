import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failurePages } from '../src/app/failurePages.prepared.ts';
import { LIVE_LIMITS } from '../src/live-protocol/limits.ts';
import { RESTART_AFTER_VIEWING_MS, RESTART_AT_SHARE } from '../src/playback/restart.ts';
import { MAX_CAPTIONED_EVENTS, MAX_PLAYED_EVENTS } from '../src/simulation/scenarios/eventLimit.ts';
import { library } from '../src/worlds/registry/library.ts';
import { PLAYGROUNDS } from '../src/worlds/registry/playgrounds.ts';
import { programs } from '../src/worlds/registry/programs.ts';
import { isListed } from '../src/worlds/registry/worldIndex.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

const toMinutes = (ms: number) => `${ms / 60_000} minutes`;

/** The last cell of the row that `docs/limits.md` has for a quantity. */
function readLimit(quantity: string): string | undefined {
  const rows = read('docs/limits.md').split('\n');
  const cells = rows.find((row) => row.includes(`| ${quantity}`))?.split('|');
  return cells?.at(-2)?.trim();
}

test('the README counts the scenarios that the page lists', () => {
  const listed = library.filter(({ preset }) => isListed(preset));
  expect(read('README.md').match(/\d+ scenarios/g)).toEqual([`${listed.length} scenarios`]);
});

test('the README counts the pages of Troubleshoot', () => {
  expect(read('README.md').match(/\d+ known failures/g)).toEqual([`${failurePages.length} known failures`]);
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
  expect(readLimit(quantity)).toBe(limit.toLocaleString('en-US'));
});

test('the README’s animation has at most 1.5 MB', () => {
  expect(statSync(join(import.meta.dirname, '../docs/lockstep.gif')).size).toBeLessThanOrEqual(1_500_000);
});
