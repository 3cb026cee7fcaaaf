import { createServer } from 'node:http';
import { connect } from 'node:net';
import process from 'node:process';
import type { Checked } from '../../simulation/scenarios/types.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { listen, refuseTakenPort, sendError } from './http.ts';
import { createPageHandlers, isIndexPath } from './staticFiles.ts';

type PageServerOptions = {
  readonly pageFolder: string;
  readonly port: number;
  /** URL of the published site, if links should lead there. */
  readonly site?: string;
  /** Runs once the port is ours, so that nobody waits for a build only to learn that it is taken. */
  readonly build?: () => void;
};

/** Browsers try `localhost` over IPv6 first, where Vite's development server often listens. */
const isTakenOnIpv6 = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(port, '::1').on('error', () => resolve(false));
    socket.on('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });

/** Serves the built page to this computer, without a service worker. Prints its URL, and resolves with it. */
export async function servePage({ pageFolder, port, site = '', build }: PageServerOptions): Promise<Checked<string>> {
  if (port !== 0 && (await isTakenOnIpv6(port))) return refuseTakenPort(port);
  const server = createServer((request, response) => {
    const [path = ''] = (request.url ?? '').split('?');
    try {
      // Another command may have rebuilt the folder since the last request.
      const { serveIndex, serveFile } = createPageHandlers(pageFolder, site, { isMutable: true });
      if (isIndexPath(path)) serveIndex(response);
      else serveFile(path, request, response);
    } catch {
      sendError(response, 503, 'The page’s files can’t be read. Reload when its build has ended, or start it again.');
    }
  });
  const listening = await listen(server, port, '127.0.0.1');
  if (!listening.ok) return listening;
  build?.();
  const url = `http://localhost:${listening.value}/`;
  process.stdout.write(`Lockstep is at ${url} until you press Ctrl+C.\n`);
  return accept(url);
}
