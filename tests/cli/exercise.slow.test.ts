import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import type { RuleHost } from '#cli/context.ts';
import { main } from '#cli/main.ts';
import { startProgram } from '#cli/program.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { accept } from '#worlds/leader-election/teaching/exercises/accept/index.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-exercise-'));
afterAll(() => rmSync(folder, { recursive: true }));

const HOUR_MS = 3_600_000;
const ruleHost: RuleHost = {
  threadUrl: new URL('../../scripts/packaging/programThread.mjs', import.meta.url),
  engineUrl: new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url),
  csharpUrl: new URL('../../csharp/', import.meta.url),
  folder,
  timeouts: { firstAnswerMs: HOUR_MS, laterAnswerMs: HOUR_MS },
};

/**
 * Writes a program and returns the command that starts it. `handler` runs for each `question`, and can print JSON with
 * `say`.
 */
function program(handler: string): string {
  writeFileSync(
    join(folder, 'program.mjs'),
    `import { createInterface } from 'node:readline';
     const say = (answer) => console.log(JSON.stringify(answer));
     let count = 0;
     createInterface({ input: process.stdin }).on('line', async (line) => {
       const question = JSON.parse(line);
       count++;
       ${handler}
     });`,
  );
  return `"${process.execPath}" program.mjs`;
}

async function exercise(line: readonly string[], timeouts = ruleHost.timeouts) {
  const output = { stdout: '', stderr: '' };
  const sink = (name: keyof typeof output) => ({
    write(text: string) {
      output[name] += text;
      return true;
    },
    once: () => {},
  });
  const status = await main(['exercise', ...line], {
    stdin: Readable.from([]),
    stdout: sink('stdout'),
    stderr: sink('stderr'),
    ruleHost: { ...ruleHost, timeouts },
  });
  return { status, ...output };
}

const STARTER = "question.failed.attempt >= 5 ? { do: 'giveUp' } : { do: 'retryNow' }";

it('an external program produces the same run as the equivalent function', async () => {
  const log: string[] = [];
  // Windows-style output: a byte order mark and CRLF line endings.
  const command = program(`
    if (count === 1) process.stdout.write('\\uFEFFwarning\\r\\n\\uFEFF');
    process.stdout.write('here\\r\\n');
    say({ ...(${STARTER}), count });
  `);
  const { decide, close } = startProgram(afterFailure, command, { ...ruleHost, onLog: (line) => log.push(line) });
  const context = { world: workQueue, library: catalogue.presets };
  for (const testCase of afterFailure.testCases) {
    const byFunction = gradeTestCase(afterFailure, testCase, decideWith(afterFailure.starter), context).scenario;
    expect(gradeTestCase(afterFailure, testCase, decide, context).scenario).toEqual(byFunction);
    const { rule: _, ...plain } = byFunction;
    const byProgram = runScenario(plain, workQueue, { hash: true, decider: { rule: afterFailure.rule, decide } });
    expect(byProgram.hash).toBe(runScenario(byFunction, workQueue, { hash: true }).hash);
  }
  await close();
  expect(new Set(log)).toEqual(new Set(['warning', 'here']));
});

it('warns immediately about a printed line that is not an answer, and continues when the answer arrives', async () => {
  const signalFile = join(folder, 'heard');
  const command = program(`
    const { existsSync } = await import('node:fs');
    console.log('here');
    while (!existsSync(${JSON.stringify(signalFile)})) await new Promise((resolve) => setTimeout(resolve, 10));
    say({ do: 'giveUp' });
  `);
  const log: string[] = [];
  const onLog = (line: string) => {
    log.push(line);
    if (line.includes('no answer yet')) writeFileSync(signalFile, '');
  };
  const { decide, close } = startProgram(afterFailure, command, { ...ruleHost, onLog });
  expect(decide({ failed: { job: 1, attempt: 1, random: 0.5 } })).toEqual({ do: 'giveUp' });
  await close();
  expect(log).toEqual([
    'here',
    'Your program has printed this, and no answer yet: an answer is one line of JSON, such as {"do":"retryNow"}',
  ]);
});

it('lists all exercises, each of which has a C# program', async () => {
  const { status, stdout } = await exercise(['list']);
  expect(status).toBe(0);
  for (const { id, question } of exercises) {
    expect(stdout).toMatch(new RegExp(`^${id} .*${question.replace('?', '\\?')}$`, 'm'));
    expect(existsSync(join(import.meta.dirname, `../../csharp/rules/${id}/Program.cs`)), id).toBe(true);
  }
});

it('exits with 0 if all checks pass, reading booleans from the answer field', async () => {
  const command = program('say({ answer: question.write.token >= question.seen.highestToken });');
  const { status, stdout } = await exercise([accept.id, '--exec', command, '--runs', '3']);
  expect([status, stdout.match(/^✓ .* 3 of 3$/gm)?.length]).toEqual([0, accept.checks.length + 1]);
});

it('keeps the optional condition in the answer of a program that saves a like', async () => {
  const command = program('say({ set: { likes: question.row.likes + 1 }, where: { likes: question.row.likes } });');
  expect(await exercise(['save', '--exec', command, '--runs', '1'])).toMatchObject({ status: 0 });
});

it('keeps every member in the answer of a program that assigns partitions', async () => {
  const command = program(`
    const { partitions, members } = question;
    const deal = (member, rank) => [member, partitions.filter((partition) => partition % members.length === rank)];
    say(Object.fromEntries(members.map(deal)));
  `);
  const { status, stdout } = await exercise(['assign', '--exec', command, '--runs', '1']);
  expect([status, stdout.match(/^[✓✗]/gm)?.slice(0, 3)]).toEqual([1, ['✓', '✓', '✗']]);
});

it.each([
  ['console.log(question.records[0].offset);', /Your program has answered 0: .* such as \{"answer":0\}\n$/],
  [
    'say({ offset: 3 });',
    /^Your program has answered \{"offset":3\}: expected an offset.* such as \{"answer":7\}\.\n$/,
  ],
])('shows how to wrap a number to a program that runs %s', async (handler, message) => {
  const result = await exercise(['offset-to-commit', '--exec', program(handler), '--runs', '1']);
  expect(result).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(message) });
});

it('exits with 1 and a link to the first failure, or writes a file if the link is too long', async () => {
  const line = [afterFailure.id, '--runs', '2', '--exec', program(`say(${STARTER});`)];
  const [check] = afterFailure.checks;
  const linked = await exercise(line);
  expect(linked.status).toBe(1);
  const [, because] = new RegExp(`✗ ${check!.title} +0 of 2   (.*)`).exec(linked.stdout)!;
  const opened = readLink(/Watch it: (.*)/.exec(linked.stdout)![1], catalogue);
  expect(opened).toMatchObject({
    ok: true,
    value: { scenario: { stops: [{ why: because }], rule: { name: afterFailure.rule } } },
  });
  const filed = await exercise([...line, '--base', `https://example.org/${'long/'.repeat(400)}`]);
  expect(filed.stdout).toContain('drop the file after-failure.run.json there');
  const file = readScenarioText(readFileSync(join(folder, 'after-failure.run.json'), 'utf8'), catalogue);
  expect(file).toEqual({ ok: true, value: opened.ok && opened.value.scenario });
});

it('creates a missing rule file from the starter code, and grades later edits', async () => {
  const line = [afterFailure.id, 'my-rule.ts', '--runs', '1'];
  const file = join(folder, 'my-rule.ts');
  const firstRun = await exercise(line);
  expect([firstRun.status, firstRun.stderr]).toEqual([1, expect.stringMatching(/^Created my-rule\.ts .*\n$/)]);
  expect(readFileSync(file, 'utf8').replaceAll('\n//', '')).toContain(afterFailure.task);
  expect(readFileSync(file, 'utf8')).toContain(afterFailure.starter.code);
  const opened = readLink(/Watch it: (.*)/.exec(firstRun.stdout)![1], catalogue);
  expect(opened).toMatchObject({ ok: true, value: { scenario: { code: afterFailure.starter.code } } });

  writeFileSync(file, afterFailure.solution.code);
  expect(await exercise(line)).toMatchObject({ status: 0, stderr: '' });
  expect(readFileSync(file, 'utf8')).toBe(afterFailure.solution.code);

  writeFileSync(file, afterFailure.starter.code.replace('failed.attempt', 'failed.tries'));
  expect(await exercise(line)).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringMatching(/^my-rule\.ts, line 2: There is no failed\.tries\. .*\n$/),
  });
});

/** Puts a fake `dotnet` first in PATH. It recognises a rule by its text and runs no C#. */
function stubDotnet(): void {
  const code = `#!${process.execPath}
    const [command, , , file] = process.argv.slice(2);
    const rule = require('node:fs').readFileSync(file, 'utf8');
    if (command !== 'run' || !rule.includes('class MyDistributor')) process.exit(1);
    const answer = JSON.stringify({ do: rule.includes('return Decision.RetryNow') ? 'retryNow' : 'giveUp' });
    require('node:readline').createInterface({ input: process.stdin }).on('line', () => console.log(answer));`;
  writeFileSync(join(folder, 'dotnet'), code, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
}

it('runs a C# file directly, and names the required SDK if it fails to start', async () => {
  stubDotnet();
  const line = [afterFailure.id, 'my rule.cs', '--runs', '1'];
  const file = join(folder, 'my rule.cs');
  const firstRun = await exercise(line);
  expect([firstRun.status, firstRun.stderr]).toEqual([1, expect.stringMatching(/^Created my rule\.cs .*\n$/)]);
  const program = readFileSync(file, 'utf8');
  expect(program).toBe(readFileSync('csharp/rules/after-failure/Program.cs', 'utf8'));

  writeFileSync(file, program.replaceAll('return Decision.RetryNow', 'return Decision.GiveUp'));
  expect((await exercise(line)).stdout).toMatch(/gave up on job \d+ after 1 attempt/);
  writeFileSync(file, '');
  expect(await exercise(line)).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringMatching(/^my rule\.cs: .* needs the \.NET SDK 11 or newer\.\n$/),
  });
});

it('shows the console output of a rule in the first run, up to a limit', async () => {
  const file = join(folder, 'printing.ts');
  const gradeWith = async (body: string) => {
    writeFileSync(file, afterFailure.solution.code.replace('{\n', `{\n  ${body}\n`));
    return exercise([afterFailure.id, 'printing.ts', '--runs', '2']);
  };
  const { status, stderr } = await gradeWith('console.log("here", failed, undefined, NaN);');
  expect(status).toBe(0);
  expect(stderr).toMatch(/^here \{"job":\d+,"attempt":1,"random":[\d.]+,"waited":0\} undefined NaN\n/);
  const lines = (await gradeWith('for (let n = 0; n < 60; n++) console.log(n);')).stderr.trimEnd().split('\n');
  expect(lines.length).toBe(101);
  expect(lines.slice(-2)).toEqual(['39', '… What else your rule prints is left out.']);
});

it('reads a UTF-16 rule file, and reports the line of an unsupported encoding', async () => {
  const code = `// größer\r\n${afterFailure.solution.code}`;
  writeFileSync(join(folder, 'encoded.ts'), Buffer.from(`\ufeff${code}`, 'utf16le'));
  const line = [afterFailure.id, 'encoded.ts', '--runs', '1'];
  expect(await exercise(line)).toMatchObject({ status: 0, stderr: '' });
  writeFileSync(join(folder, 'encoded.ts'), Buffer.from(code, 'latin1'));
  expect((await exercise(line)).stderr).toBe(
    'encoded.ts: it is not text in UTF-8 (line 1): save it with the encoding UTF-8\n',
  );
});

it('--watch grades the file again on each save', async () => {
  const file = join(folder, 'watched.ts');
  const line = ['scripts/sim.mjs', 'exercise', afterFailure.id, file, '--watch', '--runs', '1'];
  const child = spawn(process.execPath, line, { cwd: join(import.meta.dirname, '../..') });
  onTestFinished(() => void child.kill());
  let output = '';
  const waitForOutput = (pattern: RegExp) =>
    new Promise<void>((resolve) => {
      const check = () => pattern.test(output) && resolve();
      child.stdout.on('data', check);
      check();
    });
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await waitForOutput(/✗.*Watch it/s);
  writeFileSync(file, afterFailure.solution.code);
  await waitForOutput(/(✓.*\n){4}/);
});

it.each([
  [
    'answers the first question only',
    'if (count === 1) say({ do: "retryNow" });',
    /^Your program has not answered \{"rule":"afterFailure","failed":\{.*\}\} within 0\.001 s\. Does it write one line for each line it reads, and flush\?\n$/,
  ],
  [
    'ends',
    'process.exit(7);',
    /^Your program has ended \(status 7\) instead of answering \{"rule":"afterFailure",.*\}\n$/,
  ],
  [
    'decides what is no decision',
    'say({ do: "retry", because: "why not" });',
    /^Your program has answered \{"do":"retry",.*\}: expected retryNow\(\), retryAfter\(ms\) or giveUp\(\)\.\n$/,
  ],
  [
    'says no JSON',
    'console.log("{do: retryNow}");',
    /^Your program has answered \{do: retryNow\}, which is not JSON\.\n$/,
  ],
  [
    'forgets the JSON',
    'console.log("retryNow()");',
    /^retryNow\(\)\nYour program has answered retryNow\(\): an answer is one line of JSON, such as \{"do":"retryNow"\}\n$/,
  ],
  [
    'remembers',
    'say({ do: "retryAfter", ms: count });',
    /^Same question, other answer \(50 of 50\)\. Take time and chance from the question, and keep nothing between two questions\.\n$/,
  ],
])('prints a one-line error for a program that %s', async (_, handler, message) => {
  const timeouts = handler.includes('count === 1') ? { firstAnswerMs: HOUR_MS, laterAnswerMs: 1 } : undefined;
  const line = [afterFailure.id, '--runs', '3', '--exec', program(handler)];
  expect(await exercise(line, timeouts)).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(message) });
});
