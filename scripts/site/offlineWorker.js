// @ts-nocheck A service worker has other globals than the page.

/*
 * Precaches the whole site, so that later visits need no network. The build prepends VERSION, FILES and FORWARD
 * (`scripts/site/offline.ts`). This file must always stay at its URL: to retire it, publish a worker that unregisters
 * itself.
 */

const SCOPE = self.registration.scope;

/** All copies of the site on an origin share one cache storage. A URL has no spaces, so no prefix matches another. */
const CACHE_PREFIX = `lockstep@${SCOPE} `;
const CACHE = CACHE_PREFIX + VERSION;

/** A browser may still have a legacy cache, named after its version alone. Its worker deletes any cache with this prefix. */
const LEGACY_PREFIX = 'lockstep ';

const PAGE = 'index.html';
const PREVIEW_PAGE = /^s\/[\w-]+\/?(index\.html)?$/;
const STATIC_PAGE = /^failures(\/[\w-]+\/[\w-]+)?(\/|\/index\.html)?$/;

/** Our responses never vary by request header or query string, whatever the host's Vary header says. */
const MATCH_OPTIONS = { ignoreVary: true, ignoreSearch: true };

/** Limited, because the page itself may need the network too. */
const MAX_CONCURRENT_FETCHES = 4;

self.addEventListener('install', (event) => event.waitUntil(precache().then(skipWaitingIfOnlyStaticPages)));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  // A `no-store` request wants the host's current version.
  if (request.method !== 'GET' || request.cache === 'no-store' || !request.url.startsWith(SCOPE)) return;
  // The page's routes are in the fragment. Any other path that isn't one of our files belongs to the host.
  const file = getFile(request.url);
  // A reload activates a downloaded version. The app sees to that itself, but a static page has no script.
  const isReload = request.mode === 'navigate' && request.cache === 'no-cache';
  if (isReload && STATIC_PAGE.test(file)) self.registration.waiting?.postMessage('renew');
  if (FILES.includes(file) || file.startsWith('assets/')) event.respondWith(respond(file, request));
  else if (request.mode === 'navigate' && PREVIEW_PAGE.test(file)) event.respondWith(fetch(request).catch(forward));
  else if (request.mode === 'navigate' && STATIC_PAGE.test(file))
    event.respondWith(fetch(request).catch(() => redirectToApp(file)));
});
self.addEventListener('message', (event) => {
  if (event.data === 'renew') self.skipWaiting();
  // After a hard reload, no service worker controls the page.
  if (event.data === 'claim') event.waitUntil(self.clients.claim());
  // The browser, or an older copy of the site, may have deleted the cache.
  if (event.data === 'refill') event.waitUntil(refill(event.ports[0]));
});

const getFile = (url) => url.slice(SCOPE.length).replace(/[?#].*/, '') || PAGE;
const isAtStaticPage = ({ url }) => STATIC_PAGE.test(getFile(url));

/** A static page can't offer the update, and has no run to lose. */
async function skipWaitingIfOnlyStaticPages() {
  const tabs = (await self.clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(SCOPE));
  if (tabs.length > 0 && tabs.every(isAtStaticPage)) self.skipWaiting();
}

async function activate() {
  await deleteOldCaches();
  await self.clients.claim();
  await reloadBlankStaticPages();
}

/** A legacy cache's worker answers every navigation with the app, which stays blank at a static page's address. */
async function reloadBlankStaticPages() {
  const followsLegacyWorker = (await caches.keys()).some((name) => name.startsWith(LEGACY_PREFIX));
  if (!followsLegacyWorker) return;
  const tabs = (await self.clients.matchAll()).filter(isAtStaticPage);
  // Not awaited, because the navigation waits for the activation. With its fragment, the tab would only scroll.
  for (const tab of tabs) tab.navigate(tab.url.replace(/#.*/, ''));
}

/** Answers whether the cache is complete afterwards. */
const refill = (port) =>
  precache().then(
    () => port.postMessage(true),
    () => port.postMessage(false),
  );

/** Adds the files that the cache lacks. The page comes last, so a cache that has it was filled completely. */
async function precache() {
  try {
    const cache = await caches.open(CACHE);
    const cached = new Set((await cache.keys()).map(({ url }) => url));
    const missing = FILES.filter((file) => !cached.has(SCOPE + file));
    const page = missing.includes(PAGE) ? await fetchPage() : undefined;
    const queue = missing.filter((file) => file !== PAGE);
    const drainQueue = async () => {
      for (let file = queue.pop(); file !== undefined; file = queue.pop()) await cache.put(file, await fetchFile(file));
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_FETCHES }, drainQueue));
    if (page) await cache.put(PAGE, page);
  } catch (error) {
    if (error.name === 'QuotaExceededError') await caches.delete(CACHE);
    throw error;
  }
}

/** During or after a deployment, the host may serve another version's page. */
async function fetchPage() {
  const page = await fetchFile(PAGE);
  const foreign = (await page.clone().text()).match(/assets\/[\w.-]+/g)?.find((file) => !FILES.includes(file));
  if (foreign) throw new Error(`${PAGE} is of another version: it names ${foreign}`);
  return page;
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

/** Deletes this copy's old files. Keeps the previous complete version, because an open tab may still need it. */
async function deleteOldCaches() {
  const names = (await caches.keys()).filter(
    (name) => name !== CACHE && (name.startsWith(CACHE_PREFIX) || name.startsWith(LEGACY_PREFIX)),
  );
  const pages = await Promise.all(names.map((cacheName) => caches.match(PAGE, { ...MATCH_OPTIONS, cacheName })));
  const previous = names.findLast((_, index) => pages[index]);
  for (const name of names.filter((one) => one !== previous))
    await (name.startsWith(CACHE_PREFIX) ? caches.delete(name) : deleteOwnFiles(name));
}

/** A legacy cache may hold several copies of the site, also one in a folder below this one. */
async function deleteOwnFiles(name) {
  const cache = await caches.open(name);
  const requests = await cache.keys();
  const own = requests.filter(({ url }) => url.startsWith(SCOPE) && /^(assets\/)?[^/]*$/.test(url.slice(SCOPE.length)));
  if (own.length > 0 && own.length === requests.length) await caches.delete(name);
  else await Promise.all(own.map((request) => cache.delete(request, MATCH_OPTIONS)));
}

/** A scenario's preview page only redirects, which also works offline. */
const forward = () =>
  new Response(`<!doctype html><script>${FORWARD}</script>`, { headers: { 'Content-Type': 'text/html' } });

/** The static pages are not cached. Offline, the app has the same text at the same path. */
const redirectToApp = (file) => Response.redirect(`${SCOPE}#/${file.replace(/\/(index\.html)?$/, '')}`);

async function respond(file, request) {
  const current = await caches.match(file, { ...MATCH_OPTIONS, cacheName: CACHE });
  if (current) return current;
  const older = await caches.match(file, MATCH_OPTIONS);
  if (!older) return fetch(request);
  // A name without a content hash may have new content by now.
  return file.startsWith('assets/') ? older : fetch(request).catch(() => older);
}
