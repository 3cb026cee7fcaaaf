// Compares the wait for a program's picture and grades with a commit: npm run bench -- grading HEAD~1 [PROGRAM …]
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { buildSide, DESKTOP, FIRST_RENDER_MARK, markFirstRender } from './pages.mjs';
import { median, ROOT, withCommit } from './sides.mjs';
import { openTab } from './tab.mjs';

const PROGRAMS = ['worker', 'balancer', 'coordinator', 'client'];
/** These pass every level, so all seeds are run. */
const SOLUTIONS = join(ROOT, 'tests/released/programs/1.7.0');
const PICTURE_TURNS = 3;
const CTRL_ENTER = { key: 'Enter', code: 'Enter', windowsVirtualKeyCode: 13, modifiers: 2 };

/** Runs in the page: marks each key press, each request to run code, and each event in reply. */
function markGrading() {
  addEventListener('keydown', () => performance.mark('key'), true);
  window.Worker = class extends Worker {
    /** @override @param {any} message @param {any} [options] */
    postMessage(message, options) {
      if (message.request?.code !== undefined) {
        performance.mark('request');
        this.addEventListener('message', ({ data }) => {
          if (data.id === message.id && data.event !== undefined) performance.mark(data.event.kind);
        });
      }
      super.postMessage(message, options);
    }
  };
}

/** Runs in the page: once all requests are over, the time from the key press or else the navigation to the last grade. */
function readGradingMs() {
  const getTimes = (/** @type {string} */ name) => performance.getEntriesByName(name).map(({ startTime }) => startTime);
  if (getTimes('over').length < getTimes('request').length) return 0;
  return Math.max(0, Math.max(...getTimes('graded')) - Math.max(0, ...getTimes('key')));
}

/**
 * Opens a program's page with its solution as the draft, and waits for the picture.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {string} program
 */
async function openProgram(browser, url, program) {
  const tab = await openTab(browser, DESKTOP);
  const draft = JSON.stringify(readFileSync(join(SOLUTIONS, `${program}.ts`), 'utf8'));
  const source = `(${markFirstRender})(); (${markGrading})();
    localStorage.setItem('lockstep.build.${program}.code', ${JSON.stringify(draft)});`;
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source });
  await tab.go(`${url}#/build/${program}`);
  const pictureMs = await tab.until((mark) => performance.getEntriesByName(mark)[0]?.startTime, FIRST_RENDER_MARK);
  return { tab, pictureMs };
}

/**
 * Elapsed milliseconds, by label.
 * @param {import('playwright').Browser} browser
 * @param {{ url: string, folder: string }} side
 * @param {string} program
 */
async function measure(browser, { url, folder }, program) {
  const pictures = [];
  for (let turn = 1; turn < PICTURE_TURNS; turn++) {
    const { tab, pictureMs } = await openProgram(browser, url, program);
    pictures.push(pictureMs);
    await tab.close();
  }
  const { tab, pictureMs } = await openProgram(browser, url, program);
  const openingMs = await tab.until(readGradingMs);
  await tab.send('Input.dispatchKeyEvent', { type: 'keyDown', ...CTRL_ENTER });
  const runMs = await tab.until(readGradingMs);
  await tab.close();

  const file = `${program}.ts`;
  copyFileSync(join(SOLUTIONS, file), join(folder, file));
  const startMs = performance.now();
  execFileSync(process.execPath, ['terminal/lockstep.mjs', 'build', program, file], { cwd: folder, stdio: 'pipe' });
  return new Map([
    ['first picture', median([...pictures, pictureMs])],
    ['all grades, on opening', openingMs],
    ['all grades, after Run', runMs],
    ['all grades, CLI', performance.now() - startMs],
  ]);
}

/** @param {readonly string[]} args */
export async function benchGrading([revision = 'HEAD', ...programs]) {
  await withCommit(revision, async (tree, folder) => {
    const before = await buildSide(tree, join(folder, 'before'));
    const now = await buildSide(ROOT, join(folder, 'now'));
    const browser = await chromium.launch(findBrowser());
    try {
      console.log(`${`elapsed ms, ${availableParallelism()} cores`.padEnd(36)}  before     now   ratio`);
      for (const program of programs.length > 0 ? programs : PROGRAMS) {
        const baseline = await measure(browser, before, program);
        for (const [label, ms] of await measure(browser, now, program)) {
          const beforeMs = baseline.get(label) ?? Number.NaN;
          const columns = [beforeMs.toFixed(0), ms.toFixed(0), (ms / beforeMs).toFixed(2)];
          console.log(`${program}: ${label}`.padEnd(36) + columns.map((text) => text.padStart(8)).join(''));
        }
      }
    } finally {
      await Promise.all([browser.close(), before.close(), now.close()]);
    }
  });
}
