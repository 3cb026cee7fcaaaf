// The page on a phone's window with a processor four times as slow: npm run bench -- phone
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { EMPTY_PAGE, eventsOf, FRAME_CATEGORIES, framesOf, p95, processorMs, SLOWDOWN, servePage } from './pages.mjs';
import { median, ROOT } from './sides.mjs';
import { openTab, sleep } from './tab.mjs';

const PHONE = { width: 390, height: 664, isPhone: true };
const TURNS = 5;

/** The goal for a press was set on a machine on which the empty page needs so long for a frame. */
const GOAL = { pressMs: 100, emptyPageMs: 4.4 };

/** One after the other, each for the first time on its page. What opened is closed by Esc. */
const PRESSES = [
  { words: 'a bet', selector: '[data-answers] button' },
  { words: 'Kill', name: 'Kill' },
  { words: 'Pause', name: 'Pause' },
  { words: 'Play', name: 'Play' },
  { words: 'a node', selector: '[data-address]:nth-child(3)', opens: true },
  { words: 'Share', name: 'Share', opens: true },
  { words: 'More', name: 'More' },
  { words: 'Story', name: 'Story' },
];

/**
 * In the page: the middle of the first such element that can be seen.
 * @param {{ selector?: string, name?: string }} press
 */
function middleOf({ selector = 'button', name = '' }) {
  const box = [...document.querySelectorAll(selector)]
    .find((one) => one.checkVisibility() && (one.ariaLabel ?? one.textContent).startsWith(name))
    ?.getBoundingClientRect();
  return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/**
 * What the page's thread does from the moment at which the finger leaves the glass until the next picture, in milliseconds.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function workOfPresses(browser, url) {
  const tab = await openTab(browser, PHONE);
  await tab.go(url);
  // By then all parts are here.
  await tab.until(() => navigator.serviceWorker.controller !== null);
  const work = [];
  for (const press of PRESSES) {
    const point = await tab.until(middleOf, press);
    await tab.slowDown(SLOWDOWN);
    await browser.startTracing(undefined, { categories: FRAME_CATEGORIES });
    await sleep(200);
    await tab.tap(point);
    await sleep(800);
    work.push(untilAnswered(eventsOf(await browser.stopTracing())));
    await tab.slowDown(1);
    if (press.opens) await tab.press('Escape');
  }
  await tab.close();
  return work;
}

/** @param {import('./pages.mjs').Traced[]} events */
function untilAnswered(events) {
  const sorted = events.filter(({ ph }) => ph === 'X').sort((a, b) => a.ts - b.ts);
  const [up, click] = ['pointerup', 'click'].map((type) => sorted.find(({ args }) => args?.data?.type === type));
  const own = sorted.filter(({ pid, tid }) => pid === up?.pid && tid === up.tid);
  const shown = own.find(({ name, ts }) => name === 'Commit' && click !== undefined && ts > click.ts);
  if (up === undefined || shown === undefined) throw new Error('A press was not answered within 800 ms.');
  return own
    .filter(({ name, ts, dur }) => name === 'RunTask' && ts + dur > up.ts && ts < shown.ts)
    .reduce((sum, event) => sum + processorMs(event), 0);
}

/** The scenarios behind the questions of the front page. */
function frontScenarios() {
  const source = readFileSync(join(ROOT, 'src/app/questions.ts'), 'utf8');
  return [...source.matchAll(/preset: '([\w-]+)'/g)].map(([, preset]) => preset);
}

export async function benchPhone() {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await servePage(ROOT, outDir);
  const browser = await chromium.launch(findBrowser());
  try {
    const least = p95((await framesOf(browser, EMPTY_PAGE, PHONE)).work);
    console.log(
      `390 × 664, processor ${SLOWDOWN} × slower; an empty page needs ${least.toFixed(1)} ms for a frame (p95)`,
    );
    const scaled = (GOAL.pressMs * least) / GOAL.emptyPageMs;
    console.log(
      `\nwork until a press is answered: ms (goal ${GOAL.pressMs}; scaled by the empty page ${scaled.toFixed(0)})`,
    );
    console.log(''.padEnd(24) + PRESSES.map(({ words }) => words.padStart(8)).join(''));
    for (const preset of ['naive', 'kill-the-leader']) {
      /** @type {number[][]} */
      const turns = [];
      for (let turn = 0; turn < TURNS; turn++) turns.push(await workOfPresses(browser, `${url}#/play?s=${preset}`));
      const medians = PRESSES.map((_, press) => median(turns.map((turn) => turn[press] ?? Number.NaN)));
      console.log(preset.padEnd(24) + medians.map((ms) => ms.toFixed(0).padStart(8)).join(''));
    }
    console.log(`\n${'while it plays'.padEnd(24)}frames a second   work of a frame: p50     p95`);
    for (const preset of frontScenarios()) {
      const { work, perSecond } = await framesOf(browser, `${url}#/play?s=${preset}`, PHONE);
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
