import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { getRequestKey, isAllowedHost } from './guards.ts';
import { sendError } from './http.ts';
import { createPageHandlers, isIndexPath } from './staticFiles.ts';

const LONG_POLL_TIMEOUT_MS = 25_000;

type Route = {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  handle(request: IncomingMessage, response: ServerResponse, query: URLSearchParams): Promise<void>;
};

type LocalServerOptions = {
  readonly pageFolder: string;
  /** URL of the published site, or an empty string if there is none. */
  readonly site: string;
  /** The page's `data-live`, which tells it what this server offers. */
  readonly name: string;
  readonly routes: readonly Route[];
};

/** The server of `watch` and `build --watch`. It serves the page, and its routes to same-origin requests only. */
export function createLocalServer({ pageFolder, site, name, routes }: LocalServerOptions): Server {
  const { serveIndex, serveFile } = createPageHandlers(pageFolder, site);
  return createServer((request, response) => {
    const { headers, method, url = '/' } = request;
    if (!isAllowedHost(headers.host, undefined))
      return sendError(response, 421, 'This server is not known by that name.');
    const [path = '', query] = url.split('?');
    if (isIndexPath(path)) return serveIndex(response, name);
    const route = routes.find((candidate) => candidate.path === path);
    if (route === undefined) return serveFile(path, request, response);
    if (getRequestKey(headers, undefined) === undefined)
      return sendError(response, 403, 'Only the page of this server may ask.');
    if (method !== route.method) return sendError(response, 405, `Expected ${route.method}.`);
    response.setHeader('Cache-Control', 'no-store');
    // A request that is aborted halfway must not end the command.
    route.handle(request, response, new URLSearchParams(query)).catch((error) => {
      if (!response.headersSent) sendError(response, 500, String(error));
    });
  });
}

/** Lets requests wait for the next version of something. */
export function createLongPoll() {
  const waiting = new Set<() => void>();
  // Start from the clock, so that versions don't repeat for a page that stays open across a restart.
  let version = Date.now();
  return {
    getVersion: () => version,
    /** Also resolves after a timeout, or when the client has gone. */
    wait: (response: ServerResponse) =>
      new Promise<void>((resolve) => {
        const wake = () => {
          clearTimeout(timer);
          waiting.delete(wake);
          resolve();
        };
        const timer = setTimeout(wake, LONG_POLL_TIMEOUT_MS);
        waiting.add(wake);
        response.on('close', wake);
      }),
    notify(): void {
      version++;
      for (const wake of waiting) wake();
    },
  };
}
