// @ts-nocheck A service worker has other globals than the page.

/*
 * Precaches the whole site, so that later visits need no network. The build prepends VERSION, FILES and FORWARD
 * (`scripts/offline.ts`). This file must always stay at its URL: to retire it, publish a worker that unregisters
 * itself.
 */

const CACHE = `lockstep ${VERSION}`;

/** Our responses never vary by request header or query string, whatever the host's Vary header says. */
const MATCH_OPTIONS = { ignoreVary: true, ignoreSearch: true };

/** Limited, because the page itself may need the network too. */
const MAX_CONCURRENT_FETCHES = 4;

self.addEventListener('install', (event) => event.waitUntil(precache()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches().then(() => self.clients.claim())));
self.addEventListener('fetch', (event) => {
  const { method, mode, cache, url } = event.request;
  // A `no-store` request wants the host's current version.
  const isCacheable = method === 'GET' && cache !== 'no-store' && url.startsWith(self.registration.scope);
  const isPicture = mode === 'navigate' && url.endsWith('.png');
  if (isCacheable && !isPicture) event.respondWith(respond(event.request));
});
self.addEventListener('message', (event) => {
  if (event.data === 'renew') self.skipWaiting();
  // After a hard reload, no service worker controls the page.
  if (event.data === 'claim') event.waitUntil(self.clients.claim());
});

/** All or nothing: a version with a missing file would fail later, offline. */
async function precache() {
  try {
    const cache = await caches.open(CACHE);
    const queue = [...FILES];
    const drainQueue = async () => {
      for (let file = queue.pop(); file !== undefined; file = queue.pop()) await cache.put(file, await fetchFile(file));
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_FETCHES }, drainQueue));
    // During a deployment, the host may still serve the previous version's index.html.
    const page = await (await cache.match('index.html')).text();
    const foreign = page.match(/assets\/[\w.-]+/g)?.find((file) => !FILES.includes(file));
    if (foreign) throw new Error(`index.html is of another version: it names ${foreign}`);
  } catch (error) {
    if (error.name === 'QuotaExceededError') await caches.delete(CACHE);
    throw error;
  }
}

/** Files under `assets/` have content hashes in their names, so any cached copy can be reused. */
async function fetchFile(file) {
  const isHashed = file.startsWith('assets/');
  const cached = isHashed && (await caches.match(file, MATCH_OPTIONS));
  if (cached && isValidResponse(file, cached)) return cached;
  const response = await fetch(file, { cache: isHashed ? 'default' : 'no-cache' });
  if (!isValidResponse(file, response)) throw new Error(`${file} could not be fetched: ${response.status}`);
  // A redirected response can't be used for a navigation, and some hosts redirect `index.html` to its folder.
  return response.redirected ? new Response(response.body, response) : response;
}

/** Some hosts respond with index.html when a file is missing. */
const isValidResponse = (file, response) =>
  response.ok && /html/.test(response.headers.get('Content-Type')) === file.endsWith('.html');

/** Keeps the previous version, because an open tab may still need its files. */
async function deleteOldCaches() {
  const versions = (await caches.keys()).filter((name) => name.startsWith('lockstep '));
  for (const name of versions.filter((one) => one !== CACHE).slice(0, -1)) await caches.delete(name);
}

/** A scenario's preview page only redirects, which needs no network. */
const isPreviewPage = ({ mode, url }) =>
  mode === 'navigate' && /^s\/[\w-]+\/?(index\.html)?([?#]|$)/.test(url.slice(self.registration.scope.length));

async function respond(request) {
  if (isPreviewPage(request))
    return new Response(`<!doctype html><script>${FORWARD}</script>`, { headers: { 'Content-Type': 'text/html' } });
  const file = request.mode === 'navigate' ? 'index.html' : request;
  const cached =
    (await caches.match(file, { ...MATCH_OPTIONS, cacheName: CACHE })) ?? (await caches.match(file, MATCH_OPTIONS));
  return cached ?? fetch(request);
}
