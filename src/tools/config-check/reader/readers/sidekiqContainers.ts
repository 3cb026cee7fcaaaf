import { isSidekiqConfig, type ParsedFile } from '../parseFile.ts';
import { getProgram, splitScript, type Variables, type Word } from '../shell.ts';
import { expandArguments, findArguments, listContainerCommands, type SidekiqStart } from './sidekiq.ts';

/* Which containers start Sidekiq: in their command, in a given script, or behind an entry point that we can't see. */

export type ContainerCommand = {
  readonly file: string;
  /** Its name and image. A pod's main container has the workload's name too. */
  readonly names: string;
  readonly isMain: boolean;
  readonly commandLine: readonly Word[];
  readonly variables: Variables;
};

const OTHER_PROGRAM =
  /^(puma|g?unicorn|passenger|rackup|rails|rake|celery|shoryuken|karafka|good_job|clockwork|node|npm|yarn|python[\d.]*|java|dotnet|php)$/;
const MONITOR = /exporter|sidekiq[_-]?(web|ui|dashboard|metrics|mon)(?![a-z])/i;
/** Sidekiq's store often has Sidekiq in its name. */
const STORE = /redis|valkey|dragonfly|keydb/i;
const WEB_ROLE = /(?<![a-z])(web|api|server|frontend|puma)(?![a-z])/i;
const WORKER_ROLE = /worker|job|background|queue/i;

/** Earlier commands only prepare. */
const getLastCommand = ({ commandLine }: ContainerCommand) => listContainerCommands(commandLine).at(-1)?.words ?? [];
const mentions = (container: ContainerCommand, pattern: RegExp): boolean =>
  pattern.test(container.names) || getLastCommand(container).some(({ text }) => pattern.test(text));

export const suggestsSidekiq = (container: ContainerCommand): boolean => mentions(container, /sidekiq/i);

export function mayHideSidekiq(container: ContainerCommand): boolean {
  const runsOtherProgram = getLastCommand(container).some((word) => OTHER_PROGRAM.test(getProgram(word)));
  return !runsOtherProgram && !mentions(container, MONITOR) && !STORE.test(container.names);
}

/** The given shell scripts that always start Sidekiq, by their names. */
function indexScripts(files: readonly ParsedFile[]): ReadonlyMap<string, SidekiqStart> {
  const scripts = new Map<string, SidekiqStart>();
  for (const { name, baseName, text } of files) {
    if (!baseName.endsWith('.sh') && !/^#!.*sh\b/.test(text)) continue;
    const commands = splitScript({ text: `${text}\n`, line: 0 });
    const words = findArguments(commands.filter(({ isConditional }) => !isConditional));
    if (words !== undefined) scripts.set(baseName, { file: name, words });
  }
  return scripts;
}

function findVisibleStart(container: ContainerCommand, scripts: ReadonlyMap<string, SidekiqStart>) {
  const commands = listContainerCommands(container.commandLine);
  const own = findArguments(commands);
  if (own !== undefined) return { file: container.file, words: own };
  for (const { words } of commands) {
    const index = words.findIndex((word) => scripts.has(getProgram(word)));
    const script = scripts.get(getProgram(words[index]));
    if (script === undefined) continue;
    const passOn = ({ line }: Word) => words.slice(index + 1).map(({ text }) => ({ text, line }));
    return { ...script, words: script.words.flatMap((word) => (word.text === '$@' ? passOn(word) : word)) };
  }
  return undefined;
}

/** A script that is named after Sidekiq is taken to pass its arguments on. */
function assumeStart(container: ContainerCommand): SidekiqStart {
  const words = getLastCommand(container);
  const script = words.findIndex((word) => /sidekiq/i.test(getProgram(word)));
  return { file: container.file, words: script < 0 ? [] : words.slice(script + 1), isAssumed: true };
}

/** The containers that a given sidekiq.yml most likely belongs to. */
function findLikelyOwners(containers: readonly ContainerCommand[], hasVisibleOwner: boolean) {
  const candidates = containers.filter(mayHideSidekiq);
  const named = candidates.filter(suggestsSidekiq);
  if (named.length > 0 || hasVisibleOwner) return named;
  const workers = candidates.filter((container) => mentions(container, WORKER_ROLE));
  if (workers.length > 0) return workers;
  const mains = candidates.filter((container) => container.isMain && !mentions(container, WEB_ROLE));
  // Among several, nothing says whose file it is.
  return mains.length === 1 ? mains : [];
}

export function findSidekiqStarts(
  containers: readonly ContainerCommand[],
  files: readonly ParsedFile[],
): ReadonlyMap<ContainerCommand, SidekiqStart> {
  const starts = new Map<ContainerCommand, SidekiqStart>();
  const add = (container: ContainerCommand, start: SidekiqStart) =>
    starts.set(container, { ...start, words: expandArguments(start.words, container.variables) });
  const scripts = indexScripts(files);
  for (const container of containers) {
    const start = findVisibleStart(container, scripts);
    if (start !== undefined) add(container, start);
  }
  if (!files.some(isSidekiqConfig)) return starts;
  const others = containers.filter((container) => !starts.has(container));
  for (const container of findLikelyOwners(others, starts.size > 0)) add(container, assumeStart(container));
  return starts;
}
