import { File } from 'node:buffer';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, it } from 'vitest';
import { readScenario } from '#cli/input.ts';
import { readLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { openFile } from '#page/features/share/openFile.ts';
import { isLog } from '#tools/log-parser/file/isLog.ts';
import { catalogue } from '#worlds/registry/library.ts';

/*
 * Scenario files in the encodings that editors and shells use. The page and the CLI must read them alike, or give the
 * same error.
 */

const folder = mkdtempSync(join(tmpdir(), 'lockstep-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

const TITLE = 'Größer: a worker dies';
const TEXT = `{\r\n  "format": 1,\r\n  "preset": "worker-dies",\r\n  "title": "${TITLE}"\r\n}\r\n`;

const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const UNMARKED = 'a.json is not text in UTF-8 (line 1): save it with the encoding UTF-8';
const UNREADABLE = 'is not text in UTF-8 (line 4): save it with the encoding UTF-8';

async function openInPage(name: string, bytes: Buffer): Promise<string> {
  location.hash = '';
  const sentence = await openFile(new File([Buffer.from(bytes)], name));
  const opened = readLink(location.hash, catalogue);
  return (
    sentence?.replace(/^The file |\.$/g, '') ?? (opened.ok ? opened.value.scenario.title : opened.problem.sentence)
  );
}

async function openInCli(name: string, bytes: Buffer): Promise<string> {
  const path = join(folder, name);
  writeFileSync(path, bytes);
  const opened = await readScenario(path, catalogue, Readable.from([]));
  return opened.ok ? opened.value.scenario.title : opened.problem.sentence.replace(`${folder}/`, '');
}

it.each([
  ['UTF-8', Buffer.from(TEXT), TITLE],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`), TITLE],
  ['UTF-16, as PowerShell 5 writes it', utf16(`\ufeff${TEXT}`), TITLE],
  ['UTF-16 big-endian', utf16(`\ufeff${TEXT}`).swap16(), TITLE],
  ['UTF-16 without a byte order mark', utf16(TEXT), UNMARKED],
  ['UTF-16 big-endian without a byte order mark', utf16(TEXT).swap16(), UNMARKED],
  ['ASCII in UTF-16 without a byte order mark, which is valid UTF-8', utf16('{}'), UNMARKED],
  ['ANSI', Buffer.from(TEXT, 'latin1'), `a.json ${UNREADABLE}`],
  [
    'UTF-16 truncated inside a character',
    utf16(`\ufeff${TEXT}`).subarray(0, -1),
    'a.json is not text in UTF-8 (line 5): save it with the encoding UTF-8',
  ],
])('%s', async (_, bytes, expected) => {
  expect(await openInCli('a.json', bytes)).toBe(expected);
  expect(await openInPage('a.json', bytes)).toBe(expected);
});

it('a lesson file opens the lesson, and an invalid one gives an error', async () => {
  const open = (lesson: object) => {
    const bytes = Buffer.from(JSON.stringify(lesson, null, 2));
    expect(isLog('lesson.json', bytes)).toBe(false);
    return openFile(new File([bytes], 'lesson.json'));
  };
  const lesson = { format: 1, title: 'Where did invoice 17 go?', cards: ['01-work-queues/naive'] };
  expect(await open(lesson)).toBeUndefined();
  expect(readLesson(new URLSearchParams(location.hash.split('?')[1]))).toEqual({ ok: true, value: lesson });
  expect(await open({ ...lesson, cards: [] })).toBe(
    'In the file lesson.json, the lesson has 0 cards: expected 1 to 40.',
  );
});

it('reads a file with a view on the page and in the CLI, and refuses a view that it can’t show', async () => {
  const toFile = (view: string) => Buffer.from(TEXT.replace('"format"', `"view": "${view}", "format"`));
  expect(await openInCli('view.json', toFile('t=5000&p=desk'))).toBe(TITLE);
  expect(await openInPage('view.json', toFile('t=5000&p=desk&ui=stage'))).toBe(TITLE);
  expect(readLink(location.hash, catalogue)).toHaveProperty('value.view', { viewMs: 5000, panel: 'desk' });
  expect(await openInPage('view.json', toFile('t=soon'))).toContain('"soon"');
  expect(location.hash).toBe('');
});
