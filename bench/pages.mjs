// Built pages in Chromium, and what their own thread does.
import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { preview } from 'vite';
import { openTab, sleep } from './tab.mjs';

export const SLOWDOWN = 4;
const WATCHED_MS = 6_000;
const SIZE = { width: 1_366, height: 650 };

/** What no page can be below: each frame writes a number. */
export const EMPTY_PAGE = `data:text/html,<body><script>
  let count = 0;
  const next = () => { document.body.textContent = String(count++); requestAnimationFrame(next); };
  next();
</script>`;

/**
 * Builds the page of a folder with sources, and serves it.
 * @param {string} root
 * @param {string} outDir
 */
export async function servePage(root, outDir) {
  const args = ['node_modules/vite/bin/vite.js', 'build', '--outDir', outDir, '--emptyOutDir', '--logLevel', 'warn'];
  if (spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' }).status !== 0)
    throw new Error('The page could not be built.');
  const server = await preview({
    root,
    configFile: false,
    logLevel: 'warn',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0, open: false },
  });
  const address = server.httpServer.address();
  const port = typeof address === 'object' ? address?.port : '';
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

export const FRAME_CATEGORIES = ['devtools.timeline', 'disabled-by-default-devtools.timeline'];

/** Tasks of the renderer's main thread that a frame is made of. */
const FRAME_WORK = new Set([
  'FireAnimationFrame',
  'UpdateLayoutTree',
  'Layout',
  'PrePaint',
  'Paint',
  'Layerize',
  'Commit',
]);

/**
 * @typedef {{ name: string, ph: string, ts: number, dur: number, tdur?: number, pid: number, tid: number, args?: { data?: { type?: string } } }} Traced
 * @param {Traced} event
 */
export const processorMs = ({ dur, tdur = dur }) => tdur / 1_000;

/**
 * Work in milliseconds for each frame: what the main thread did from one animation frame to the next.
 * @param {Traced[]} events
 */
export function workByFrame(events) {
  const done = events.filter((event) => event.ph === 'X' && FRAME_WORK.has(event.name)).sort((a, b) => a.ts - b.ts);
  /** @type {number[]} */
  const work = [];
  let endOfLast = 0;
  for (const event of done) {
    // Some tasks are told of twice, one within the other.
    if (event.ts < endOfLast) continue;
    endOfLast = event.ts + event.dur;
    const isNew = event.name === 'FireAnimationFrame';
    if (!isNew && work.length === 0) continue;
    work.push((isNew ? 0 : (work.pop() ?? 0)) + processorMs(event));
  }
  return work;
}

/** @param {Buffer} trace @returns {Traced[]} */
export const eventsOf = (trace) => JSON.parse(trace.toString()).traceEvents;

/** @param {readonly number[]} numbers */
export const p95 = (numbers) =>
  numbers.toSorted((a, b) => a - b)[Math.floor(0.95 * (numbers.length - 1))] ?? Number.NaN;

/**
 * The work of each frame while a scenario plays on a slow processor, in milliseconds, and how many frames there are in a second of playing.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {import('./tab.mjs').Device} device
 */
export async function framesOf(browser, url, device = SIZE) {
  const tab = await openTab(browser, device);
  await tab.go(url);
  if (url !== EMPTY_PAGE) {
    await tab.until(() => document.querySelector('[data-address]') !== null);
    // What loads right after the first picture is no work of a frame.
    await sleep(2_000);
    await tab.press('Space');
  }
  await tab.slowDown(SLOWDOWN);
  await sleep(500);
  await browser.startTracing(undefined, { categories: FRAME_CATEGORIES });
  await sleep(WATCHED_MS);
  const events = eventsOf(await browser.stopTracing());
  await tab.close();
  // A run may stop by itself before the time is over.
  const starts = events.filter(({ name }) => name === 'FireAnimationFrame').map(({ ts }) => ts);
  const seconds = (Math.max(...starts) - Math.min(...starts)) / 1_000_000;
  return { work: workByFrame(events), perSecond: (starts.length - 1) / seconds };
}

const STANDS = 'the stage stands';

/** In the page: marks the task that draws the first picture of the stage. */
function markStage() {
  const watch = new MutationObserver(() => {
    if (document.querySelector('[data-address]') === null) return;
    watch.disconnect();
    requestAnimationFrame(() => performance.mark('the stage stands'));
  });
  watch.observe(document, { subtree: true, childList: true });
}

/**
 * What the page's thread does from the start until the stage of a link is drawn, in milliseconds.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
export async function workUntilStage(browser, url) {
  const tab = await openTab(browser, SIZE);
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${markStage})()` });
  await browser.startTracing(undefined, { categories: ['toplevel', 'blink.user_timing'] });
  await tab.go(url);
  // Asking the page meanwhile would take of its time.
  await sleep(2_000);
  const events = eventsOf(await browser.stopTracing());
  await tab.close();
  const mark = events.find(({ name }) => name === STANDS);
  if (mark === undefined) throw new Error(`After two seconds no stage stands at ${url}`);
  return events
    .filter(({ name, pid, tid, ts }) => /RunTask$/.test(name) && pid === mark.pid && tid === mark.tid && ts < mark.ts)
    .reduce((sum, event) => sum + processorMs(event), 0);
}
