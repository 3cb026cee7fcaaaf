import { relative, resolve } from 'node:path';
import process from 'node:process';
import { redactSecrets } from '#common/utils/trainerLink.ts';
import { hasLogName } from '#tools/log-parser/file/isLog.ts';
import { describeOtherFiles } from '#tools/log-parser/formats/omission.ts';
import { COMMAND_TABLE } from '../commandTable.ts';
import { formatCommandHelp } from '../help.ts';
import { LogFolder } from '../logFolder.ts';
import { getOptionNames, parseCommandArgs, parseIntegerOption } from '../options.ts';
import { type LogFileResult, readWatchedFile } from '../watchedFile.ts';
import { openInBrowser } from './browser.ts';
import { listen } from './http.ts';
import { toSiteBaseUrl } from './site.ts';
import { createWatchServer } from './watchServer.ts';

const EXIT_BAD_INPUT = 2;
const POLL_INTERVAL_MS = 300;
/** Scanning a large folder is slow, so wait at least this many times the last scan's duration. */
const POLL_BACKOFF_FACTOR = 10;

export type WatchCommandEnvironment = {
  readonly pageFolder: string;
  /** Builds the page if it is missing. */
  readonly build?: () => void;
  /** The command as users type it, for the help text. */
  readonly commandPrefix: string;
  /** The working directory, against which the watched folder is resolved. */
  readonly folder?: string;
  /** URL of the published site. */
  readonly homepage?: string;
};

/** @public `scripts/bundle.mjs` calls it, to notice options that npm has kept. */
export const listOptionNames = (): string[] => getOptionNames(COMMAND_TABLE.watch.options);

/** Watches a folder and plays each new log, until terminated. Returns an exit status if it did not start. */
export async function main(argv: readonly string[], environment: WatchCommandEnvironment): Promise<number | undefined> {
  const { pageFolder, build, commandPrefix, homepage, folder: cwd = process.cwd() } = environment;
  const fail = (sentence: string) => {
    process.stderr.write(`${redactSecrets(sentence)}\n`);
    return EXIT_BAD_INPUT;
  };
  const args = parseCommandArgs(argv, 'watch', COMMAND_TABLE.watch.options);
  if (!args.ok) return fail(args.problem.sentence);
  const { values, flags, operands } = args.value;
  if (flags.has('--help')) {
    process.stdout.write(formatCommandHelp('watch', commandPrefix));
    return 0;
  }
  const [name, ...extraOperands] = operands;
  if (name === undefined || extraOperands.length > 0)
    return fail('watch expects one folder, such as the one of your tests');
  const port = parseIntegerOption('--port', values.get('--port') ?? '4322', 0, 65_535);
  if (!port.ok) return fail(port.problem.sentence);
  const path = resolve(cwd, name);
  const folder = new LogFolder(path);
  const existingFiles = folder.scan(Date.now());
  if (existingFiles === undefined) return fail(`${JSON.stringify(name)} is no folder that can be read`);

  build?.();
  const { server, publishLog } = createWatchServer({
    pageFolder,
    site: toSiteBaseUrl(homepage) ?? '',
    keepJobNames: flags.has('--keep-names'),
  });
  const listening = await listen(server, port.value, '127.0.0.1');
  if (!listening.ok) return fail(listening.problem.sentence);
  const url = `http://localhost:${listening.value}/`;
  process.stdout.write(`Each new log in ${name} plays at ${url} until you press Ctrl+C.\n`);

  const report = (file: string, { log, sentence, details }: LogFileResult) => {
    if (sentence !== undefined) process.stdout.write(`${relative(path, file)}: ${sentence}\n`);
    if (details !== undefined) process.stderr.write(`${details}\n`);
    if (log !== undefined) publishLog(log);
  };
  const latest = reportLatest(existingFiles, report);
  const leftOut = existingFiles
    .filter((file) => file !== latest && hasLogName(file))
    .map((file) => relative(path, file));
  if (latest && leftOut.length > 0)
    process.stdout.write(`${describeOtherFiles(relative(path, latest), leftOut.reverse())}\n`);
  openInBrowser(url, () => {});
  pollFolder(folder, name, (file) => report(file, readWatchedFile(file)));
  return undefined;
}

/** Of the files that existed at startup, only the latest log is reported. Returns its path. */
function reportLatest(
  files: readonly string[],
  report: (file: string, result: LogFileResult) => void,
): string | undefined {
  for (const file of files.toReversed()) {
    const result = readWatchedFile(file);
    if (result.log === undefined) continue;
    report(file, result);
    return file;
  }
  return undefined;
}

function pollFolder(folder: LogFolder, name: string, onFile: (file: string) => void, wasGone = false): void {
  const startedMs = performance.now();
  const files = folder.scan(Date.now());
  // Only the scan counts: reading one large log must not delay the next.
  const tookMs = performance.now() - startedMs;
  const isGone = files === undefined;
  if (isGone !== wasGone)
    process.stdout.write(isGone ? `${name} is gone. Its logs play again when it is back.\n` : `${name} is back.\n`);
  for (const file of files ?? []) onFile(file);
  setTimeout(() => pollFolder(folder, name, onFile, isGone), Math.max(POLL_INTERVAL_MS, tookMs * POLL_BACKOFF_FACTOR));
}
