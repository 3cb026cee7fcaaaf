import process from 'node:process';
import type { Readable } from 'node:stream';
import type { AnalysisWorker } from '../analysis/pool.ts';
import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import type { UnansweredQuestionError } from '../simulation/scenarios/recordedRule.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { describeValue, didYouMean, oneOf, refuse } from '../simulation/scenarios/validation.ts';
import { catalogue as released } from '../worlds/released.ts';
import { compareCommand } from './compareCommand.ts';
import { type Command, type Context, RULE_IS_OPEN, type RuleHost } from './context.ts';
import { exerciseCommand } from './exerciseCommand.ts';
import { linkCommand, openCommand } from './linkCommands.ts';
import { logsCommand } from './logsCommand.ts';
import { nodeWorkers } from './nodeWorkers.ts';
import { readWords } from './options.ts';
import { type Sink, write } from './output.ts';
import { runCommand } from './runCommand.ts';
import { savedCommand } from './savedCommand.ts';
import { searchCommand } from './searchCommand.ts';
import { shrinkCommand } from './shrinkCommand.ts';
import { sweepCommand } from './sweepCommand.ts';
import { tellCommand } from './tellCommand.ts';
import { weakCommand } from './weakCommand.ts';
import { whyCommand } from './whyCommand.ts';
import { worldsCommand } from './worldsCommand.ts';

/** What the command line stands on; all but the worker's address falls back to this process's own. */
export type Surroundings = {
  /** The bundled `analysis/nodeWorker.ts`. */
  readonly workerUrl?: URL;
  readonly createWorker?: () => AnalysisWorker;
  readonly ruleHost?: RuleHost;
  /** How people call the command line. */
  readonly call?: string;
  /** What the same call also understands, and others perform. */
  readonly others?: readonly Pick<Command, 'name' | 'usage' | 'sentence'>[];
  readonly catalogue?: Catalogue;
  readonly stdin?: Readable;
  readonly stdout?: Sink;
  readonly stderr?: Sink;
};

export const COMMANDS: readonly Command[] = [
  worldsCommand,
  runCommand,
  compareCommand,
  tellCommand,
  whyCommand,
  sweepCommand,
  searchCommand,
  shrinkCommand,
  savedCommand,
  weakCommand,
  linkCommand,
  openCommand,
  logsCommand,
  exerciseCommand,
];

const BAD_INPUT = 2;

/** A sentence about a name that the catalogue doesn't have, without a guess which one was meant. */
const IS_LISTED = /there is no (?:scenario|parameter) [^?]+$/;

/**
 * Runs one command line. Exit status: 0 the run ended, promises kept or not; 1 as the command says, and where a promise broke and
 * `--fail-on-broken` was asked; 2 bad input, with one line on standard error that says what, where and what was expected.
 */
export async function main(argv: readonly string[], surroundings: Surroundings = {}): Promise<number> {
  const { stdout = process.stdout, stderr = process.stderr } = surroundings;
  const outcome = await perform(argv, surroundings, stdout, stderr);
  if (outcome.ok) return outcome.value;
  const sentence = outcome.problem.sentence.replace(/\s+/g, ' ');
  stderr.write(`${sentence}${IS_LISTED.test(sentence) ? ' (the command "worlds" lists them all)' : ''}\n`);
  return BAD_INPUT;
}

async function perform(
  argv: readonly string[],
  surroundings: Surroundings,
  stdout: Sink,
  stderr: Sink,
): Promise<Checked<number>> {
  const { call = 'npm run --silent sim --', others = [] } = surroundings;
  const [name = 'help', ...rest] = argv;
  if (['help', '--help', '-h'].includes(name) || rest.includes('--help')) {
    await write(stdout, help(call, [...COMMANDS, ...others]));
    return { ok: true, value: 0 };
  }
  const command = COMMANDS.find((candidate) => candidate.name === name);
  if (command === undefined) {
    const names = [...[...COMMANDS, ...others].map((candidate) => candidate.name), 'help'];
    const guess = didYouMean(name, names) || `: expected ${oneOf(names)}`;
    return refuse('command', `there is no command ${describeValue(name)}${guess}`);
  }
  const words = readWords(rest, name, command.options);
  if (!words.ok) return words;
  const context: Context = {
    words: words.value,
    catalogue: surroundings.catalogue ?? released,
    createWorker: surroundings.createWorker ?? nodeWorkers(() => workerUrlOf(surroundings)),
    stdin: surroundings.stdin ?? process.stdin,
    stdout,
    stderr,
    ruleHost: surroundings.ruleHost,
  };
  try {
    return await command.run(context);
  } catch (error) {
    if ((error as Partial<UnansweredQuestionError> | undefined)?.question === undefined) throw error;
    return refuse('SCENARIO', RULE_IS_OPEN);
  }
}

function workerUrlOf({ workerUrl }: Surroundings): URL {
  if (workerUrl === undefined) throw new Error('no worker was bundled: expected its address as workerUrl');
  return workerUrl;
}

function help(call: string, commands: readonly Pick<Command, 'usage' | 'sentence'>[]): string {
  const lines = commands.map(({ usage, sentence }) => `  ${usage}\n      ${sentence}\n`);
  return `Lockstep in a terminal. Use: ${call} COMMAND …

${lines.join('')}
SCENARIO is the id of a library scenario, a JSON file, - for standard input, or a link.
Values of --set and --vary: 0.5, true, exponential; a list as 3~5~8 (none for the empty one).
Exit status: 0 the run ended; 1 search found a broken promise, shrink, saved or weak found none, or one broke and
--fail-on-broken was asked; 2 bad input.
`;
}
