// Prints the performance goals and their measurements: npm run bench
// The last release and the working tree alternate and are measured in CPU time, so machine load doesn't skew the results.
import { cpus } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { mean } from 'd3-array';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { EMPTY_PAGE, measureFirstRenderMs, measureFrames, p95, servePage } from './pages.mjs';
import { LAST_RELEASE, median, ROOT, startSide, withCommit } from './sides.mjs';

/** The goal is to be no slower than the last release. This allows for noise. */
const MAX_RATIO = 1.1;
const TURNS = 5;
const PAGE_TURNS = 7;

/**
 * The benchmarks that run in Node. `limit` is an absolute goal, which replaces `MAX_RATIO`. Those
 * with `turns` use the mean instead of the median, so that garbage collection pauses count.
 */
const NODE_BENCHMARKS = /** @type {const} */ ([
  { id: 'recorded', label: 'Raft, 600 s recorded: µs an event', turns: 20 },
  { id: 'seeds', label: 'kill-the-leader, 30 s: ms a seed', turns: 50 },
  { id: 'looks', label: 'any moment of a long run, p95: ms' },
  { id: 'workers', label: 'an event with 100 workers, not 4: times', limit: 2 },
  { id: 'servers', label: 'an event with 101 servers, not 5: times', limit: 2 },
]);

const FIRST_RENDER = { label: "work until a link's stage stands: ms", link: '#/play?s=naive' };

/** Scenarios for the p95 frame time under 4× CPU throttling. */
const FRAME_BENCHMARKS = [
  { label: 'naive', link: '#/play?s=naive&until=60000' },
  { label: 'a Raft cluster', link: '#/play?s=kill-the-leader&until=10000' },
  {
    label: '50 workers',
    link: '#/play?s=one-is-not-enough&set=arrivalRatePerSecond:25,workers:50&until=60000',
  },
  {
    label: '300 messages',
    link: '#/play?s=one-is-not-enough&set=linkMs:3000,arrivalRatePerSecond:25,workers:8&until=60000&t=14000',
  },
];

/**
 * @param {string} label
 * @param {number} before
 * @param {number} now
 * @param {number} [limit]
 */
function printRow(label, before, now, limit) {
  const number = (/** @type {number} */ value) => value.toPrecision(3).padStart(8);
  const aim = limit === undefined ? `× ${MAX_RATIO.toFixed(2)}` : `${limit}`;
  const isMet = limit === undefined ? now / before <= MAX_RATIO : now <= limit;
  const ratio = `× ${(now / before).toFixed(2)}`;
  console.log(
    `${label.padEnd(42)}${number(before)}${number(now)}   ${ratio}   ${`≤ ${aim}`.padEnd(8)} ${isMet ? '✓' : ''}`,
  );
}

/**
 * Alternates between both sides, so that a slowdown of the machine affects them equally.
 * @param {number} turns
 * @param {() => Promise<number>} before
 * @param {() => Promise<number>} now
 */
async function measureAlternately(turns, before, now, aggregate = median) {
  /** @type {number[]} */
  const beforeSamples = [];
  /** @type {number[]} */
  const nowSamples = [];
  for (let turn = 0; turn < turns; turn++) {
    beforeSamples.push(await before());
    nowSamples.push(await now());
  }
  return /** @type {const} */ ([aggregate(beforeSamples), aggregate(nowSamples)]);
}

export async function benchGoals() {
  console.log(`${cpus()[0]?.model ?? 'unknown processor'} · ${cpus().length} cores · Node ${process.version}\n`);
  console.log(`${''.padEnd(42)}${LAST_RELEASE.version.padStart(8)}${'now'.padStart(8)}   ratio    goal`);
  await withCommit(LAST_RELEASE.commit, async (tree, folder) => {
    for (const { id, label, ...aim } of NODE_BENCHMARKS) {
      // Fresh processes, so that no benchmark inherits another's JIT state.
      const old = await startSide(tree, 'bench/figures.ts', join(folder, 'before.mjs'));
      const now = await startSide(ROOT, 'bench/figures.ts', join(folder, 'now.mjs'));
      // Warm-up.
      await old.ask(id);
      await now.ask(id);
      printRow(
        label,
        ...(await measureAlternately(
          'turns' in aim ? aim.turns : TURNS,
          () => old.ask(id),
          () => now.ask(id),
          'turns' in aim ? (numbers) => mean(numbers) ?? Number.NaN : median,
        )),
        'limit' in aim ? aim.limit : undefined,
      );
      old.stop();
      now.stop();
    }

    const [oldPage, newPage] = [
      await servePage(tree, join(folder, 'page')),
      await servePage(ROOT, join(folder, 'now')),
    ];
    const { executablePath, args } = await findBrowser();
    const browser = await chromium.launch({ executablePath, args });
    try {
      const { label, link } = FIRST_RENDER;
      const until = (/** @type {string} */ url) => () => measureFirstRenderMs(browser, url + link);
      printRow(label, ...(await measureAlternately(TURNS, until(oldPage.url), until(newPage.url))));
      const emptyPageMs = p95((await measureFrames(browser, EMPTY_PAGE)).work);
      console.log(
        `\nwork of a frame, processor 4 × slower, p95: ms (an empty page that writes a number: ${emptyPageMs.toFixed(1)})`,
      );
      for (const { label, link } of FRAME_BENCHMARKS) {
        const frames = (/** @type {string} */ url) => async () => p95((await measureFrames(browser, url + link)).work);
        printRow(`  ${label}`, ...(await measureAlternately(PAGE_TURNS, frames(oldPage.url), frames(newPage.url))));
      }
    } finally {
      await browser.close();
      await oldPage.close();
      await newPage.close();
    }
  });
}
