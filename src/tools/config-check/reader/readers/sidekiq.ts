import { isSidekiqConfig, type ParsedFile } from '../parseFile.ts';
import {
  expandVariable,
  getProgram,
  listCommands,
  type ShellCommand,
  splitScript,
  type Variables,
  type Word,
} from '../shell.ts';
import type { Field, FieldValue } from '../types.ts';
import { absentValue, readValue } from '../values.ts';
import { includesUnseenText, readConfiguredTimeout } from './sidekiqConfig.ts';

/* Sidekiq's shutdown timeout, by its lib/sidekiq/cli.rb: the last `-t` beats the configuration file. */

const KEY = 'sidekiq -t';

/** Programs that take “sidekiq” as a text or a path, and don't start it. */
const NOT_A_LAUNCHER = /^(echo|printf|cd|mkdir|touch|rm|cp|ln|chown|chmod|grep|pgrep|pkill|tail|test|\[+)$/;

export type SidekiqStart = {
  /** The file that has the arguments. */
  readonly file: string;
  readonly words: readonly Word[];
  /** No file shows the command. */
  readonly isAssumed?: true;
};

function findInCommand(words: readonly Word[]): readonly Word[] | undefined {
  if (NOT_A_LAUNCHER.test(getProgram(words[0]))) return undefined;
  const isOptionValue = (index: number) => /^--?\w[\w-]*$/.test(words[index - 1]?.text ?? '');
  const start = words.findIndex((word, index) => /^sidekiq(swarm)?$/.test(getProgram(word)) && !isOptionValue(index));
  return start < 0 ? undefined : words.slice(start + 1);
}

/** An image's entry point may hand its only argument to a shell. */
export const listContainerCommands = (commandLine: readonly Word[]): ShellCommand[] =>
  commandLine.length === 1 ? splitScript(commandLine[0]!) : listCommands(commandLine);

/** The arguments with which one of the commands starts Sidekiq. Undefined if none does. */
export const findArguments = (commands: readonly ShellCommand[]): readonly Word[] | undefined =>
  commands.map(({ words }) => findInCommand(words)).find((words) => words !== undefined);

/** A variable may hold several arguments. */
export function expandArguments(words: readonly Word[], variables: Variables): readonly Word[] {
  return words
    .flatMap(({ text, line }) => text.split(/=(?=\$)/).map((part) => ({ text: expandVariable(part, variables), line })))
    .flatMap(({ text, line }) => text.split(/\s+/).map((part) => ({ text: part, line })));
}

/** The last value of `-t 25`, `-t25`, `--timeout 25` or `--timeout=25`. */
function findOption(words: readonly Word[], short: string, long: string): Word | undefined {
  const pattern = new RegExp(`^(?:-${short}(.+)?|--${long}(?:=(.*))?)$`);
  const index = words.findLastIndex(({ text }) => pattern.test(text));
  if (index < 0) return undefined;
  const { text, line } = words[index]!;
  const [, attached, assigned] = pattern.exec(text)!;
  return { text: attached ?? assigned ?? words[index + 1]?.text ?? '', line };
}

const getConfigName = ({ words }: SidekiqStart): string => getProgram(findOption(words, 'C', 'config'));

/** A variable that isn't an option's value may hold further options. */
const isUnseenArgument = ({ text }: Word, index: number, words: readonly Word[]): boolean =>
  text.startsWith('$') && !words[index - 1]?.text.startsWith('-');

function findConfigFiles(start: SidekiqStart, files: readonly ParsedFile[]): readonly ParsedFile[] {
  const name = getConfigName(start);
  if (name !== '') return files.filter(({ baseName }) => baseName === name);
  const configs = files.filter(isSidekiqConfig);
  for (const defaultName of ['sidekiq.yml', 'sidekiq.yml.erb']) {
    const found = configs.filter(({ baseName }) => baseName === defaultName);
    if (found.length > 0) return found;
  }
  // An unseen script may name any file.
  return start.isAssumed ? configs : [];
}

export function readSidekiqTimeout(field: Field, start: SidekiqStart, files: readonly ParsedFile[]): FieldValue {
  const timeout = findOption(start.words, 't', 'timeout');
  if (timeout !== undefined) return readValue(field, field.rows[0], { ...timeout, key: KEY, file: start.file });
  const configs = findConfigFiles(start, files);
  const [configured] = configs.flatMap((config) => readConfiguredTimeout(field, config) ?? []);
  if (configured !== undefined && configs.length === 1) return configured;
  const assumeDefault = (source: string) => absentValue(field, KEY, `${source} doesn’t set another timeout`);
  if (configs.length === 0 || configured !== undefined) return assumeDefault(getConfigName(start) || 'sidekiq.yml');
  if (configs.some(includesUnseenText)) return assumeDefault('the configuration’s ERB');
  const hasUnseenArguments = start.isAssumed || start.words.some(isUnseenArgument);
  return hasUnseenArguments ? assumeDefault('the command that starts Sidekiq') : absentValue(field, KEY);
}
