import { networkInterfaces, release } from 'node:os';
import process from 'node:process';
import { renderUnicodeCompact } from 'uqr';
import { redactSecrets } from '#common/utils/trainerLink.ts';
import { COMMAND_TABLE } from '../commandTable.ts';
import { formatCommandHelp } from '../help.ts';
import { getOptionNames, parseCommandArgs, parseIntegerOption } from '../options.ts';
import { rankAddresses } from './addresses.ts';
import { openInBrowser } from './browser.ts';
import { createSecret } from './guards.ts';
import { listen } from './http.ts';
import { getSecretPath, readSecret, writeSecret } from './secretFile.ts';
import { createLiveServer, type LiveServerOptions } from './server.ts';
import { toSiteBaseUrl } from './site.ts';

const EXIT_BAD_INPUT = 2;

export type LiveCommandEnvironment = Pick<LiveServerOptions, 'getPackage'> & {
  readonly pageFolder: string;
  /** Builds the page if it is missing or out of date. */
  readonly build?: () => void;
  /** The command as users type it, for the help text. */
  readonly commandPrefix: string;
  /** URL of the published site, unless `--site` overrides it. */
  readonly homepage?: string;
};

/** @public `scripts/bundle.mjs` calls it, to notice options that npm has kept. */
export const listOptionNames = (): string[] => getOptionNames(COMMAND_TABLE.live.options);

/** Starts the live server, which runs until terminated. Returns an exit status if it did not start. */
export async function main(argv: readonly string[], environment: LiveCommandEnvironment): Promise<number | undefined> {
  const { pageFolder, build, commandPrefix, homepage, getPackage } = environment;
  const fail = (message: string) => {
    process.stderr.write(`${redactSecrets(message)}\n`);
    return EXIT_BAD_INPUT;
  };
  const args = parseCommandArgs(argv, 'live', COMMAND_TABLE.live.options);
  if (!args.ok) return fail(args.problem.sentence);
  const { values, flags, operands } = args.value;
  if (flags.has('--help')) {
    process.stdout.write(formatCommandHelp('live', commandPrefix));
    return 0;
  }
  if (operands.length > 0) return fail(`live got ${JSON.stringify(operands[0])}: expected only options`);
  const port = parseIntegerOption('--port', values.get('--port') ?? '4321', 1, 65_535);
  if (!port.ok) return fail(port.problem.sentence);
  const url = values.get('--url');
  if (url !== undefined && !(/^https?:\/\//.test(url) && URL.canParse(url)))
    return fail(`--url is ${JSON.stringify(url)}: expected an address that begins with https://`);
  const isMultiSession = flags.has('--many');
  if (isMultiSession && url === undefined) return fail('--many needs --url: expected the address that people open');
  if (isMultiSession && flags.has('--fresh'))
    return fail('--fresh does not go with --many: there, each trainer starts a new workshop at /lead');
  const published = values.get('--site');
  const site = toSiteBaseUrl(published ?? (isMultiSession ? url : homepage));
  if (published !== undefined && site === undefined)
    return fail(`--site is ${JSON.stringify(published)}: expected an address that begins with https://`);

  build?.();
  const host = values.get('--host') ?? '0.0.0.0';
  const publicHost = url === undefined ? undefined : new URL(url).host;
  const serve = (options: Pick<LiveServerOptions, 'secret' | 'addresses' | 'onNewSecret'>) =>
    listen(createLiveServer({ pageFolder, publicHost, site, getPackage, ...options }), port.value, host);
  if (isMultiSession) {
    const address = toSiteBaseUrl(url)!;
    const listening = await serve({ addresses: [address] });
    if (!listening.ok) return fail(listening.problem.sentence);
    process.stdout.write(`Each trainer begins a workshop here: ${address}lead\n`);
    return undefined;
  }
  const found = host === '0.0.0.0' ? rankAddresses(networkInterfaces()) : [host];
  const addresses =
    url === undefined
      ? found.map((address) => `http://${toUrlHost(address)}:${port.value}`)
      : [url.replace(/\/+$/, '')];
  const secretPath = getSecretPath(port.value);
  const savedSecret = flags.has('--fresh') ? undefined : readSecret(secretPath);
  let secret = savedSecret ?? createSecret();
  const adoptSecret = (next: string) => {
    secret = next;
    if (!writeSecret(secretPath, next))
      process.stderr.write(
        `${secretPath} can’t be written, so a restart won’t resume this workshop. Set XDG_STATE_HOME to a folder of yours.\n`,
      );
  };
  const listening = await serve({ secret, addresses, onNewSecret: adoptSecret });
  if (!listening.ok) return fail(listening.problem.sentence);
  // Only now, so that a command that fails leaves a running workshop's secret alone.
  if (savedSecret === undefined) adoptSecret(secret);
  process.stdout.write(formatJoinInstructions(addresses));
  const getProjectorUrl = () =>
    `http://${host === '0.0.0.0' ? 'localhost' : toUrlHost(host)}:${port.value}/#lead=${secret}`;
  const openProjector = () => openInBrowser(getProjectorUrl(), () => printProjectorUrl(getProjectorUrl()));
  if (savedSecret === undefined) openProjector();
  else {
    // A second tab would take control from the projected one.
    process.stdout.write(
      `The last workshop goes on. To start a new one: ${commandPrefix} --fresh\nAn open screen reconnects by itself.\n`,
    );
    if (!process.stdin.isTTY) printProjectorUrl(getProjectorUrl());
  }
  if (process.stdin.isTTY) {
    process.stdout.write('If the screen isn’t open, press Enter.\n');
    process.stdin.on('data', openProjector).on('error', () => {});
  }
  return undefined;
}

/** IPv6 addresses need brackets in a URL. */
const toUrlHost = (host: string): string => (host.includes(':') ? `[${host}]` : host);

function formatJoinInstructions([best, ...others]: readonly string[]): string {
  if (best === undefined)
    return '\nThis computer is in no network, so no phone can come in. Join a Wi-Fi, and start again.\n\n';
  const lines = [`Everyone:            ${best}`, ...others.map((other) => `If it doesn’t open:  ${other}`)];
  if (/microsoft/i.test(release()))
    lines.push(
      'Phones can’t reach a server in WSL. Run the same command in PowerShell instead. If it blocks npx or npm, type npx.cmd or npm.cmd.',
    );
  return `\n${renderUnicodeCompact(best, { border: 2 })}\n\n${lines.join('\n')}\n\n`;
}

/** The URL contains the presenter's secret, so it is only printed if there is no other way to open it. */
const printProjectorUrl = (address: string) =>
  process.stdout.write(`Open the screen here, and show this address to nobody:\n${address}\n\n`);
