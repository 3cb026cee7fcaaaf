import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename, join } from 'node:path';
import sirv from 'sirv';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { createSecret, deriveSessionName } from './guards.ts';
import { sendError } from './http.ts';

export const SERVER_FULL_MESSAGE = 'All places for workshops are taken. Try again later.';
const BAD_NAME_MESSAGE =
  'No workshop has this address. Compare it with the one on the screen, which ends in 12 letters and digits.';

type FileHandler = (path: string, request: IncomingMessage, response: ServerResponse) => void;

const STATIC_PAGE_WITHOUT_SLASH = /^\/failures(\/[\w-]+\/[\w-]+)?$/;

/** Serves the build's files. Adds the trailing slash that a static page's relative links need. */
function createFileServer(pageFolder: string, isMutable: boolean) {
  const files = sirv(pageFolder, { etag: true, gzip: true, dev: isMutable });
  return (request: IncomingMessage, response: ServerResponse, onNotFound?: () => void): void => {
    const [path = ''] = (request.url ?? '').split('?');
    // The redirect is relative, because a proxy may serve the site under a sub-path.
    if (STATIC_PAGE_WITHOUT_SLASH.test(path)) response.writeHead(302, { Location: `./${basename(path)}/` }).end();
    else files(request, response, onNotFound);
  };
}

const readIndex = (pageFolder: string): string => readFileSync(join(pageFolder, 'index.html'), 'utf8');

export const readBuildId = (pageFolder: string): string | undefined =>
  /<meta name="build" content="([\w.-]+)"/.exec(readIndex(pageFolder))?.[1];

/**
 * Replaces the service worker of a static copy that this address served earlier. A 404 would leave that worker in
 * place, and its cached page joins no room. A tab that has just opened the join address loads it again.
 */
const UNREGISTERING_WORKER = `
self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(unregister()));
async function unregister() {
  await self.registration.unregister();
  for (const tab of await self.clients.matchAll())
    if (tab.url === self.registration.scope && tab.visibilityState === 'visible') tab.navigate(tab.url);
}`;

/**
 * Serves the built page. If it should join a live session, the session's name is injected into `index.html`. With
 * `isMutable`, each request looks its file up on disk, and browsers must revalidate their copy.
 */
export function createPageHandlers(pageFolder: string, site: string, { isMutable = false, hasPackage = false } = {}) {
  const packageTag = hasPackage ? `<meta name="package" content="${packageFile}">` : '';
  const index = readIndex(pageFolder).replace('<title>', `${packageTag}<title>`);
  const files = createFileServer(pageFolder, isMutable);
  return {
    serveIndex(response: ServerResponse, name?: string): void {
      const attributes = `${name === undefined ? '' : `data-live="${name}" `}data-site="${site}"`;
      response
        .writeHead(200, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-cache' })
        .end(index.replace('<html ', `<html ${attributes} `));
    },
    serveFile(
      path: string,
      request: IncomingMessage,
      response: ServerResponse,
      notFound = 'There is no such file.',
    ): void {
      const sendNotFound = () => sendError(response, 404, notFound);
      // No service worker, because another laptop may have this IP address tomorrow.
      if (path !== '/offline.js') return files(request, response, sendNotFound);
      const isUpdateCheck = request.headers['service-worker'] === 'script';
      if (!isUpdateCheck) return sendNotFound();
      response
        .writeHead(200, { 'Content-Type': 'text/javascript', 'Cache-Control': 'no-store' })
        .end(UNREGISTERING_WORKER);
    },
  };
}

export const isIndexPath = (path: string) => path === '/' || path === '/index.html';

/** File handler for a presenter's laptop, whose page joins the only live session. */
export function createSingleSessionFileHandler(
  pageFolder: string,
  site: string,
  getName: () => string | undefined,
  hasPackage: boolean,
): FileHandler {
  const { serveIndex, serveFile } = createPageHandlers(pageFolder, site, { hasPackage });
  return (path, request, response) =>
    isIndexPath(path) ? serveIndex(response, getName()) : serveFile(path, request, response);
}

/**
 * File handler for a shared host, where each live session's URL ends with its name. `/lead` redirects to a new URL with
 * the presenter's secret in the fragment; the server stores neither. The page at `/` joins no session.
 */
export function createMultiSessionFileHandler(
  pageFolder: string,
  site: string,
  hasCapacity: () => boolean,
  hasPackage: boolean,
): FileHandler {
  const { serveIndex, serveFile } = createPageHandlers(pageFolder, site, { hasPackage });
  const redirect = (response: ServerResponse, to: string) =>
    response.writeHead(303, { Location: to, 'Cache-Control': 'no-store' }).end();
  return (path, request, response) => {
    if (isIndexPath(path)) return serveIndex(response);
    if (path === '/lead') {
      if (!hasCapacity()) return sendError(response, 503, SERVER_FULL_MESSAGE);
      const secret = createSecret();
      return redirect(response, `./${deriveSessionName(secret)}#lead=${secret}`);
    }
    const [, typed, slash] = /^\/([0-9a-z]{12})(\/?)$/.exec(path.toLowerCase()) ?? [];
    if (typed === undefined)
      return serveFile(path, request, response, /^\/[^./]+\/?$/.test(path) ? BAD_NAME_MESSAGE : undefined);
    // Names have no letters that look like digits.
    const name = typed.replaceAll('o', '0').replace(/[il]/g, '1');
    if (slash || name !== typed) return redirect(response, `${slash ? '..' : '.'}/${name}`);
    serveIndex(response, name);
  };
}
