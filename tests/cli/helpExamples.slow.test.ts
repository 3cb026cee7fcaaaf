import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND_TABLE } from '#cli/commandTable.ts';
import { parseCommandArgs } from '#cli/options.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { runCommandLine } from '../support/commandLine.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-examples-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The files that the examples expect users to have. */
const FILES = {
  'application.yml': 'spring:\n  kafka:\n    consumer:\n      group-id: orders\n      max-poll-records: 1000\n',
  'worker.ts': findProgram('worker')!.starter,
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);

/** Starter code fails, 1,000 jobs outlast the poll interval, and a crash loses a job. */
const EXITS_WITH_1 = /^(build|exercise after-failure|check|search) /;

const examples = Object.entries(COMMAND_TABLE).flatMap(([name, { examples, options }]) =>
  examples.map((args) => ({ name, options, line: `${name} ${args}`.trim() })),
);
const needsServer = ({ line }: { line: string }) => /^(live|watch)|--watch/.test(line);

test.each(examples.filter((example) => !needsServer(example)))('$line runs', async ({ line }) => {
  const args = line.split(' ').map((arg) => (arg in FILES ? join(folder, arg) : arg.replaceAll('"', '')));
  const { status, said, stdout } = await runCommandLine(args.join(' '));
  expect(status, said).toBe(EXITS_WITH_1.test(line) ? 1 : 0);
  expect(stdout).not.toBe('');
});

test.each(examples.filter(needsServer))('$line parses', ({ name, options, line }) => {
  expect(parseCommandArgs(line.split(' ').slice(1), name, options).ok).toBe(true);
});
