import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { isCSharp } from '#runs/grader/csharpDetection.ts';
import { compileProgram } from '#runs/grader/programs/runtime.ts';
import { compileRule, loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

test.each([
  'using System.Linq;\nreturn 1;',
  'class Worker(QueueClient queue) { }',
  'public Task RunAsync() => Task.CompletedTask;',
  'public Dictionary<int, string> Assign(Group group) { const int max = 3; }',
  'while (true)\n{\n    var job = await queue.ReceiveAsync();\n}',
  '// It\'s export function worker()\nasync Task RunAsync() { Log("const a = 1"); }',
])('%j is C#', (code) => expect(isCSharp(code)).toBe(true));

test.each([
  '',
  '/* public async Task RunAsync() */',
  'class Worker { public async run() {} }',
  'export async Task worker({ queue }) {}',
  'async Task worker({ queue }) { const job = await queue.receive(); }',
  'export const worker = async ({ queue }) => { await queue.ReceiveAsync(); };',
])('%j is not C#', (code) => expect(isCSharp(code)).toBe(false));

test('a program in C# gets its command', () => {
  const code = readFileSync('csharp/programs/worker/starter.cs', 'utf8');
  expect(() => compileProgram(engine, workerProgram, code)).toThrow(
    formatPackageCommand('build worker Worker.cs --watch'),
  );
});

test('a rule in C# gets its command', () => {
  const code = 'public Decision AfterFailure(Failure failed) { return GiveUp(); }';
  expect(() => compileRule(engine, afterFailure, code)).toThrow(
    formatPackageCommand('exercise after-failure after-failure.cs'),
  );
});

test('one C# method in a TypeScript program gets its translation', () => {
  const code = `${workerProgram.starter}async Task SaveAsync() {}`;
  expect(() => compileProgram(engine, workerProgram, code)).toThrow('`async function SaveAsync(…)`');
});
