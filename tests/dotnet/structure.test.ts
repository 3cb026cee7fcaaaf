import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { getLevelScenario, runProgram, toMistake } from '#runs/grader/programs/levels.ts';
import { locateLine } from '#runs/grader/programs/listing.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { setUpCompiler } from './support.ts';

const program = findProgram('worker')!;
const level = program.levels[0]!;
const FURTHER = join('my parts', 'Further.cs');

/** The files in `structure/` are model-written and model-labelled. */
const readCase = (name: string) => readFileSync(join(import.meta.dirname, 'structure', name), 'utf8');

function setUpProject(xml: string) {
  const project = setUpCompiler(program);
  const write = (name: string, text: string) => writeFileSync(join(project.folder, name), text);
  beforeAll(() => {
    mkdirSync(join(project.folder, 'my parts'));
    write(
      'Lockstep.csproj',
      readFileSync('csharp/project/Lockstep.csproj', 'utf8').replace('</PropertyGroup>', `$&${xml}`),
    );
  });
  async function run(code: string, further = '') {
    write(FURTHER, further);
    let listing = '';
    const locate = (line = 0) => locateLine(listing, line);
    try {
      const compiled = await (await project.prepare()).compile(code, (text) => {
        listing = text;
      });
      const scenario = getLevelScenario(program, level, 1);
      const { calls, warnings } = await runProgram(program, level, scenario, compiled.open).finally(compiled.close);
      return {
        steps: calls
          .filter(({ process }) => process === calls[0]!.process)
          .map(({ text, lines }) => ({ text, ...locate(lines[0]) })),
        warnings: warnings.map(({ line }) => locate(line)),
      };
    } catch (error) {
      const { sentence, line } = toMistake(error);
      return { mistake: { sentence, ...locate(line) } };
    }
  }
  return { ...project, write, run };
}

describe('a project with a glob', () => {
  const { folder, prepare, compile, write, run } = setUpProject(
    '<ItemGroup><Compile Include="**\\*.cs" /></ItemGroup>',
  );
  const first = 'partial class Worker(QueueClient queue, TimeProvider time)\n{\n}';
  /** The statement is on line 3. */
  const createPart = (statement: string) =>
    `partial class Worker { static int count;\npublic async Task RunAsync() {\n${statement}\nawait queue.ReceiveAsync(); } }`;

  test.each(['right-backgroundservice-ilogger.cs', 'right-second-file.cs'])('%s passes', async (name) => {
    write(FURTHER, readCase('RetryPolicy.cs'));
    const open = await compile(readCase(name));
    for (const each of program.levels) {
      const { harms } = await runProgram(program, each, getLevelScenario(program, each, 1), open);
      expect(harms.filter(Boolean)).toEqual([]);
    }
  });

  test.each([
    { statement: '_ = Missing.Default;', says: '<Compile Include' },
    { statement: 'Microsoft.Azure.Client client;', says: 'dotnet add' },
    { statement: 'await Task.Delay(10, time);', says: 'TimeSpan.FromMilliseconds' },
    { statement: '_ = DateTime.UtcNow;', says: 'GetUtcNow' },
    { statement: 'count++;', says: '`count`' },
    { statement: 'string text = null!; _ = text.Length;', says: 'NullReferenceException' },
  ])('places $statement in its file', async ({ statement, says }) => {
    const { mistake } = await run(first, createPart(statement));
    expect(mistake).toEqual({ file: FURTHER, line: 3, sentence: expect.stringContaining(says) });
  });

  test('runs an inherited service, and places its logs, calls, warnings and crash', async () => {
    const { steps, warnings, mistake } = await run(
      `partial class PhotoService(QueueClient queue, ILoggerFactory logs, ILogger<PhotoService> logger) : Base(queue, logger) {
        static readonly ILogger Own = LoggerFactory.Create(builder => builder.AddSimpleConsole(_ => { })).CreateLogger("");
        [LoggerMessage(Level = LogLevel.Information, Message = "Version {Version}")] static partial void Started(ILogger logger, int version);
        public override Task StartAsync(CancellationToken ct) {
          Started(logs.CreateLogger("start"), 2);
          Own.LogWarning("Own");
          return base.StartAsync(ct); } }`,
      `abstract class Base(QueueClient queue, ILogger logger) : BackgroundService {
        protected override async Task ExecuteAsync(CancellationToken ct) {
          using var scope = logger.BeginScope(new Dictionary<string, object> { ["Job"] = 7 });
          queue.ReceiveAsync();
          logger.LogError(new FormatException("Bad"), "Failed");
          throw new FormatException("End"); } }`,
    );
    expect(mistake).toBeUndefined();
    expect(steps?.slice(0, 5)).toEqual([
      { text: 'Information: Version 2', line: 5 },
      { text: 'Warning: Own', line: 6 },
      { text: 'queue.receive', file: FURTHER, line: 4 },
      { text: 'Error: [Job: 7] Failed (FormatException: Bad)', file: FURTHER, line: 5 },
      { text: 'FormatException: End', file: FURTHER, line: 6 },
    ]);
    expect(warnings).toEqual([{ file: FURTHER, line: 4 }]);
  });

  test('refuses an unsupplied parameter at its constructor', async () => {
    const { mistake } = await run(
      'partial class Worker { int _count = 1; public async Task RunAsync() { } }',
      '\npartial class Worker(Microsoft.Extensions.Options.IOptions<object> options);',
    );
    expect(mistake).toEqual({ file: FURTHER, line: 2, sentence: expect.stringContaining('`options`') });
  });

  test('notices a new, a saved and a deleted file once each', async () => {
    await run(first);
    const compiler = await prepare();
    const pollTwice = () => [compiler.pollFurtherFiles!(), compiler.pollFurtherFiles!()];
    expect(pollTwice()).toEqual([false, false]);
    write('New.cs', 'class New {');
    expect(pollTwice()).toEqual([true, false]);
    expect((await run(first)).mistake).toMatchObject({ file: 'New.cs', line: 1 });
    write('New.cs', '');
    expect(pollTwice()).toEqual([true, false]);
    rmSync(join(folder, 'New.cs'));
    expect(pollTwice()).toEqual([true, false]);
  });
});

describe('an SDK without ASP.NET Core', () => {
  // The project looks for the runtime below this folder.
  const { run } = setUpProject('<PropertyGroup><NetCoreRoot>absent/</NetCoreRoot></PropertyGroup>');

  test('runs a plain class without its unlisted neighbour, and a service with a logger', async () => {
    expect((await run(readFileSync('csharp/programs/worker/starter.cs', 'utf8'), 'broken')).mistake).toBeUndefined();
    expect((await run(readCase('right-backgroundservice-ilogger.cs'))).mistake).toBeUndefined();
  });

  test('names the package for a console logger', async () => {
    const { mistake } = await run(
      'class Worker { public async Task RunAsync() => LoggerFactory.Create(to => to.AddConsole()); }',
    );
    expect(mistake?.sentence).toContain('package Microsoft.Extensions.Hosting');
  });
});
