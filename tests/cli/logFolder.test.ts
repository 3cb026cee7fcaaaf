import { appendFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base, expect } from 'vitest';
import { LOG_SETTLE_MS, LogFolder } from '#cli/logFolder.ts';

const HOUR_AGO_S = Date.now() / 1_000 - 3_600;

/** A folder with two old files. `write` appends to a file, and `look` returns the files detected at a given time. */
// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('tests', async ({}, { onCleanup }) => {
  const home = mkdtempSync(join(tmpdir(), 'lockstep-watch-'));
  onCleanup(() => rmSync(home, { recursive: true }));
  const path = join(home, 'tests');
  mkdirSync(join(path, 'deep'), { recursive: true });
  const write = (name: string, text: string) => appendFileSync(join(path, name), text);
  for (const [age, name] of ['newer.jsonl', 'deep/older.csv'].entries()) {
    write(name, 'old');
    utimesSync(join(path, name), HOUR_AGO_S - age, HOUR_AGO_S - age);
  }
  const folder = new LogFolder(path);
  const beganMs = Date.now();
  const look = (afterMs: number) => folder.scan(beganMs + afterMs)?.map((file) => file.slice(path.length + 1));
  return { home, path, write, look };
});

test('reports all existing logs first, newest last, and then only changed ones', ({ tests: { look, write } }) => {
  expect(look(0)).toEqual([join('deep', 'older.csv'), 'newer.jsonl']);
  expect(look(LOG_SETTLE_MS)).toEqual([]);
  write('deep/older.csv', 'more');
  expect(look(LOG_SETTLE_MS + 1)).toEqual([]);
  expect(look(2 * LOG_SETTLE_MS + 1)).toEqual([join('deep', 'older.csv')]);
  expect(look(3 * LOG_SETTLE_MS + 1)).toEqual([]);
});

test('reports a file only after writes to it have stopped', ({ tests: { look, write } }) => {
  look(0);
  for (let part = 0; part < 4; part++) {
    write('run.jsonl', '{"event":"done"}\n');
    expect(look(part * (LOG_SETTLE_MS - 1))).toEqual([]);
  }
  expect(look(4 * LOG_SETTLE_MS)).toEqual(['run.jsonl']);
});

test('reports a C# recording immediately after its final line', ({ tests: { look, write } }) => {
  look(0);
  write('run.jsonl', `${'{"event":"done"}\n'.repeat(50)}{"at":"…","event":"over"}\r\n`);
  expect(look(1)).toEqual(['run.jsonl']);
});

test('ignores empty files, other file types and tool folders', ({ tests }) => {
  tests.look(0);
  tests.write('empty.log', '');
  tests.write('Tests.cs', 'class');
  for (const name of ['node_modules', 'obj', '.git']) {
    mkdirSync(join(tests.path, name));
    tests.write(`${name}/list.txt`, 'text');
  }
  expect(tests.look(1)).toEqual([]);
  expect(tests.look(LOG_SETTLE_MS + 1)).toEqual([]);
});

test('tolerates the folder disappearing and reappearing', ({ tests: { home, path, look, write } }) => {
  look(0);
  renameSync(path, join(home, 'elsewhere'));
  expect(look(1)).toBeUndefined();
  renameSync(join(home, 'elsewhere'), path);
  expect(look(2)).toEqual([]);
  write('run.jsonl', '{"event":"over"}');
  expect(look(3)).toEqual(['run.jsonl']);
  rmSync(join(path, 'deep'), { recursive: true });
  writeFileSync(join(path, 'run.jsonl'), 'again {"event":"over"}');
  expect(look(4)).toEqual(['run.jsonl']);
});
