import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, test } from 'vitest';
import { LOG_SETTLE_MS, LogFolder } from '#cli/logFolder.ts';
import { main } from '#cli/main.ts';
import { readWatchedFile } from '#cli/watchedFile.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-log-input-'));
afterAll(() => rmSync(folder, { recursive: true }));

function writeFile(name: string, text: string, parent = folder): string {
  writeFileSync(join(parent, name), text);
  return join(parent, name);
}

async function run(operand: string, stdin: Iterable<string | Buffer> = [], command = ['run']) {
  const [out, err]: [string[], string[]] = [[], []];
  const sink = (texts: string[]) => ({ write: (text: string) => texts.push(text) > 0, once: () => {} });
  const status = await main([command[0]!, operand, ...command.slice(1)], {
    stdin: Readable.from(stdin),
    createWorker: () => createLocalWorker(getWorld),
    stdout: sink(out),
    stderr: sink(err),
  });
  return { status, out: out.join(''), err: err.join('') };
}

const at = (ms: number) => new Date(Date.UTC(2026, 2, 9, 10, 15) + ms).toISOString();

/** One attempt for each error; an empty error is a success. */
const createCsv = (errors: readonly string[], gapMs = 1_000) =>
  [
    'job_id,started_at,finished_at,worker,error',
    ...errors.map((error, job) => `job-${job},${at(job * gapMs + 1)},${at(job * gapMs + 301)},w1,${error}`),
  ].join('\n');

const BANNER = `${'*'.repeat(79)}\n`.repeat(300);
const CELERY = [
  '[2026-03-09 10:15:00,129: INFO/MainProcess] Task a.b[4b2e7245-e07b-49d8-8a55-27a25fb65b55] received',
  '[2026-03-09 10:15:00,756: INFO/ForkPoolWorker-1] Task a.b[4b2e7245-e07b-49d8-8a55-27a25fb65b55] succeeded in 0.616s: None',
].join('\n');

test('a log is recognised after a banner, in a file of any name and on standard input', async () => {
  for (const { status, err } of [await run(writeFile('out', BANNER + CELERY)), await run('-', [BANNER, CELERY])]) {
    expect(err).toContain('1 job: 1 done.');
    expect(status).toBe(0);
  }
});

test('a JSON log may be larger than a scenario', async () => {
  const jobs = [0, 1].map((id) => ({ id, started_at: at(id * 1_000), finished_at: at(id * 1_000 + 300) }));
  const text = JSON.stringify({ total: 2, jobs, padding: 'x'.repeat(6_000_000) }, null, 2);
  expect((await run(writeFile('export.json', text))).err).toContain('2 jobs: 2 done.');
  expect((await run('-', ['{', text.slice(1)])).err).toContain('2 jobs: 2 done.');
});

test('more than 100 MB is refused as a log, and an endless stream is not read to its end', async () => {
  const path = writeFile('huge.json', '');
  truncateSync(path, 3_000_000_000);
  const advice = 'expected a log of at most 100 MB. Export a shorter period, or split the log';
  expect(await run(path)).toEqual({ status: 2, out: '', err: `${path} is 3000 MB: ${advice}\n` });
  expect(readWatchedFile(path)).toEqual({ sentence: `The file is 3000 MB: ${advice}.` });
  function* endless() {
    const chunk = Buffer.from(`${CELERY}\n`.repeat(10_000));
    for (;;) yield chunk;
  }
  expect(await run('-', endless())).toEqual({ status: 2, out: '', err: `standard input is too large: ${advice}\n` });
});

test('a table without line breaks is refused', async () => {
  const { status, err } = await run(writeFile('one-line.csv', createCsv(Array(5_000).fill('')).replaceAll('\n', ',')));
  expect(err).toContain('Line 1 has more than 2,000 cells');
  expect(status).toBe(2);
});

test('standard error says which part of a long log plays, and what is outside it', async () => {
  const { status, out, err } = await run(writeFile('days.csv', createCsv(['', 'boom', '', 'boom'], 10 * 3_600_000)));
  expect(err).toContain('4 jobs: 2 done, 2 failed.');
  expect(err).toMatch(
    /longer than a day, so it is cut to one hour at most. Only the part from 2026-03-09 20:15:00 to 21:15:00( UTC)? plays, with 1 job. 3 jobs and 1 failed attempt are outside it./,
  );
  expect(out).not.toContain('outside it');
  expect(status).toBe(0);
});

test('a watched folder finds logs by their content, and is silent about other files', () => {
  const watched = mkdtempSync(join(folder, 'watched-'));
  writeFile('celery.log.1', CELERY, watched);
  writeFile('worker-output', BANNER + CELERY, watched);
  writeFile('Program.cs', 'class Program {}', watched);
  writeFile('agenda.md', '9:00 Welcome\n9:30 Queues\n', watched);
  const reported = new LogFolder(watched)
    .scan(Date.now() + 2 * LOG_SETTLE_MS)!
    .filter((path) => readWatchedFile(path).sentence !== undefined);
  expect(reported.map((path) => basename(path)).sort()).toEqual(['celery.log.1', 'worker-output']);
});

test('--set and --vary end the replay of a log, unless it is asked for', async () => {
  const path = writeFile('settings.csv', createCsv(['', 'boom', '', '']));
  const countDone = async (...command: string[]) => {
    const { out } = await run(path, [], command);
    return [...out.matchAll(/"completions": ?(\d+)/g)].map(([, count]) => Number(count));
  };
  expect(await countDone('run')).toEqual([3]);
  expect(await countDone('run', '--set', 'failureProbability=1')).toEqual([0]);
  expect(await countDone('run', '--set', 'asRecorded=true', 'failureProbability=1')).toEqual([3]);
  expect(await countDone('sweep', '--vary', 'failureProbability=0,1')).toEqual([3, 0]);
});

test('standard error has the inferred settings, and says if the log has no arrival times', async () => {
  const { err } = await run(writeFile('policy.csv', createCsv(['', 'boom', '', ''])));
  expect(err).toContain('\n  Settings: 1 worker · 1 attempt (assumed)\n');
  expect(err).toContain('changing the number of workers can’t show anything');
  const rows = [0, 3_000, 6_000].map((ms) => `a,${at(1)},${at(ms + 101)},${at(ms + 1_101)},boom`);
  const retried = await run(
    writeFile('retried.csv', ['job_id,enqueued_at,started_at,finished_at,error', ...rows].join('\n')),
  );
  expect(retried.err).toContain('Settings: 1 worker (assumed) · 3 attempts (assumed) · 2 s between them\n');
  expect(retried.err).not.toContain('no arrival times');
});
