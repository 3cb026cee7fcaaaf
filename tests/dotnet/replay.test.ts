import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createFileGrader, type FileGrader } from '#cli/build/fileGrader.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';
import { expectDotnet, setUpCompiler } from './support.ts';

const program = { ...workerProgram, levels: workerProgram.levels.slice(0, 2) };
const { folder, prepare } = setUpCompiler(program);
const path = join(folder, 'Learner.cs');
const output = join(folder, '.lockstep', 'bin', 'editor');
const getSavedPath = (id: string) => join(folder, '.lockstep', 'obj', 'replays', `${id}.json`);

/** Its calls depend on random numbers, the processor count and a cancelled timer's id. The statement is on line 5. */
const toWorker = (statement: string) => `class Worker(QueueClient queue, TimeProvider time) {
  public async Task RunAsync() {
    for (var count = 0; ; count++) {
      var job = await queue.ReceiveAsync();
      ${statement}
      using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(9), time);
      await Task.Delay(TimeSpan.FromMilliseconds(Random.Shared.Next(100) + Environment.ProcessorCount), time);
      await queue.DeleteAsync(job);
    }
  }
}`;

/** A variable selects the edit, so that one slow build serves all tests. */
const EDITS = {
  logging: 'Console.WriteLine($"at line {new System.Diagnostics.StackFrame(0, true).GetFileLineNumber()}");',
  call: 'await queue.DeleteAsync(job);',
  exit: 'return;',
  exception: '_ = ((string)null!).Length;',
  // Stands in for a breakpoint. The watchdog would interrupt it after half a second.
  stop: 'if (count == 0 && Lockstep.Hosting.Replay.Process == "worker-1") Thread.Sleep(1500);',
};

let grader: FileGrader;
beforeAll(async () => {
  const edits = Object.entries(EDITS).map(
    ([name, code]) => `if (Environment.GetEnvironmentVariable("EDIT") == "${name}") { ${code} }`,
  );
  writeFileSync(path, `\n${toWorker(edits.join(' '))}`);
  grader = createFileGrader({ program, name: 'Learner.cs', path }, await prepare());
  await expectDotnet(
    ['build', '--disable-build-servers', '-c', 'Release', '-p:RunAnalyzers=false', '-o', output],
    folder,
  );
});
afterAll(() => grader.close());

function replay(edit?: keyof typeof EDITS, ...args: string[]) {
  const env = { ...process.env, EDIT: edit, DOTNET_PROCESSOR_COUNT: '7' };
  const { status, stdout, stderr } = spawnSync('dotnet', [join(output, 'Lockstep.dll'), ...args], {
    cwd: tmpdir(),
    env,
  });
  return { status, text: `${stdout}${stderr}` };
}

async function grade(code: string) {
  writeFileSync(path, code);
  await grader.grade();
  return grader.getState();
}

const ending = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });

test('has nothing to replay until a run has failed', async () => {
  expect((await grade(toWorker('_ = DateTime.Now;'))).mistake?.line).toBe(5);
  expect(grader.findReplayAdvice()).toBeUndefined();
  expect(replay()).toEqual(ending(2, 'yet'));
});

test('replays the first failing level, with its processes and times', async () => {
  const [first] = (await grade(toWorker(''))).grade;
  expect(grader.findReplayAdvice()).toContain('dotnet run');
  const result = replay();
  expect(result).toEqual(ending(0, first!.level.title));
  expect(result.text).toMatch(/\d s +worker-1/);
});

test('prints the names of the C# API, and the faults between the calls', () => {
  const { text } = replay();
  expect(text).toContain('queue.DeleteAsync({ Id = 1,');
  expect(text).not.toMatch(/queue\.[a-z]|sleep/);
  expect(text).toMatch(/ReceiveAsync.*\*\*\* Worker (\d) crashes.*worker-\1 +restarts/s);
});

test('still fits with more logging, and has symbols for the patched assembly', () =>
  expect(replay('logging')).toEqual(ending(0, 'at line 6')));

test('has no watchdog', () => expect(replay('stop').status).toBe(0));

test.each(['call', 'exit'] as const)('stops at an added %s', (edit) =>
  expect(replay(edit)).toEqual(ending(1, 'no longer fits')),
);

test.each(['{"className":', '{"className":"Client","summary":"","steps":[{}]}'])(
  'reports the damaged file %s, and can still replay another program',
  (text) => {
    writeFileSync(getSavedPath('client'), text);
    expect(replay(undefined, 'client')).toEqual(ending(2, 'damaged'));
    expect(replay(undefined, 'worker').status).toBe(0);
    rmSync(getSavedPath('client'));
  },
);

test('replays a run up to the exception that ended it', async () => {
  const { mistake } = await grade(toWorker(EDITS.exception));
  expect(mistake?.sentence).toContain('NullReferenceException');
  expect(replay('exception')).toEqual({
    status: 1,
    text: expect.stringMatching(/line 6: .*NullReferenceException.*\n$/),
  });
});

test('forgets a failure that has been fixed', async () => {
  await grade(readFileSync('csharp/programs/worker/bad-day.cs', 'utf8'));
  expect(grader.findReplayAdvice()).toBeUndefined();
  expect(replay()).toEqual(ending(2, 'passed'));
});

test.each([1_000_000, 500])('reports a hoard of %i-byte arrays, even if the exception is caught', async (size) => {
  const hoard = `var kept = new LinkedList<byte[]>(); try { while (true) kept.AddLast(new byte[${size}]); } catch { }`;
  expect((await grade(toWorker(hoard))).mistake?.sentence).toContain('256 MB');
});
