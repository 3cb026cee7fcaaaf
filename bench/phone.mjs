// Benchmarks the page in a phone viewport under 4× CPU throttling: npm run bench -- phone
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import {
  EMPTY_PAGE,
  FRAME_CATEGORIES,
  getCpuMs,
  measureFrames,
  p95,
  parseTraceEvents,
  SLOWDOWN,
  servePage,
} from './pages.mjs';
import { median, ROOT } from './sides.mjs';
import { openTab, sleep } from './tab.mjs';

const PHONE = { width: 390, height: 664, isPhone: true };
const TURNS = 5;

/** The tap latency goal, and the empty page's frame time on the machine where the goal was set. */
const GOAL = { pressMs: 100, emptyPageMs: 4.4 };

/** @typedef {{ label: string, selector?: string, name?: string, opens?: boolean }} Tap */

/**
 * Tapped in order, each for the first time on its page. Whatever `opens` is closed with Escape.
 * @type {Tap[]}
 */
const SCENARIO_TAPS = [
  { label: 'a bet', selector: '[data-answers] button' },
  { label: 'Run it', selector: '[data-primary]', name: 'Run it' },
  { label: 'Kill', name: 'Kill' },
  { label: 'Pause', name: 'Pause' },
  { label: 'a node', selector: '[data-address]:nth-child(3)', opens: true },
  { label: 'Share', name: 'Share', opens: true },
  // Resumed late, so that the verdict doesn't move the buttons between two taps.
  { label: 'Resume', name: 'Resume' },
  { label: 'Menu', name: 'Menu' },
  { label: 'Details', name: 'Details' },
  { label: 'Events', name: 'Events' },
];

/** @type {Tap[]} */
const PLAYGROUND_TAPS = [
  { label: 'Kill', name: 'Kill' },
  { label: 'a node', selector: '[data-address="worker-3"], [data-address="server-3"]' },
  { label: 'Fix it', name: 'Fix it' },
  { label: 'a fix', selector: '[role="switch"]' },
  { label: 'tools', name: 'What a click does', opens: true },
  { label: 'Pause', name: 'Pause' },
  { label: 'Undo', name: 'Undo' },
  { label: 'Share', name: 'Share', opens: true },
];

const TAPPED_RUNS = [
  { taps: SCENARIO_TAPS, presets: ['naive', 'kill-the-leader'] },
  { taps: PLAYGROUND_TAPS, presets: ['sandbox-queue', 'sandbox-raft'] },
];

/**
 * Runs in the page: the centre of the first visible matching element.
 * @param {{ selector?: string, name?: string }} press
 */
function findCentre({ selector = 'button', name = '' }) {
  const box = [...document.querySelectorAll(selector)]
    .find((one) => one.checkVisibility() && (one.ariaLabel ?? one.textContent).startsWith(name))
    ?.getBoundingClientRect();
  return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/**
 * Main-thread CPU milliseconds for each tap, from pointerup to the next rendered frame.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {Tap[]} taps
 */
async function measureTaps(browser, url, taps) {
  const tab = await openTab(browser, PHONE);
  await tab.go(url);
  // Once the service worker is active, all chunks have been downloaded.
  await tab.until(() => navigator.serviceWorker.controller !== null);
  const work = [];
  for (const press of taps) {
    const point = await tab.until(findCentre, press);
    await tab.slowDown(SLOWDOWN);
    await browser.startTracing(undefined, { categories: FRAME_CATEGORIES });
    await sleep(200);
    await tab.tap(point);
    await sleep(800);
    work.push(getTapCpuMs(parseTraceEvents(await browser.stopTracing())));
    await tab.slowDown(1);
    if (press.opens) await tab.press('Escape');
  }
  await tab.close();
  return work;
}

/** @param {import('./pages.mjs').TraceEvent[]} events */
function getTapCpuMs(events) {
  const sorted = events.filter(({ ph }) => ph === 'X').sort((a, b) => a.ts - b.ts);
  const [up, click] = ['pointerup', 'click'].map((type) => sorted.find(({ args }) => args?.data?.type === type));
  const mainThread = sorted.filter(({ pid, tid }) => pid === up?.pid && tid === up.tid);
  const commit = mainThread.find(({ name, ts }) => name === 'Commit' && click !== undefined && ts > click.ts);
  if (up === undefined || commit === undefined) throw new Error('A press was not answered within 800 ms.');
  return mainThread
    .filter(({ name, ts, dur }) => name === 'RunTask' && ts + dur > up.ts && ts < commit.ts)
    .reduce((sum, event) => sum + getCpuMs(event), 0);
}

/** The presets of the real outages. */
function getOutagePresets() {
  const source = readFileSync(join(ROOT, 'src/worlds/registry/outages.ts'), 'utf8');
  return [...source.matchAll(/preset: '([\w-]+)'/g)].map(([, preset]) => preset);
}

export async function benchPhone() {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await servePage(ROOT, outDir);
  const browser = await chromium.launch(findBrowser());
  try {
    const emptyPageMs = p95((await measureFrames(browser, EMPTY_PAGE, PHONE)).work);
    console.log(
      `390 × 664, processor ${SLOWDOWN} × slower; an empty page needs ${emptyPageMs.toFixed(1)} ms for a frame (p95)`,
    );
    const scaled = (GOAL.pressMs * emptyPageMs) / GOAL.emptyPageMs;
    console.log(
      `\nwork until a press is answered: ms (goal ${GOAL.pressMs}; scaled by the empty page ${scaled.toFixed(0)})`,
    );
    for (const { taps, presets } of TAPPED_RUNS) {
      console.log(''.padEnd(24) + taps.map(({ label }) => label.padStart(8)).join(''));
      for (const preset of presets) {
        /** @type {number[][]} */
        const turns = [];
        for (let turn = 0; turn < TURNS; turn++)
          turns.push(await measureTaps(browser, `${url}#/play?s=${preset}`, taps));
        const medians = taps.map((_, press) => median(turns.map((turn) => turn[press] ?? Number.NaN)));
        console.log(preset.padEnd(24) + medians.map((ms) => ms.toFixed(0).padStart(8)).join(''));
      }
    }
    console.log(`\n${'while it plays'.padEnd(24)}frames a second   work of a frame: p50     p95`);
    for (const preset of getOutagePresets()) {
      const { work, perSecond } = await measureFrames(browser, `${url}#/play?s=${preset}`, PHONE);
      const columns = [
        perSecond.toFixed(0).padStart(15),
        median(work).toFixed(1).padStart(23),
        p95(work).toFixed(1).padStart(8),
      ];
      console.log(`${preset}`.padEnd(24) + columns.join(''));
    }
  } finally {
    await browser.close();
    await close();
    rmSync(outDir, { recursive: true, force: true });
  }
}
