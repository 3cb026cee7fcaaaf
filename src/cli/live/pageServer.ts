import { createServer } from 'node:http';
import process from 'node:process';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { listen, sendError } from './http.ts';
import { createPageHandlers, isIndexPath } from './staticFiles.ts';

type PageServerOptions = {
  readonly pageFolder: string;
  readonly port: number;
  /** URL of the published site, if links should lead there. */
  readonly site?: string;
  /** Runs once the port is ours, so that nobody waits for a build only to learn that it is taken. */
  readonly build?: () => void;
};

/** Serves the built page to this computer, without a service worker. Prints its URL, and resolves with it. */
export async function servePage({ pageFolder, port, site = '', build }: PageServerOptions): Promise<Checked<string>> {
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
