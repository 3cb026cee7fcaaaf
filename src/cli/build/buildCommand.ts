import { watchFile } from 'node:fs';
import { availableParallelism, constants } from 'node:os';
import { extname, resolve } from 'node:path';
import process from 'node:process';
import { capitalize } from '#common/utils/text.ts';
import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { to } from '#page/state/route.ts';
import { getPoolSize } from '#runs/grader/programs/poolSize.ts';
import { DEFAULT_PORT, type ProgramGuide } from '#runs/grader/programs/servedFile.ts';
import { DEFAULT_SEARCH } from '#runs/grader/search/findBug.ts';
import { countRuns, type Program } from '#worlds/common/programs/program.ts';
import { findProgram, programs } from '#worlds/registry/programs.ts';
import { colorMarks } from '../color.ts';
import type { CliCommand, CommandContext } from '../context.ts';
import { parseBaseUrl } from '../linkCommands.ts';
import { openInBrowser } from '../live/browser.ts';
import { listen } from '../live/http.ts';
import { toSiteBaseUrl } from '../live/site.ts';
import { type ParsedArgs, parseIntegerOption } from '../options.ts';
import { write } from '../output.ts';
import { createBuildServer } from './buildServer.ts';
import { csharp } from './csharp.ts';
import { createFileGrader, describeError, type FileGrader } from './fileGrader.ts';
import { type FileSearchResult, type SearchOptions, searchFile } from './fileSearch.ts';
import { countGradedRuns, passesAll } from './grade.ts';
import { createGradingPool, type GradingPool, nodeThreads, startGradingThread } from './gradingPool.ts';
import type { Compiler, Language, ProgramFile } from './language.ts';
import {
  describeFirstRuns,
  findExportOffer,
  formatGrade,
  formatMistake,
  formatNextSteps,
  toJson,
  toPlainLine,
} from './report.ts';
import {
  countPassedRuns,
  describeProgress,
  describeSearch,
  formatSearch,
  SEARCH_OFFER,
  toSearchJson,
} from './searchReport.ts';
import type { SearchThreads } from './searchThreads.ts';
import { typescript } from './typescript.ts';

const LANGUAGES = [typescript, csharp];
const WATCH_INTERVAL_MS = 100;
/** More than a night's worth. */
const MAX_SEARCH_RUNS = 1_000_000;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** A shell reports a signal as this plus its number. */
const SIGNAL_EXIT_BASE = 128;

type Options = {
  readonly file: ProgramFile;
  readonly language: Language;
  /** The page that links point to, if one is known. */
  readonly base: string | undefined;
  readonly port: number | undefined;
  readonly workshopOrigin: string | undefined;
  readonly search: SearchOptions | undefined;
};

type Build = Options & { readonly guide: ProgramGuide | undefined; readonly grader: FileGrader };

/** Grades a learner's whole program, once or on each save. */
export const buildCommand: CliCommand = async (context) => {
  const options = parseOptions(context);
  if (!options.ok) return options;
  const { file, language } = options.value;
  const host = context.ruleHost!;
  let compiler: Compiler;
  if (!context.args.flags.has('--watch')) context.progress.show(`Compiling ${file.name}`);
  try {
    compiler = await language.prepare(file, host);
  } catch (error) {
    return refuse('FILE', formatMistake(file, describeError(error)));
  }
  for (const notice of compiler.notices) context.stderr.write(`${notice}\n`);
  const grader = createFileGrader(file, compiler, createPool(options.value, context));
  const build = { ...options.value, guide: language.getGuide(file.program, host), grader };
  return withCleanup(grader.close, (signal) =>
    context.args.flags.has('--watch')
      ? watch(build, compiler.dependencies, context)
      : gradeOnce(build, context, signal),
  );
};

function parseOptions({ args, ruleHost, commandPrefix }: CommandContext): Checked<Options> {
  const { operands, values, flags } = args;
  const [id, name] = operands;
  const ids = formatAlternatives(programs.map((known) => known.id));
  if (id === undefined) return refuse('ID', `ID is missing: expected ${ids}`);
  const program = findProgram(id);
  if (program === undefined) return refuse('ID', `there is no program ${describeValue(id)}: expected ${ids}`);
  const examples = `${capitalize(id)}.cs or ${id}.ts`;
  const expected = `expected one file, such as ${examples}`;
  if (name === undefined) return refuse('FILE', `FILE is missing: ${expected}`);
  if (operands.length > 2)
    return refuse('FILE', `there is more than one FILE: ${expected}, in quotes if it has spaces`);
  const language = LANGUAGES.find(({ extensions }) => extensions.includes(extname(name).toLowerCase()));
  if (language === undefined) return refuse('FILE', `${describeValue(name)} is neither C# nor TypeScript: ${expected}`);
  if (flags.has('--watch') && flags.has('--json'))
    return refuse('--json', '--json grades only once, so it can’t be used with --watch');
  const search = parseSearchOptions(program, args);
  if (!search.ok) return search;
  const portText = values.get('--port');
  for (const option of ['--port', '--workshop'] as const)
    if (values.has(option) && !flags.has('--watch')) return refuse(option, `${option} only works with --watch`);
  const port = portText === undefined ? accept(undefined) : parseIntegerOption('--port', portText, 0, 65_535);
  if (!port.ok) return port;
  const workshop = values.get('--workshop');
  if (workshop !== undefined && !(/^https?:\/\//i.test(workshop) && URL.canParse(workshop)))
    return refuse(
      '--workshop',
      `--workshop is ${describeValue(workshop)}: expected an address that begins with http:// or https://`,
    );
  const workshopOrigin = workshop && new URL(workshop).origin;
  const baseText = values.get('--base') ?? toSiteBaseUrl(ruleHost!.page?.homepage);
  const base = baseText === undefined ? accept(undefined) : parseBaseUrl(baseText);
  if (!base.ok) return base;
  const file = { program, name, path: resolve(ruleHost!.folder, name), commandPrefix };
  return accept({ file, language, base: base.value, port: port.value, workshopOrigin, search: search.value });
}

function parseSearchOptions(program: Program, { values, flags }: ParsedArgs): Checked<SearchOptions | undefined> {
  const given = (['--find-bugs', '--runs', '--seed'] as const).find((name) => flags.has(name) || values.has(name));
  if (given === undefined) return accept(undefined);
  if (program.search === undefined)
    return refuse(given, `only Raft has a search for bugs, so ${given} can’t be used with ${program.id}`);
  if (given !== '--find-bugs') return refuse(given, `${given} only works with --find-bugs`);
  if (flags.has('--watch'))
    return refuse(
      given,
      '--find-bugs searches only once, so it can’t be used with --watch. Use --watch alone, and press “Find bugs” on its page',
    );
  const maxRuns = parseIntegerOption(
    '--runs',
    values.get('--runs') ?? String(DEFAULT_SEARCH.maxRuns),
    1,
    MAX_SEARCH_RUNS,
  );
  if (!maxRuns.ok) return maxRuns;
  const seed = parseIntegerOption('--seed', values.get('--seed') ?? String(DEFAULT_SEARCH.seed), 0, MAX_SEED);
  return seed.ok ? accept({ seed: seed.value, maxRuns: maxRuns.value }) : seed;
}

/** C# has none: its runs share a .NET process with a wall-clock watchdog, so splitting them could change a result. */
function createPool(
  { file, language }: Options,
  { gradingThreadUrl, ruleHost }: CommandContext,
): GradingPool | undefined {
  if (language !== typescript || gradingThreadUrl === undefined) return undefined;
  // The main thread grades too.
  const threadCount = getPoolSize(availableParallelism()) - 1;
  return createGradingPool(file.program, nodeThreads(gradingThreadUrl, ruleHost!.engineUrl), threadCount);
}

/** Like `createPool`, but the main thread only hands out the plans, because a run there would keep the others waiting. */
function findSearchThreads(
  { language }: Options,
  { gradingThreadUrl, ruleHost }: CommandContext,
): SearchThreads | undefined {
  const count = getPoolSize(availableParallelism());
  if (language !== typescript || gradingThreadUrl === undefined || count === 1) return undefined;
  return { count, start: () => startGradingThread(gradingThreadUrl, ruleHost!.engineUrl) };
}

/** Cleans up when the work ends, or before a signal ends this process. */
async function withCleanup<T>(close: () => Promise<void>, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const ending = new AbortController();
  // npm forwards a Ctrl+C that this process also gets, so the handlers stay until the cleanup is done.
  let onSignal!: (signal: NodeJS.Signals) => void;
  const signalled = new Promise<NodeJS.Signals>((resolve) => {
    onSignal = resolve;
  });
  for (const signal of SIGNALS) process.on(signal, onSignal);
  const outcome = await Promise.race([signalled, work(ending.signal).then((result) => ({ result }))]).finally(() => {
    ending.abort();
    return close();
  });
  for (const signal of SIGNALS) process.off(signal, onSignal);
  if (typeof outcome === 'string') process.exit(SIGNAL_EXIT_BASE + constants.signals[outcome]);
  return outcome.result;
}

/** Prints each level as soon as it and all before it are graded. */
function printLevels({ file, guide, grader }: Build, { stdout }: CommandContext): void {
  let printedCount = 0;
  grader.subscribe(({ version, grade }, before) => {
    if (version !== before.version) printedCount = 0;
    const lines = formatGrade(file.program, guide, grade).slice(printedCount);
    printedCount += lines.length;
    for (const line of lines) stdout.write(`${colorMarks(stdout, toPlainLine(line))}\n`);
  });
}

function showGradingProgress({ file, grader }: Build, { progress }: CommandContext): void {
  grader.subscribe(({ status, grade }) => {
    if (status === 'done') progress.clear();
    else if (status === 'grading')
      progress.showCount(countGradedRuns(grade), countRuns(grade.map(({ level }) => level)));
    else progress.show(`Compiling ${file.name}`);
  });
}

async function gradeOnce(build: Build, context: CommandContext, signal: AbortSignal): Promise<Checked<number>> {
  const { file, base, guide, grader, search } = build;
  const { stdout } = context;
  const isJson = context.args.flags.has('--json');
  async function print(...lines: readonly (string | undefined)[]): Promise<void> {
    if (isJson) return;
    for (const line of lines) if (line !== undefined) await write(stdout, `${colorMarks(stdout, line)}\n`);
  }
  if (!isJson) printLevels(build, context);
  showGradingProgress(build, context);
  await grader.grade();
  const { status, mistake, grade } = grader.getState();
  if (status !== 'done') return refuse('FILE', 'the grading was interrupted');
  const advice = grader.findReplayAdvice() ?? findExportOffer(file, grade);
  if (mistake !== undefined)
    return refuse('FILE', [formatMistake(file, mistake, grader.getState().code), advice].filter(Boolean).join(' '));
  const nextSteps = isJson ? undefined : formatNextSteps(file.program, guide, grade, base);
  let result: FileSearchResult | undefined;
  if (search === undefined) {
    await print(advice, file.program.search && passesAll(grade) ? SEARCH_OFFER : undefined, nextSteps);
  } else {
    await print(passesAll(grade) ? undefined : nextSteps, '', describeSearch(search));
    result = await searchWithProgress(build, search, context, signal);
    if (result === undefined) return refuse('FILE', 'the search was interrupted');
    // Only now is it known which run stays saved for the debugger.
    const replayAdvice = grader.findReplayAdvice(result.bug ? 'this bug' : 'the failed level');
    await print(...formatSearch(file, result, base).map(toPlainLine), replayAdvice);
  }
  if (isJson) {
    const json = { ...toJson(file, grade, base, guide), search: result && toSearchJson(file.program, result, base) };
    await write(stdout, `${JSON.stringify(json)}\n`);
  }
  if (!passesAll(grade) || result?.bug !== undefined) return accept(1);
  return accept(result !== undefined && countPassedRuns(result) === 0 ? 2 : 0);
}

async function searchWithProgress(build: Build, options: SearchOptions, context: CommandContext, signal: AbortSignal) {
  const clear = () => context.progress.clear();
  // After Ctrl+C, this process may exit before the search has ended.
  signal.addEventListener('abort', clear);
  return searchFile(build.file.program, build.grader, options, {
    threads: findSearchThreads(build, context),
    signal,
    onProgress(progress) {
      if (!signal.aborted) context.progress.show(describeProgress(progress, options.maxRuns));
    },
  }).finally(() => {
    signal.removeEventListener('abort', clear);
    clear();
  });
}

/** Serves the page, and grades each save. Returns only if the server can't start. */
async function watch(build: Build, dependencies: readonly string[], context: CommandContext): Promise<Checked<number>> {
  const { file, language, guide, grader, base = '', port, workshopOrigin } = build;
  const page = context.ruleHost!.page!;
  page.build?.();
  const print = (line: string) => context.stdout.write(`${line}\n`);
  let isConnected = false;
  let advisedVersion: number | undefined;
  const server = createBuildServer(file, grader, {
    pageFolder: page.folder,
    site: base,
    language: language.id,
    guide,
    workshopOrigin,
    onBug() {
      const { version } = grader.getState();
      const advice = grader.findReplayAdvice('the bug that the page shows');
      if (advice !== undefined && version !== advisedVersion) print(advice);
      advisedVersion = version;
    },
    onWorkshopConnection(isConnectedNow) {
      if (isConnectedNow === isConnected) return;
      isConnected = isConnectedNow;
      print(
        isConnected
          ? `Connected to the workshop at ${workshopOrigin}. Each save now counts there.`
          : 'Disconnected from the workshop. Your saves won’t count there until it connects again.',
      );
    },
  });
  let listening = await listen(server, port ?? DEFAULT_PORT, '127.0.0.1');
  // Another program may be open already.
  if (!listening.ok && port === undefined) listening = await listen(server, 0, '127.0.0.1');
  if (!listening.ok) return listening;
  const url = `http://localhost:${listening.value}/${to.build(file.program.id)}`;
  print(`${file.name} runs at ${url} until you press Ctrl+C.`);
  // Only a tab that the workshop has opened can report to it.
  const howToConnect = `press “In C#” in the workshop, then “Connect” with port ${listening.value}`;
  if (workshopOrigin === undefined) openInBrowser(url, () => {});
  else print(`To make your levels count, ${howToConnect}.`);
  const howToWatch = workshopOrigin === undefined ? url : howToConnect;
  grader.subscribe(({ version, grade }, before) => {
    if (version !== before.version) print(`\nGrading ${file.name} …`);
    const firstResult = describeFirstRuns(grade);
    if (firstResult !== undefined && describeFirstRuns(before.grade) === undefined) print(firstResult);
  });
  printLevels(build, context);
  showGradingProgress(build, context);
  grader.subscribe(({ status, mistake, grade }) => {
    if (mistake !== undefined) print(formatMistake(file, mistake, grader.getState().code));
    const advice = grader.findReplayAdvice() ?? findExportOffer(file, grade);
    if (status === 'done' && advice !== undefined) print(advice);
    if (status !== 'done') return;
    if (file.program.search && passesAll(grade)) print('The levels can miss a bug, so press “Find bugs” on the page.');
    print(`Save to try again, or see it run${isConnected ? ' in the workshop’s tab.' : `: ${howToWatch}`}`);
  });
  // Polling follows a file that an editor replaces, or that is deleted and comes back.
  for (const path of [file.path, ...dependencies]) watchFile(path, { interval: WATCH_INTERVAL_MS }, grader.grade);
  setInterval(() => grader.pollFurtherFiles() && grader.grade(), WATCH_INTERVAL_MS).unref();
  await grader.grade();
  return new Promise(() => {});
}
