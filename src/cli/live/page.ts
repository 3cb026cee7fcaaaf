import process from 'node:process';
import { parseCommandArgs, parseIntegerOption } from '../options.ts';
import { openInBrowser } from './browser.ts';
import { servePage } from './pageServer.ts';
import { toSiteBaseUrl } from './site.ts';

const formatHelp = (
  commandPrefix: string,
) => `Lockstep shows what happens behind cloud services when many computers work together.
Use: ${commandPrefix} COMMAND

  (no command)    opens the page in your browser (at another port: --port 8080)
  live            leads a workshop: everyone in the room follows on their phone
  watch FOLDER    plays the log of each test run in a folder as soon as it is written
  tell naive      tells a run in sentences
  exercise list   lists the rules that you can write in your own editor
  help            explains all commands
  live --help     explains how to lead a workshop
`;

type PageCommandEnvironment = {
  readonly pageFolder: string;
  /** The command as users type it, for the help text. */
  readonly commandPrefix: string;
  /** URL of the published site. */
  readonly homepage?: string;
};

/** Serves the built page on localhost until terminated. Returns an exit status if it did not start. */
export async function main(
  argv: readonly string[],
  { pageFolder, commandPrefix, homepage }: PageCommandEnvironment,
): Promise<number | undefined> {
  const fail = (message: string) => {
    process.stderr.write(`${message}\n`);
    return 2;
  };
  const args = parseCommandArgs(argv, 'lockstep', ['--port', '--help']);
  if (!args.ok) return fail(args.problem.sentence);
  const { values, flags, operands } = args.value;
  if (flags.has('--help')) {
    process.stdout.write(formatHelp(commandPrefix));
    return 0;
  }
  if (operands.length > 0) return fail(`lockstep got ${JSON.stringify(operands[0])}: expected a command first`);
  const port = parseIntegerOption('--port', values.get('--port') ?? '4321', 0, 65_535);
  if (!port.ok) return fail(port.problem.sentence);

  const url = await servePage({ pageFolder, port: port.value, site: toSiteBaseUrl(homepage) });
  if (!url.ok) return fail(url.problem.sentence);
  openInBrowser(url.value, () => {});
  return undefined;
}
