import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { getRequestKey, isAllowedHost } from './guards.ts';
import { sendError } from './http.ts';
import { createPageHandlers, isIndexPath } from './staticFiles.ts';

const LONG_POLL_TIMEOUT_MS = 25_000;

export type WatchOptions = {
  readonly pageFolder: string;
  /** URL of the published site, or an empty string if there is none. */
  readonly site: string;
  /** Whether the page may put job names in its URL. */
  readonly keepJobNames: boolean;
};

export type WatchServer = {
  readonly server: Server;
  /** Sends a log to all open pages, and to any opened before the next log. */
  readonly publishLog: (log: { readonly name: string; readonly bytes: Uint8Array }) => void;
};

/** Serves the page, and the latest log to same-origin requests only. */
export function createWatchServer({ pageFolder, site, keepJobNames }: WatchOptions): WatchServer {
  const { serveIndex, serveFile } = createPageHandlers(pageFolder, site);
  const waiting = new Set<() => void>();
  // Start from the clock, so that versions don't repeat for a page that stays open across a restart.
  let version = Date.now();
  let latest: { readonly name: string; readonly bytes: Uint8Array } | undefined;

  function handleLogRequest(request: IncomingMessage, response: ServerResponse, clientVersion: string | null): void {
    const respond = () => {
      clearTimeout(timer);
      waiting.delete(respond);
      const isNew = latest !== undefined && clientVersion !== String(version);
      const name = encodeURIComponent(latest?.name ?? '');
      response
        .writeHead(isNew ? 200 : 204, {
          'Content-Type': 'application/octet-stream',
          'Cache-Control': 'no-store',
          'X-Lockstep-Log': `${version} ${name}`,
        })
        .end(isNew ? latest!.bytes : undefined);
    };
    const timer = setTimeout(respond, LONG_POLL_TIMEOUT_MS);
    request.on('close', () => {
      clearTimeout(timer);
      waiting.delete(respond);
    });
    if (clientVersion === null || (latest !== undefined && clientVersion !== String(version))) respond();
    else waiting.add(respond);
  }

  const server = createServer((request, response) => {
    const { headers, method, url = '/' } = request;
    if (!isAllowedHost(headers.host, undefined))
      return sendError(response, 421, 'This server is not known by that name.');
    const [path = '', query] = url.split('?');
    if (isIndexPath(path)) return serveIndex(response, keepJobNames ? 'folder-with-names' : 'folder');
    if (path !== '/watch/log') return serveFile(path, request, response);
    if (getRequestKey(headers, undefined) === undefined)
      return sendError(response, 403, 'Only the page of this server may ask.');
    if (method !== 'GET') return sendError(response, 405, 'Expected GET.');
    handleLogRequest(request, response, new URLSearchParams(query).get('had'));
  });
  return {
    server,
    publishLog(log) {
      latest = log;
      version++;
      for (const respond of [...waiting]) respond();
    },
  };
}
