import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findMarkers, MARKED_CSV, MARKED_LOGS } from '../support/markedLogs.ts';
import { runCli } from '../support/runCli.ts';
import { createFolderWith } from '../support/tempFolder.ts';

const save = (text: string) => join(createFolderWith({ 'plantedfile.log': text }), 'plantedfile.log');

/** Whatever a command prints for sending: each link with the scenario that it opens, and a scenario's file. */
async function listSent(path: string, [command, ...options]: readonly string[]): Promise<readonly string[]> {
  const { stdout, stderr, status } = await runCli([command!, path, ...options]);
  expect(status, stderr).toBeLessThan(2);
  const links = [...new Set(`${stdout}\n${stderr}`.match(/#\/(?:play|story)\?[^\s"]+/g))];
  const sent = ['open', 'shrink', 'search'].includes(command!) && stdout !== '' ? [stdout] : [];
  for (const link of links) {
    const opened = await runCli(['open', link]);
    expect(opened.status, opened.stderr).toBe(0);
    sent.push(link + opened.stdout);
  }
  return sent;
}

const SENDING_COMMANDS = [
  ['link'],
  ['open'],
  ['shrink', '--runs', '3'],
  ['search', '--seeds', '1..3'],
  ['why', '--json'],
  ['fixes', '--json', '--all'],
  ['why', '--json', '--set', 'workers=3'],
  ['fixes', '--json', '--set', 'workers=3'],
];

describe.each(MARKED_LOGS)('%s', (_, text) => {
  test('no marker gets into a link or a scenario', async () => {
    const path = save(text);
    for (const command of SENDING_COMMANDS.slice(0, 6))
      expect(findMarkers((await listSent(path, command)).join()), command.join(' ')).toEqual([]);
  });

  test('--keep-names keeps the file’s name, and the errors that the report quotes', async () => {
    const path = save(text);
    const report = (await runCli(['why', path])).stdout;
    const expected = findMarkers(report).filter((marker) => ['plantedfile', 'plantederror'].includes(marker));
    const kept = findMarkers((await listSent(path, ['link', '--keep-names'])).join());
    expect(kept).toContain('plantedfile');
    expect(kept).toEqual(expect.arrayContaining(expected));
  });
});

test.each(SENDING_COMMANDS.map((command) => [command.join(' '), command] as const))(
  '%s sends the names only with --keep-names',
  async (_, command) => {
    const path = save(MARKED_CSV.replaceAll('@example.org', ''));
    expect(findMarkers((await listSent(path, command)).join())).toEqual([]);
    expect(findMarkers((await listSent(path, [...command, '--keep-names'])).join())).toEqual(
      expect.arrayContaining(['plantedfile', 'plantedid', 'plantederror', 'plantedfailingjob']),
    );
  },
);

test.each([['why', '--all'], ['fixes', '--all'], ['tell'], ['run'], ['weak', '--fault', 'crash']])(
  '%s prints no link with names',
  async (...command) => {
    expect(findMarkers((await listSent(save(MARKED_CSV), command)).join())).toEqual([]);
  },
);

test('a sweep’s lines have no names', async () => {
  const { stdout, status } = await runCli(['sweep', save(MARKED_CSV), '--vary', 'workers=2,3']);
  expect([status, findMarkers(stdout)]).toEqual([0, []]);
});

test.each(['why', 'run'])('%s is for the log’s owner, and keeps the names', async (command) => {
  const { stdout } = await runCli([command, save(MARKED_CSV)]);
  expect(findMarkers(stdout)).toEqual(expect.arrayContaining(['plantedfile', 'plantedfailingjob']));
});
