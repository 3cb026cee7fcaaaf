import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { runScenario } from '../../src/analysis/run.ts';
import type { RuleHost } from '../../src/cli/context.ts';
import { main } from '../../src/cli/main.ts';
import { startProgram } from '../../src/cli/program.ts';
import { decideWith, gradeSituation } from '../../src/grader/grade.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { readScenarioText } from '../../src/simulation/scenarios/scenarioFile.ts';
import { exercises } from '../../src/worlds/exercises.ts';
import { accept } from '../../src/worlds/leader-election/exercises/accept/index.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { afterFailure } from '../../src/worlds/work-queue/exercises/afterFailure/index.ts';
import { world as workQueue } from '../../src/worlds/work-queue/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-exercise-'));
afterAll(() => rmSync(folder, { recursive: true }));

const HOUR_MS = 3_600_000;
const ruleHost: RuleHost = {
  threadUrl: new URL('../../scripts/programThread.mjs', import.meta.url),
  engineUrl: new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url),
  csharpUrl: new URL('../../docs/csharp/', import.meta.url),
  folder,
  patience: { firstMs: HOUR_MS, nextMs: HOUR_MS },
};

/** The command that starts a program in a process of its own. It does this with each `question`, and `say` prints. */
function program(each: string): string {
  writeFileSync(
    join(folder, 'program.mjs'),
    `import { createInterface } from 'node:readline';
     const say = (answer) => console.log(JSON.stringify(answer));
     let count = 0;
     createInterface({ input: process.stdin }).on('line', async (line) => {
       const question = JSON.parse(line);
       count++;
       ${each}
     });`,
  );
  return `"${process.execPath}" program.mjs`;
}

async function exercise(line: readonly string[], patience = ruleHost.patience) {
  const said = { stdout: '', stderr: '' };
  const sink = (name: keyof typeof said) => ({
    write(text: string) {
      said[name] += text;
      return true;
    },
    once: () => {},
  });
  const status = await main(['exercise', ...line], {
    stdin: Readable.from([]),
    stdout: sink('stdout'),
    stderr: sink('stderr'),
    ruleHost: { ...ruleHost, patience },
  });
  return { status, ...said };
}

const STARTER = "question.failed.attempt >= 5 ? { do: 'giveUp' } : { do: 'retryNow' }";

it('gives the same run with a program in another process as with the function', async () => {
  const log: string[] = [];
  // As Windows may write it: a byte order mark, and two characters at the end of a line.
  const command = program(`
    if (count === 1) process.stdout.write('\\uFEFFwarning\\r\\n\\uFEFF');
    process.stdout.write('here\\r\\n');
    say({ ...(${STARTER}), count });
  `);
  const { decide, close } = startProgram(afterFailure, command, { ...ruleHost, onLog: (line) => log.push(line) });
  const place = { world: workQueue, library: catalogue.presets };
  for (const situation of afterFailure.situations) {
    const byFunction = gradeSituation(afterFailure, situation, decideWith(afterFailure.starter), place).scenario;
    expect(gradeSituation(afterFailure, situation, decide, place).scenario).toEqual(byFunction);
    const { rule: _, ...plain } = byFunction;
    const byProgram = runScenario(plain, workQueue, { hash: true, decider: { rule: afterFailure.rule, decide } });
    expect(byProgram.hash).toBe(runScenario(byFunction, workQueue, { hash: true }).hash);
  }
  await close();
  expect(new Set(log)).toEqual(new Set(['warning', 'here']));
});

it('says at once that a printed line is no answer, and goes on when one comes', async () => {
  const heard = join(folder, 'heard');
  const command = program(`
    const { existsSync } = await import('node:fs');
    console.log('here');
    while (!existsSync(${JSON.stringify(heard)})) await new Promise((resolve) => setTimeout(resolve, 10));
    say({ do: 'giveUp' });
  `);
  const log: string[] = [];
  const onLog = (line: string) => {
    log.push(line);
    if (line.includes('no answer yet')) writeFileSync(heard, '');
  };
  const { decide, close } = startProgram(afterFailure, command, { ...ruleHost, onLog });
  expect(decide({ failed: { job: 1, attempt: 1, random: 0.5 } })).toEqual({ do: 'giveUp' });
  await close();
  expect(log).toEqual([
    'here',
    'Your program has printed this, and no answer yet: an answer is one line of JSON, such as {"do":"retryNow"}',
  ]);
});

it('lists all exercises, and each has its program in C#', async () => {
  const { status, stdout } = await exercise(['list']);
  expect(status).toBe(0);
  for (const { id, question } of exercises) {
    expect(stdout).toMatch(new RegExp(`^${id} .*${question.replace('?', '\\?')}$`, 'm'));
    expect(existsSync(join(import.meta.dirname, `../../docs/csharp/${id}/Program.cs`)), id).toBe(true);
  }
});

it('ends with 0 where all checks hold; yes and no stand in answer', async () => {
  const command = program('say({ answer: question.write.token >= question.seen.highestToken });');
  const { status, stdout } = await exercise([accept.id, '--exec', command, '--runs', '3']);
  expect([status, stdout.match(/^✓ .* 3 of 3$/gm)?.length]).toEqual([0, accept.checks.length + 1]);
});

it('ends with 1 and a link that opens the first failure, or a file where the link would be too long', async () => {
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

it('writes the rule to begin with into a new file, and tries what a learner makes of it', async () => {
  const line = [afterFailure.id, 'my-rule.ts', '--runs', '1'];
  const file = join(folder, 'my-rule.ts');
  const begun = await exercise(line);
  expect([begun.status, begun.stderr]).toEqual([1, 'my-rule.ts is new. It has the rule to begin with.\n']);
  expect(readFileSync(file, 'utf8')).toContain(afterFailure.starter.code);
  const opened = readLink(/Watch it: (.*)/.exec(begun.stdout)![1], catalogue);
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

/** Puts a `dotnet` first in the path, which knows a rule by its words, and runs no C#. */
function pretendDotnet(): void {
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

it('runs a C# file by itself, and says what that needs where it does not start', async () => {
  pretendDotnet();
  const line = [afterFailure.id, 'my rule.cs', '--runs', '1'];
  const file = join(folder, 'my rule.cs');
  const begun = await exercise(line);
  expect([begun.status, begun.stderr]).toEqual([1, 'my rule.cs is new. It has the rule to begin with.\n']);
  const program = readFileSync(file, 'utf8');
  expect(program).toBe(readFileSync('docs/csharp/after-failure/Program.cs', 'utf8'));

  writeFileSync(file, program.replaceAll('return Decision.RetryNow', 'return Decision.GiveUp'));
  expect((await exercise(line)).stdout).toContain('was given up after 1 attempt');
  writeFileSync(file, '');
  expect(await exercise(line)).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringMatching(/^my rule\.cs: .* needs the \.NET SDK, version 10 or newer\.\n$/),
  });
});

it('shows what a rule prints in the first run, up to a cap', async () => {
  const file = join(folder, 'printing.ts');
  const tried = async (body: string) => {
    writeFileSync(file, afterFailure.solution.code.replace('{\n', `{\n  ${body}\n`));
    return exercise([afterFailure.id, 'printing.ts', '--runs', '2']);
  };
  const { status, stderr } = await tried('console.log("here", failed, undefined, NaN);');
  expect(status).toBe(0);
  expect(stderr).toMatch(/^here \{"job":\d+,"attempt":1,"random":[\d.]+,"waited":0\} undefined NaN\n/);
  const lines = (await tried('for (let n = 0; n < 60; n++) console.log(n);')).stderr.trimEnd().split('\n');
  expect(lines.length).toBe(101);
  expect(lines.slice(-2)).toEqual(['39', '… What else your rule prints is left out.']);
});

it('reads a rule in UTF-16, and says where another encoding begins', async () => {
  const code = `// größer\r\n${afterFailure.solution.code}`;
  writeFileSync(join(folder, 'encoded.ts'), Buffer.from(`\ufeff${code}`, 'utf16le'));
  const line = [afterFailure.id, 'encoded.ts', '--runs', '1'];
  expect(await exercise(line)).toMatchObject({ status: 0, stderr: '' });
  writeFileSync(join(folder, 'encoded.ts'), Buffer.from(code, 'latin1'));
  expect((await exercise(line)).stderr).toBe(
    'encoded.ts: it is not text in UTF-8 (line 1): save it with the encoding UTF-8\n',
  );
});

it('tries a file again at each save', async () => {
  const file = join(folder, 'watched.ts');
  const line = ['scripts/sim.mjs', 'exercise', afterFailure.id, file, '--watch', '--runs', '1'];
  const child = spawn(process.execPath, line, { cwd: join(import.meta.dirname, '../..') });
  onTestFinished(() => void child.kill());
  let said = '';
  const says = (words: RegExp) =>
    new Promise<void>((resolve) => {
      const look = () => words.test(said) && resolve();
      child.stdout.on('data', look);
      look();
    });
  child.stdout.on('data', (chunk) => {
    said += chunk;
  });
  await says(/✗.*Watch it/s);
  writeFileSync(file, afterFailure.solution.code);
  await says(/(✓.*\n){4}/);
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
])('says in one sentence what is wrong with a program that %s', async (_, each, sentence) => {
  const patience = each.includes('count === 1') ? { firstMs: HOUR_MS, nextMs: 1 } : undefined;
  const line = [afterFailure.id, '--runs', '3', '--exec', program(each)];
  expect(await exercise(line, patience)).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(sentence) });
});
