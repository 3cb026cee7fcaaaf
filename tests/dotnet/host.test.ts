import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { getLevelScenario, gradeLevel, runProgram, toMistake } from '#runs/grader/programs/levels.ts';
import type { OpenHost } from '#runs/grader/programs/runtime.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';
import { POLLY_VERSION, setUpCompiler } from './support.ts';

const { folder, prepare, compile } = setUpCompiler(workerProgram);

/** Each statement gets a line of its own, and a run selects one. So a whole table needs only one compilation. */
const toWorker = (statements: readonly string[], members = '') => `using static System.Console; namespace My.Photos;
class Worker(QueueClient queue, LockClient locks, TimeProvider time, IReadOnlyList<string> selected) {
  Task<int> Later() => Task.Delay(TimeSpan.FromSeconds(1), time).ContinueWith(_ => 1);
  public async Task RunAsync(CancellationToken ct) { switch (selected[0]) {
${statements.map((statement, index) => `case "${index}": { ${statement} } break;`).join('\n')}
  } }
${members}
}`;
const FIRST_LINE = 5;

/** Starts one process, and ends its sleeps in the order in which they began. */
async function run(open: OpenHost, index = 0, seed = 100) {
  const host = await open();
  const clocks = { process: 'worker-1', seed, nowMs: 0, elapsedMs: 0 };
  try {
    let output = host.step({ ...clocks, kind: 'start', constants: { selected: [String(index)] } });
    const calls = [...output.calls];
    for (const [position, { name }] of calls.entries()) {
      if (name !== 'sleep' || output.exit !== undefined) continue;
      output = host.step({ ...clocks, kind: 'resume', id: position + 1 });
      calls.push(...output.calls);
    }
    const logs = calls.filter(({ name }) => name === 'log').map(({ args }) => args[0]);
    return { logs, error: output.exit?.error, warnings: host.listWarnings() };
  } finally {
    host.close();
  }
}

const findMistake = (open: OpenHost, index = 0) => run(open, index).then(() => undefined, toMistake);
const saying = (text: string, line?: number) => ({ sentence: expect.stringContaining(text), line });

test('finds each banned call before the first run', async () => {
  const banned = [
    ['await Task.Delay(TimeSpan.FromSeconds(2), ct);', 'Task.Delay('],
    ['Func<int, Task> wait = Task.Delay;', 'Task.Delay('],
    ['T Read<T>() => (T)(object)DateTimeOffset.Now; Read<object>();', 'time.GetUtcNow()'],
    ['_ = new Lazy<long>(() => Environment.TickCount64);', 'time.GetTimestamp()'],
    ['_ = TimeProvider.System;', '`time`'],
    ['_ = new PeriodicTimer(TimeSpan.FromSeconds(2));', 'new PeriodicTimer('],
    ['_ = new CancellationTokenSource(500);', 'new CancellationTokenSource('],
    ['_ = new System.Timers.Timer(500);', 'time.CreateTimer'],
    ['await new SemaphoreSlim(1).WaitAsync(500);', 'source.Token'],
    ['new Thread(() => { }).Start();', 'Task.Run'],
    ['await Task.Factory.StartNew(() => { }, TaskCreationOptions.LongRunning);', 'Task.Run'],
    ['Later().Wait(50);', 'blocks the thread'],
    ['ReadLine();', 'no keyboard'],
    ['_ = "worker-1".GetHashCode();', 'hash code'],
    ['_ = HashCode.Combine(1, 2);', 'hash code'],
    ['_ = System.Security.Cryptography.RandomNumberGenerator.GetInt32(4);', 'Random.Shared'],
    ['_ = File.Exists("leader");', 'outside the simulation'],
  ] as const;
  const reportAll = `[System.Runtime.CompilerServices.ModuleInitializer] internal static void ReportAll() {
    var all = Lockstep.Hosting.BannedApis.FindMistakes(new(new("Worker"), typeof(Worker).Assembly.Location));
    Lockstep.Hosting.Protocol.Refuse(string.Join("|", all.Select(found => $"{found.Line}#{found.Sentence}")), 0); }`;
  const statements = banned.map(([statement]) => statement);
  const report = await findMistake(await compile(toWorker(statements, reportAll)));
  const found = report!.sentence.split('|').map((entry) => entry.split('#'));
  expect(found.map(([line, sentence]) => ({ sentence, line: Number(line) }))).toEqual(
    banned.map(([, text], index) => saying(text, FIRST_LINE + index)),
  );
});

describe('during a run', () => {
  const MEMBERS = `
    static readonly TimeSpan[] Delays = [TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2)];
    static readonly Dictionary<string, List<int>> Table = new() { ["a"] = [1] };
    static readonly IReadOnlyList<int> Limits = [3, 4];
    static readonly IEnumerable<int> Squares = Enumerable.Range(1, 3).Select(n => n * n);
    static readonly Lazy<HashSet<int>> Seen = new(() => [7]);
    static readonly SemaphoreSlim Gate = new(1);
    static readonly object Sync = new();
    static readonly System.Text.RegularExpressions.Regex Digit = new("[0-9]");
    static readonly Random Unseeded = new();
    static readonly Random Seeded = new(42);
    static int Count { get; set; }
    static class Nested { public static int Total = 5; }
    class Box<T> { public static T? Content; }
    record Key(string Name) { public override int GetHashCode() => HashCode.Combine(Name); }
    static int Recurse(int depth) => Recurse(depth + 1) + 1;`;

  const ACCEPTED = [
    ['foreach (var delay in Delays) await Task.Delay(delay, time); WriteLine(Delays.Length);', ['2']],
    ['WriteLine(Table.Keys.Count + Limits.Max() + Squares.Sum() + Seen.Value.Count + Nested.Total);', ['25']],
    ['lock (Sync) WriteLine(Digit.IsMatch("1"));', ['True']],
    ['var task = Later(); await task; task.Wait(); WriteLine(task.Result);', ['1']],
    ['var slot = new SemaphoreSlim(1); WriteLine(slot.Wait(0) && !await slot.WaitAsync(0));', ['True']],
    ['_ = Task.Delay(Timeout.Infinite, ct); _ = Task.Delay(Timeout.InfiniteTimeSpan);', []],
    ['WriteLine(new HashSet<Key> { new("a"), new("a") }.Count + 2.GetHashCode());', ['3']],
    ['WriteLine(await Task.Factory.StartNew(() => Environment.ProcessorCount));', ['4']],
    ['Write("{0} ", 1.5); WriteLine(2); Error.WriteLine("é\\n{}"); Write("end");', ['1.5 2', 'é', '{}', 'end']],
    ['try { throw new Exception("x"); } catch (Exception e) { WriteLine(e); }', ['System.Exception: x']],
  ] as const;

  const CRASHES = [
    ['try { Environment.Exit(3); } catch { WriteLine("caught"); } finally { WriteLine("finally"); }', 'exit(3)'],
    ['_ = Task.Run(() => Environment.FailFast("lost")); await Later();', 'FailFast: lost'],
    ['async void Fail() { await Later(); throw new Exception("x"); } Fail(); await Later();', 'Exception: x'],
  ] as const;

  const REFUSED = [
    ['Later().GetAwaiter().GetResult();', 'blocks the thread'],
    ['await Task.Run(() => Later().Wait());', 'blocks the thread'],
    ['new AutoResetEvent(false).WaitOne();', 'blocks the thread'],
    ['await Task.Run(() => { while (time.GetTimestamp() < 1) { } });', 'never lets time pass'],
    ['while (true) await Task.Yield();', 'never lets time pass'],
    ['Array.ForEach(new int[1000], number => WriteLine(number));', 'limit of 200. Each logged line'],
    ['await Task.Delay(Math.Max(0, 1));', 'Task.Delay('],
    ['Lease? lease = null; try { WriteLine(lease!.Token); } catch { }', 'is null'],
    ['await locks.TryAcquireAsync(TimeSpan.FromSeconds(5));', 'this client'],
    ['Box<int>.Content = 1;', 'share `Content`'],
  ] as const;

  const SHARED = [
    ['var alias = Delays; Array.Reverse(alias);', 'Delays'],
    ['Table["a"].Add(2);', 'Table'],
    ['Seen.Value.Add(1);', 'Seen'],
    ['await Gate.WaitAsync(); await Later(); Gate.Release();', 'Gate'],
    ['Seeded.Next();', 'Seeded'],
    ['Count++;', 'Count'],
    ['Interlocked.Increment(ref Nested.Total);', 'Total'],
  ] as const;

  const RANDOM = [
    'WriteLine(Guid.NewGuid());',
    'WriteLine(System.Random.Shared.NextDouble());',
    'WriteLine(new System.Random().NextInt64());',
    'WriteLine(Unseeded.Next(1_000_000));',
    'WriteLine(new Random(Guid.NewGuid().GetHashCode()).Next());',
  ];
  const UNOBSERVED = '_ = Task.Run(() => { throw new Exception("x"); }); await Later();';
  const NO_AWAIT = 'while (true) _ = queue.ReceiveAsync();';
  const RECURSION = 'Recurse(0);';
  const ORDER =
    'var open = new ConcurrentDictionary<string, int>(); foreach (var n in Enumerable.Range(0, 9)) open[$"w{n}"] = n; WriteLine(string.Concat(open.Values));';

  const statements = [
    ...[...ACCEPTED, ...CRASHES, ...REFUSED, ...SHARED].map(([statement]) => statement),
    ...RANDOM,
    UNOBSERVED,
    NO_AWAIT,
    RECURSION,
    ORDER,
  ];
  const code = `using System.Collections.Concurrent; ${toWorker(statements, MEMBERS)}`;
  const findLine = (pattern: RegExp) => code.split('\n').findIndex((line) => pattern.test(line)) + 1;
  let open: OpenHost;
  beforeAll(async () => {
    open = await compile(code);
  });

  test.each(REFUSED)('refuses %s', async (statement, text) => {
    const index = statements.indexOf(statement);
    expect(await findMistake(open, index)).toEqual(saying(text, FIRST_LINE + index));
  });

  test.each(SHARED)('refuses %s at the declaration', async (statement, name) => {
    const line = findLine(new RegExp(`static .* ${name} [={]`));
    expect(await findMistake(open, statements.indexOf(statement))).toEqual(saying(`share \`${name}\``, line));
  });

  test('explains a stack overflow', async () => {
    expect(await findMistake(open, statements.indexOf(RECURSION))).toEqual(saying('call itself'));
  });

  test.each(ACCEPTED)('accepts %s', async (statement, logs) => {
    expect(await run(open, statements.indexOf(statement))).toEqual({ logs, warnings: [] });
  });

  test.each(CRASHES)('ends only the simulated process at %s', async (statement, error) => {
    expect(await run(open, statements.indexOf(statement))).toEqual({ logs: [], error, warnings: [] });
  });

  test.each(RANDOM)('seeds %s', async (statement) => {
    const draw = async (seed: number) => (await run(open, statements.indexOf(statement), seed)).logs;
    const first = await draw(100);
    expect(await draw(200)).not.toEqual(first);
    expect(await draw(100)).toEqual(first);
  });

  test('a concurrent dictionary of names has the same order after a mistake has restarted the host', async () => {
    const before = await run(open, statements.indexOf(ORDER));
    expect(await findMistake(open, statements.indexOf(NO_AWAIT))).toBeDefined();
    expect(await run(open, statements.indexOf(ORDER))).toEqual(before);
  });

  test('warns of a failed task that nothing awaits, only in its own run', async () => {
    const index = statements.indexOf(UNOBSERVED);
    expect(await run(open, index)).toEqual({ logs: [], warnings: [saying('Exception: x', FIRST_LINE + index)] });
    expect((await run(open)).warnings).toEqual([]);
  });
});

test.each([
  ['a renamed class', 'class Other { }', saying('Keep the class `Worker`')],
  ['an unknown parameter', 'class Worker(int limit) { async Task RunAsync() { } }', saying('`limit`', 1)],
  ['a static GUID', toWorker([''], 'static readonly Guid Id = Guid.NewGuid();'), saying('Remove its `static`', 7)],
  ['a generic static', toWorker([''], 'class Box<T> { static List<T> All = []; }'), saying('share `All`', 7)],
])('refuses %s', async (_, code, mistake) => {
  expect(await findMistake(await compile(code))).toEqual(mistake);
});

describe('Polly', () => {
  const example = readFileSync('csharp/examples/PollyWorker.cs', 'utf8');

  beforeAll(async () => {
    await prepare();
    const path = join(folder, 'Lockstep.csproj');
    const reference = `<ItemGroup><PackageReference Include="Polly" Version="${POLLY_VERSION}" /></ItemGroup>`;
    writeFileSync(path, readFileSync(path, 'utf8').replace('</Project>', `${reference}</Project>`));
  });

  test('the example passes, and repeats exactly in a used host and in a new one', async () => {
    const badDay = workerProgram.levels.at(-1)!;
    const record = (open: OpenHost) =>
      runProgram(workerProgram, badDay, getLevelScenario(workerProgram, badDay, 1), open);
    const first = await record(await compile(example));
    const open = await compile(example);
    for (const level of workerProgram.levels)
      expect((await gradeLevel(workerProgram, level, open)).failed?.harms, level.id).toBeUndefined();
    expect((await record(open)).scenario).toEqual(first.scenario);
    expect(first.scenario.rule!.decisions).not.toContainEqual({
      calls: expect.arrayContaining([expect.objectContaining({ line: 0 })]),
    });
  });

  const TIMEOUT = '.AddTimeout(TimeSpan.FromSeconds(2)).Build().ExecuteAsync(async _ => await Later());';

  test.each([
    [`await new ResiliencePipelineBuilder()${TIMEOUT}`, 'TimeProvider = time'],
    [`await new ResiliencePipelineBuilder { TimeProvider = null }${TIMEOUT}`, 'Give it `time`'],
    ['new ResiliencePipelineBuilder<int>().AddCircuitBreaker(new()).Build();', 'TimeProvider = time'],
    ['new ResiliencePipelineBuilder { TimeProvider = time }.AddRetry(new() { UseJitter = true });', 'Randomizer ='],
    ['Policy.Handle<Exception>().CircuitBreakerAsync(2, TimeSpan.FromSeconds(2));', 'older policies'],
  ])('refuses %s', async (statement, text) => {
    const right = 'new ResiliencePipelineBuilder { TimeProvider = time }.AddRetry(new() { UseJitter = false });';
    const open = await compile(`using Polly; ${toWorker([statement, right])}`);
    expect(await findMistake(open)).toEqual(saying(text, FIRST_LINE));
  });
});
