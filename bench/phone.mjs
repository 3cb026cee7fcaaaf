// Benchmarks the page in a phone viewport under 4× CPU throttling: npm run bench -- phone
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { EMPTY_PAGE, FIRST_RENDER_MARK, markFirstRender, measureFrames, p95, SLOWDOWN, servePage } from './pages.mjs';
import { median, ROOT } from './sides.mjs';
import { openTab } from './tab.mjs';

import { measureTap, PHONE, THIRD_PROCESS, tap } from './taps.mjs';

const TURNS = 5;

const PROGRAMS = ['worker', 'balancer', 'coordinator', 'client'];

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
  { label: 'a process', ...THIRD_PROCESS },
  { label: 'Kill', selector: '[data-card] button', name: 'Kill' },
  { label: 'sheet', name: 'Controls' },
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
    work.push((await measureTap(browser, tab, press, SLOWDOWN)).frameMs);
    if (press.opens) await tab.press('Escape');
  }
  await tab.close();
  return work;
}

/**
 * A link to a program's starter without its recording, which shows no picture until the code has run.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function getCodeLink(browser, url) {
  const tab = await openTab(browser, PHONE);
  await tab.go(url);
  await tab.until(() => document.querySelector('[data-address]') !== null);
  await tap(tab, { name: 'Share' });
  const link = await tab.until(
    () => [...document.querySelectorAll('input')].find(({ value }) => value.includes('#/build/'))?.value,
  );
  await tab.close();
  return link.replace(/&tape=.*/, '');
}

/**
 * Elapsed milliseconds from a page's first *Run* to its picture, including the start of the JavaScript engine.
 * @param {import('playwright').Browser} browser
 * @param {string} link
 */
async function measureRunWait(browser, link) {
  const tab = await openTab(browser, PHONE);
  const source = `(${markFirstRender})(); addEventListener('pointerup', () => performance.mark('tap'), true);`;
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source });
  await tab.go(link);
  await tab.until(() => navigator.serviceWorker.controller !== null);
  await tap(tab, { name: 'Run this code' });
  const waitMs = await tab.until(
    (mark) => performance.getEntriesByName(mark).length > 0 && performance.measure('wait', 'tap', mark).duration,
    FIRST_RENDER_MARK,
  );
  await tab.close();
  return Number(waitMs);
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
    console.log('\nwork until a tap is answered: ms');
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
    console.log('\nfrom Run to the picture, without slowdown: elapsed ms');
    for (const program of PROGRAMS) {
      const link = await getCodeLink(browser, `${url}#/build/${program}`);
      const waits = [];
      for (let turn = 0; turn < TURNS; turn++) waits.push(await measureRunWait(browser, link));
      console.log(program.padEnd(24) + median(waits).toFixed(0).padStart(8));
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
