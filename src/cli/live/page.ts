import process from 'node:process';
import { redactSecrets } from '#common/utils/trainerLink.ts';
import { PAGE_OPTIONS } from '../commandTable.ts';
import { formatOverview } from '../help.ts';
import { parseCommandArgs, parseIntegerOption } from '../options.ts';
import { openInBrowser } from './browser.ts';
import { servePage } from './pageServer.ts';
import { toSiteBaseUrl } from './site.ts';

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
    process.stderr.write(`${redactSecrets(message)}\n`);
    return 2;
  };
  const args = parseCommandArgs(argv, 'lockstep', PAGE_OPTIONS);
  if (!args.ok) return fail(args.problem.sentence);
  const { values, flags, operands } = args.value;
  if (flags.has('--help')) {
    process.stdout.write(formatOverview(commandPrefix, { servesPage: true }));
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
