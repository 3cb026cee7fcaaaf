import { readFileSync, watchFile, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { StressTestCheck } from '../grader/messages.ts';
import { RuleCodeError } from '../grader/ruleCodeError.ts';
import { stressTestRule, throwIfRuleFailed } from '../grader/stressTest.ts';
import type { Json } from '../simulation/kernel/types.ts';
import { findWorld } from '../simulation/scenarios/catalogue.ts';
import { linkClass, writeLink } from '../simulation/scenarios/link.ts';
import { exportScenario } from '../simulation/scenarios/scenario.ts';
import { checkScenario } from '../simulation/scenarios/schema.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { accept, describeValue, didYouMean, oneOf, refuse } from '../simulation/scenarios/validation.ts';
import { type Exercise, toWatch } from '../worlds/exercise.ts';
import { exercises } from '../worlds/exercises.ts';
import type { Command, Context, RuleHost } from './context.ts';
import { begin, openFile, starterFile, withoutHeading } from './learnerFile.ts';
import { readBase } from './linkCommands.ts';
import { readWhole } from './options.ts';
import { showProgress, write } from './output.ts';
import { type Start, startProgram } from './program.ts';

const RUNS_MOST = 10_000;
/** So many questions are asked once more at the end. */
const ASKED_AGAIN = 50;
const SAVED_EVERY_MS = 200;
/** Lines that a rule may print. */
const PRINTED_MOST = 100;
/** Where `npm run dev` shows the page. */
const PAGE = 'http://localhost:5173/';
/** A single C# file runs without a project. It is not compiled for publishing: that would fetch a compiler, and read no JSON. */
const DOTNET = ['dotnet', 'run', '-p:PublishAot=false', '--file'] as const;
const NEEDS_DOTNET =
  'it has ended before its first answer. If dotnet names no mistake above: it needs the .NET SDK, version 10 or newer.';

/** Tries a rule that a learner wrote, in a file or in a program of any language. */
export const exerciseCommand: Command = {
  name: 'exercise',
  usage: 'exercise list | exercise ID FILE.ts|FILE.cs [--watch] | exercise ID --exec COMMAND [--runs N] [--base URL]',
  sentence: 'tries your own rule, in a file or in a program of any language; 1 where a check does not hold',
  options: ['--exec', '--watch', '--runs', '--base'],
  async run(context) {
    const { operands, values, flags } = context.words;
    const [id, file, ...more] = operands;
    if (id === 'list' && operands.length === 1) {
      await write(context.stdout, list());
      return accept(0);
    }
    const exercise = exercises.find((one) => one.id === id);
    if (exercise === undefined) {
      const ids = exercises.map((one) => one.id);
      const guess = didYouMean(id ?? '', ids) || `: expected ${oneOf(['list', ...ids])}`;
      return refuse('exercise', `there is no exercise ${describeValue(id ?? '')}${guess}`);
    }
    const command = values.get('--exec');
    if ((file === undefined) === (command === undefined) || more.length > 0)
      return refuse('FILE', 'expected one file, such as my-rule.ts, or what starts your program: --exec "dotnet run"');
    if (file === undefined && flags.has('--watch'))
      return refuse('--watch', '--watch needs a file, such as my-rule.ts');
    const runs = readWhole('--runs', values.get('--runs') ?? '100', 1, RUNS_MOST);
    if (!runs.ok) return runs;
    const base = readBase(values.get('--base') ?? context.ruleHost?.page ?? PAGE);
    if (!base.ok) return base;
    if (context.ruleHost === undefined) throw new Error('there is nothing to run a rule in: expected ruleHost');
    const attempt = { exercise, runs: runs.value, base: base.value, context, host: context.ruleHost };
    if (command !== undefined) return judge(attempt, ofProgram(attempt, command)).catch(refuseMistake);
    return flags.has('--watch') ? tryAtEachSave(attempt, file!) : tryFile(attempt, file!);
  },
};

function list(): string {
  const width = Math.max(...exercises.map(({ id }) => id.length));
  return exercises
    .map(({ id, workshop, question }) => `${id.padEnd(width)}  Workshop ${workshop}  ${question}\n`)
    .join('');
}

type Attempt = {
  readonly exercise: Exercise;
  readonly runs: number;
  readonly base: string;
  readonly context: Context;
  readonly host: RuleHost;
};

/** A rule that a learner wrote, wherever it runs. It throws a `RuleCodeError` where it goes wrong. */
type LearnersRule = {
  decide(question: Json): Json;
  /** Decides once more, when all runs are over. */
  decideAgain(question: Json): Json;
  /** Hears that another run is over in every situation. */
  onRun?(): void;
  readonly code?: string;
  close(): void | Promise<void>;
};

/** Writes what a rule prints in the first run, up to a cap: thousands of questions follow the first ones. */
function printedBy({ context }: Attempt) {
  let left = PRINTED_MOST;
  const onLog = (line: string) => {
    if (left > 0) context.stderr.write(`${line}\n`);
    if (left === 0) context.stderr.write('… What else your rule prints is left out.\n');
    left--;
  };
  const onRun = () => {
    left = -1;
  };
  return { onLog, onRun };
}

function ofProgram(attempt: Attempt, start: Start, needs?: string): LearnersRule {
  const { onLog, onRun } = printedBy(attempt);
  const { decide, close } = startProgram(attempt.exercise, start, { ...attempt.host, needs, onLog });
  return { decide, decideAgain: decide, onRun, close };
}

async function ofFile(attempt: Attempt, file: string): Promise<LearnersRule> {
  const { exercise, context, host } = attempt;
  const path = resolve(host.folder, file);
  const isCSharp = path.endsWith('.cs');
  const text = isCSharp
    ? readFileSync(new URL(`${exercise.id}/Program.cs`, host.csharpUrl), 'utf8')
    : starterFile(exercise);
  if (begin(path, text)) context.stderr.write(`${file} is new. It has the rule to begin with.\n`);
  if (isCSharp) return ofProgram(attempt, [...DOTNET, path], NEEDS_DOTNET);
  const { onLog, onRun } = printedBy(attempt);
  return { ...(await openFile(exercise, path, host.engineUrl, onLog)), onRun };
}

async function tryFile(attempt: Attempt, file: string): Promise<Checked<number>> {
  try {
    return await judge(attempt, await ofFile(attempt, file));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== undefined) return refuse(file, `${describeValue(file)} can't be read (${code})`);
    return refuseMistake(error, file);
  }
}

/** Goes on until somebody ends the process. */
async function tryAtEachSave(attempt: Attempt, file: string): Promise<never> {
  const { stderr } = attempt.context;
  const tryNow = async () => {
    const tried = await tryFile(attempt, file);
    if (!tried.ok) stderr.write(`${tried.problem.sentence}\n`);
    stderr.write(`Save ${file} to try it again. Ctrl+C ends this.\n\n`);
  };
  let latest = tryNow();
  watchFile(resolve(attempt.host.folder, file), { interval: SAVED_EVERY_MS }, () => {
    latest = latest.then(tryNow);
  });
  return new Promise(() => {});
}

function refuseMistake(error: unknown, file?: string) {
  if (!(error instanceof RuleCodeError)) throw error;
  const { sentence, line } = error.mistake;
  const place = line === undefined ? file : `${file}, line ${line}`;
  return refuse('', place === undefined ? sentence : `${place}: ${sentence}`);
}

async function judge(attempt: Attempt, rule: LearnersRule): Promise<Checked<number>> {
  const { exercise, runs, context } = attempt;
  try {
    const known = new Map<string, Json>();
    const decide = (question: Json): Json => {
      const key = JSON.stringify(question);
      if (!known.has(key)) known.set(key, rule.decide(question));
      return known.get(key)!;
    };
    let checks: readonly StressTestCheck[] = [];
    for await (const attacked of stressTestRule(exercise, async (use) => use(decide), runs)) {
      throwIfRuleFailed(attacked);
      checks = attacked.checks;
      if (attacked.runs === 0) continue;
      rule.onRun?.();
      showProgress(context.stderr, attacked.runs, runs);
    }
    const again = sample([...known], ASKED_AGAIN);
    const others = again.filter(
      ([key, before]) => JSON.stringify(rule.decideAgain(JSON.parse(key))) !== JSON.stringify(before),
    );
    if (others.length > 0)
      throw new RuleCodeError(
        `Same question, other answer (${others.length} of ${again.length}). Take time and chance from the question, and keep nothing between two questions.`,
      );
    await write(context.stdout, `${table(checks, runs)}${whereToWatch(attempt, checks, rule.code)}`);
    return accept(checks.every(({ held }) => held === runs) ? 0 : 1);
  } finally {
    await rule.close();
  }
}

/** So many of them, evenly spread, the last ones first. */
function sample<T>(all: readonly T[], most: number): readonly T[] {
  const step = Math.max(1, all.length / most);
  return Array.from({ length: Math.min(most, all.length) }, (_, k) => all[Math.floor(k * step)]!).reverse();
}

function table(checks: readonly StressTestCheck[], runs: number): string {
  const width = Math.max(...checks.map(({ title }) => title.length));
  return checks
    .map(({ title, held, first }) => {
      const count = `${held}`.padStart(`${runs}`.length);
      const said = first ? `   ${first.fault.because}` : '';
      return `${first ? '✗' : '✓'} ${title.padEnd(width)}   ${count} of ${runs}${said}\n`;
    })
    .join('');
}

/** The first run that broke a check, as its decisions: it opens without the program. What is too long for a link becomes a file. */
function whereToWatch(
  { exercise, base, context, host }: Attempt,
  checks: readonly StressTestCheck[],
  code?: string,
): string {
  const first = checks.find(({ first }) => first)?.first;
  if (first === undefined) return '';
  const { catalogue } = context;
  const run = { ...toWatch(first.scenario, first.fault), ...(code && { code: withoutHeading(code) }) };
  const scenario = checkScenario(run, catalogue);
  if (!scenario.ok) return `  This run can't be shown: ${scenario.problem.sentence}\n`;
  const link = `${base}${writeLink(scenario.value, {}, catalogue)}`;
  if (['qr', 'chat'].includes(linkClass(link.length))) return `  Watch it: ${link}\n`;
  const world = findWorld(catalogue, scenario.value.world);
  if (!world.ok) throw new Error(world.problem.sentence);
  const file = `${exercise.id}.run.json`;
  writeFileSync(resolve(host.folder, file), exportScenario(scenario.value, world.value));
  return `  Watch it: open any scenario on the page, and drop the file ${file} there\n`;
}
