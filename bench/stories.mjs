// Times stories, their editor, On call, the tours' sliders and the list of scenarios: npm run bench -- stories

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { buildSide, DESKTOP, SLOWDOWN } from './pages.mjs';
import { median, ROOT } from './sides.mjs';
import { openTab } from './tab.mjs';

/**
 * @typedef {import('./taps.mjs').Tab} Tab
 * @typedef {(hash: string, use: (tab: Tab) => Promise<void>) => Promise<void>} Visit opens a page with an empty cache
 * @typedef {(label: string, ms: number) => void} Report
 */

/**
 * A playground's run in which three processes take turns to be killed and restarted.
 * @param {{ keys: string, role: string, seconds: number, actions: number }} run
 */
function toQuery({ keys, role, seconds, actions }) {
  const endMs = seconds * 1_000;
  const script = Array.from({ length: actions }, (_, index) => {
    const atMs = Math.round((endMs * (index + 1)) / (actions + 1));
    return `${index % 2 === 0 ? 'crash' : 'restart'}:${role}-${1 + (Math.floor(index / 2) % 3)}@${atMs}`;
  });
  return `${keys}&until=${endMs}&do=${script.join(',')}&t=${endMs}&e=7`;
}

const SHORT_RUN = toQuery({ keys: 's=sandbox-overload&r=7', role: 'worker', seconds: 30, actions: 1 });
const LONG_RUNS = {
  // Raft's playground runs at a twentieth of real time.
  Raft: toQuery({ keys: 's=sandbox-raft&r=7&set=operationIntervalMs:50', role: 'server', seconds: 90, actions: 500 }),
  queue: toQuery({
    keys: 's=sandbox-retries&r=7&set=arrivalRatePerSecond:6',
    role: 'worker',
    seconds: 1_800,
    actions: 500,
  }),
  balancer: toQuery({
    keys: 's=sandbox-overload&r=7&set=arrivalRatePerSecond:8',
    role: 'worker',
    seconds: 1_800,
    actions: 500,
  }),
};
const RUNS = [
  ['30 s, 1 action', SHORT_RUN],
  ['30 min, 1 action', toQuery({ keys: 's=sandbox-uneven&r=7', role: 'worker', seconds: 1_800, actions: 1 })],
  ...Object.entries(LONG_RUNS).map(([name, query]) => [`${name}, 30 min, 500 actions`, query]),
];

/** The runs whose table of fixes is timed. */
const TABLE_RUNS = [
  ['30 s, 1 action', SHORT_RUN],
  ['queue, 30 min, 500 actions', LONG_RUNS.queue],
  ['web app, 40 s', 's=sandbox-web-app&r=41&until=40000&do=restartCache:8000@12000&t=40000&e=7'],
  ['web app, 10 min', 's=sandbox-web-app&r=42&until=600000&do=import:400@30000,slow:payments;100@200000&t=600000&e=7'],
];

const TURNS = {
  queues: 'choose-timeout',
  'load-balancing': 'choose-limit',
  'leader-election': 'choose-lease',
  raft: 'choose-timeout',
  streams: 'choose-batch',
  'shared-state': 'choose-timeout',
};

/** One from each system. */
const INCIDENTS = ['queue-3', 'balancer-5', 'leader-4', 'raft-2', 'stream-3', 'database-3', 'web-2'];

const PICTURE = '[data-address]:not([aria-busy="true"] *)';
const MILESTONES = {
  picture: PICTURE,
  summary: '[data-story="summary"] [aria-live] > h2',
  chart: '[data-chart]',
  table: '[data-fix-table]',
  act: `[data-story="secondAct"] ${PICTURE}`,
  incident: `[data-on-call="alert"] ${PICTURE}`,
  try: `[data-on-call="try"] ${PICTURE}`,
  list: '#scenarios-outages a',
};
const TYPED = 'leader lost a job';
const KEY_GAP_MS = 100;
const STACK_TRACE = 'at shop.Orders.save(Orders.java:42) '.repeat(600);

/**
 * Runs in the page: measures the time to each milestone, from the latest click or else from the navigation, and the
 * time from each key press. Both last until the end of the next frame.
 * @param {typeof MILESTONES} milestones
 */
function instrument(milestones) {
  const measure = (/** @type {string} */ name, start = 0) =>
    requestAnimationFrame(() => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => performance.measure(name, { start });
      port2.postMessage(null);
    });
  addEventListener('keydown', ({ timeStamp }) => measure('key', timeStamp), true);
  let clickMs = 0;
  addEventListener('click', ({ timeStamp }) => (clickMs = timeStamp), true);
  for (const [name, selector] of Object.entries(milestones)) {
    const observer = new MutationObserver(() => {
      if (document.querySelector(selector) === null) return;
      observer.disconnect();
      measure(name, clickMs);
    });
    observer.observe(document, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
  }
}

/** @param {Tab} tab @param {string} name waits for this measure, and clears it */
const takeMs = (tab, name) =>
  tab.until((name) => {
    const ms = performance.getEntriesByName(name)[0]?.duration;
    performance.clearMeasures(name);
    return ms;
  }, name);

/** @param {Tab} tab @param {string} selector */
const focus = (tab, selector) =>
  tab.until((selector) => {
    /** @type {HTMLElement | null} */ (document.querySelector(selector))?.focus();
    return document.activeElement?.matches(selector);
  }, selector);

/** @param {Tab} tab @param {string} label waits for an enabled button that starts with this */
const click = (tab, label) =>
  tab.until((label) => {
    const button = [...document.querySelectorAll('button')].find(
      (one) => !one.disabled && one.textContent.startsWith(label),
    );
    button?.click();
    return button !== undefined;
  }, label);

/** @param {Tab} tab @param {string} label @param {Report} report */
async function timeTyping(tab, label, report) {
  const times = [];
  for (const key of TYPED) {
    await tab.type(key);
    await sleep(KEY_GAP_MS);
    times.push(await takeMs(tab, 'key'));
  }
  report(`${label}: median key`, median(times));
  report(`${label}: slowest key`, Math.max(...times));
}

/** Adds steps up to the limit, and fills each but for the room that `TYPED` needs. @param {Tab} tab */
async function fillSteps(tab) {
  const isFull = () => ({ value: /At most \d+ steps/.test(document.body.textContent) });
  while (!(await tab.until(isFull)).value) {
    await click(tab, 'Add a step');
    await focus(tab, 'li textarea:placeholder-shown');
    await tab.send('Input.insertText', { text: 'New.' });
  }
  const fields = await tab.until(() =>
    [...document.querySelectorAll('textarea')]
      .filter((field) => field.closest('li'))
      .map(({ id, maxLength, value }) => ({ id, room: maxLength - value.length })),
  );
  for (const { id, room } of fields) {
    // Varied words, because repeated ones would compress into a short link.
    const words = Array.from({ length: room }, (_, index) => ((index + room) ** 3 % 999_983).toString(36));
    await focus(tab, `[id="${id}"]`);
    await tab.send('Input.insertText', { text: words.join(' ').slice(0, room - TYPED.length) });
  }
}

/** Only a story in which a fix helps has a second act. @param {Tab} tab @param {string} label @param {Report} report */
async function timeSecondAct(tab, label, report) {
  const { hasAct } = await tab.until(() => ({ hasAct: document.body.textContent.includes('Watch it with') }));
  if (!hasAct) return;
  report(`${label}: chart`, await takeMs(tab, 'chart'));
  await click(tab, 'Watch it with');
  report(`${label}: second act`, await takeMs(tab, 'act'));
  await tab.send('Runtime.evaluate', { expression: 'history.back()' });
  await tab.until((selector) => document.querySelector(selector) !== null, MILESTONES.summary);
}

/** Starts each shift as soon as its button shows, and tries its first option. @param {Visit} visit @param {Report} report */
async function timeIncidents(visit, report) {
  for (const id of INCIDENTS) {
    await visit(`#/on-call?shift=1_${id}.2`, async (tab) => {
      await click(tab, 'Start the shift');
      report(`incident (${id}): first picture`, await takeMs(tab, 'incident'));
      await tab.press('ArrowRight');
      await focus(tab, '[aria-keyshortcuts="1"]');
      await click(tab, await tab.until(() => document.activeElement?.textContent));
      report(`incident (${id}): try`, await takeMs(tab, 'try'));
    });
  }
}

/** @param {Visit} visit @param {Report} report */
async function timeStories(visit, report) {
  for (const [name, query] of RUNS) {
    await visit(`#/story?${query}`, async (tab) => {
      report(`story (${name}): first picture`, await takeMs(tab, 'picture'));
      report(`story (${name}): summary`, await takeMs(tab, 'summary'));
      await timeSecondAct(tab, `story (${name})`, report);
      if (query !== SHORT_RUN && query !== LONG_RUNS.Raft) return;
      await click(tab, 'Edit');
      await focus(tab, 'li textarea');
      if (query !== SHORT_RUN) await fillSteps(tab);
      await focus(tab, `[data-story]:has(${MILESTONES.picture}) li:last-child textarea`);
      await timeTyping(
        tab,
        `editor (${query === SHORT_RUN ? 'drafted steps' : '20 full steps, long Raft run'})`,
        report,
      );
    });
  }
}

/** Goes to the last screen as soon as the summary is there. @param {Visit} visit @param {Report} report */
async function timeTables(visit, report) {
  const readScreen = () => ({ name: document.querySelector('[data-story]')?.getAttribute('data-story') });
  for (const [name, query] of TABLE_RUNS) {
    await visit(`#/story?${query}`, async (tab) => {
      report(`table (${name}): summary`, await takeMs(tab, 'summary'));
      while ((await tab.until(readScreen)).name !== 'comparison') await tab.press('ArrowRight');
      report(`table (${name}): table`, await takeMs(tab, 'table'));
    });
  }
}

/** Moves each tour's slider through all its values. @param {Visit} visit @param {Report} report */
async function timeSliders(visit, report) {
  /** @type {number[]} */
  const times = [];
  for (const [tour, beat] of Object.entries(TURNS)) {
    await visit(`#/tour/${tour}?beat=${beat}`, async (tab) => {
      await takeMs(tab, 'picture');
      await focus(tab, 'input[type="range"]');
      const lastIndex = Number(await tab.until(() => document.activeElement?.getAttribute('max')));
      for (let index = 0; index <= lastIndex; index++) {
        await tab.press(index === 0 ? 'Home' : 'ArrowRight');
        await sleep(KEY_GAP_MS);
        times.push(await takeMs(tab, 'key'));
      }
    });
  }
  report('slider (all tours): median value', median(times));
  report('slider (all tours): slowest value', Math.max(...times));
}

/** The list's search field leads to Troubleshoot, which searches on each key. @param {Visit} visit @param {Report} report */
async function timeList(visit, report) {
  await visit('#/scenarios', async (tab) => report('list of all scenarios', await takeMs(tab, 'list')));
  for (const [name, pasted] of Object.entries({ 'a few words': '', 'after a 20 kB stack trace': STACK_TRACE })) {
    await visit('#/failures', async (tab) => {
      await focus(tab, 'main input[type="search"]');
      await tab.send('Input.insertText', { text: pasted });
      await timeTyping(tab, `search (${name})`, report);
    });
  }
}

/** @param {string} folder has the packaged command @param {string[][]} runs @param {string[][]} commands */
function printCommands(folder, runs, commands) {
  const names = commands.map((command) => `\`${command.join(' ')}\``);
  console.log(`\n| Elapsed ms | ${names.join(' | ')} |\n|---|${'--:|'.repeat(names.length)}`);
  for (const [name, query] of runs) {
    const times = commands.map((command) => {
      const startMs = performance.now();
      const args = ['terminal/lockstep.mjs', ...command, `#/play?${query}`];
      const { status, stderr } = spawnSync(process.execPath, args, {
        cwd: folder,
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      // `fixes` exits with 1 if the run violates no guarantee.
      if (status !== 0 && status !== 1) throw new Error(String(stderr));
      return (performance.now() - startMs).toFixed(0);
    });
    console.log(`| ${name} | ${times.join(' | ')} |`);
  }
}

export async function benchStories() {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await buildSide(ROOT, folder);
  const browser = await chromium.launch(findBrowser());
  try {
    /** @type {Map<string, string[]>} */
    const rows = new Map();
    /** @type {Report} */
    const report = (label, ms) => void rows.getOrInsert(label, []).push(ms.toFixed(0));
    for (const slowdown of [1, SLOWDOWN]) {
      /** @type {Visit} */
      const visit = async (hash, use) => {
        const tab = await openTab(browser, DESKTOP);
        await tab.slowDown(slowdown);
        await tab.send('Page.addScriptToEvaluateOnNewDocument', {
          source: `(${instrument})(${JSON.stringify(MILESTONES)})`,
        });
        await tab.go(url + hash);
        await use(tab).finally(tab.close);
      };
      for (const time of [timeStories, timeTables, timeIncidents, timeSliders, timeList]) await time(visit, report);
    }
    console.log(`| Elapsed ms | Normal | Main thread ${SLOWDOWN}× slower |\n|---|--:|--:|`);
    for (const [label, times] of rows) console.log(`| ${label} | ${times.join(' | ')} |`);
    console.log(
      '\nChromium throttles only the main thread, and not the worker that drafts a summary or plays an incident.',
    );
    printCommands(folder, RUNS, [['tell'], ['link', '--story']]);
    printCommands(folder, TABLE_RUNS, [['run'], ['fixes']]);
  } finally {
    await browser.close();
    await close();
    rmSync(folder, { recursive: true, force: true });
  }
}
