// Prints the performance goals and their measurements: npm run bench
// Version 1.0.0 and the working tree alternate and are measured in CPU time, so machine load doesn't skew the results.
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { mean } from 'd3-array';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { EMPTY_PAGE, measureFirstRenderMs, measureFrames, p95, servePage } from './pages.mjs';
import { git, median, ROOT, startSide, withCommit } from './sides.mjs';

const BASELINE_COMMIT = '9f863e8';
/** Version 1.0.0 has no benchmark program for these rows. This later commit has one that fits its sources. */
const BASELINE_PROGRAM = '8d8a9364:bench/figures.ts';
const TURNS = 5;
const PAGE_TURNS = 7;

/**
 * The benchmarks that run in Node. `goal` is the maximum ratio to version 1.0.0, and `limit` an absolute limit. Those
 * with `turns` use the mean instead of the median, so that garbage collection pauses count.
 */
const NODE_BENCHMARKS = /** @type {const} */ ([
  { id: 'recorded', label: 'Raft, 600 s recorded: µs an event', goal: 0.65, turns: 20 },
  { id: 'seeds', label: 'kill-the-leader, 30 s: ms a seed', goal: 0.53, turns: 50 },
  { id: 'looks', label: 'any moment of a long run, p95: ms', goal: 0.7 },
  { id: 'workers', label: 'an event with 100 workers, not 4: times', limit: 2 },
  { id: 'servers', label: 'an event with 101 servers, not 5: times', limit: 2 },
]);

const FIRST_RENDER = { label: "work until a link's stage stands: ms", link: '#/play?s=naive', goal: 0.38 };

/** Scenarios for the p95 frame time under 4× CPU throttling. */
const FRAME_BENCHMARKS = [
  { label: 'naive', link: '#/play?s=naive&until=60000', goal: 0.7 },
  { label: 'a Raft cluster', link: '#/play?s=kill-the-leader&until=10000', goal: 0.67 },
  {
    label: '50 workers',
    link: '#/play?s=one-is-not-enough&set=arrivalRatePerSecond:25,workers:50&until=60000',
    goal: 0.38,
  },
  {
    label: '300 messages',
    link: '#/play?s=one-is-not-enough&set=linkMs:3000,arrivalRatePerSecond:25,workers:8&until=60000&t=14000',
    goal: 0.4,
  },
];

/**
 * @param {string} label
 * @param {number} before
 * @param {number} now
 * @param {{ readonly goal?: number, readonly limit?: number }} aim
 */
function printRow(label, before, now, { goal, limit }) {
  const number = (/** @type {number} */ value) => value.toPrecision(3).padStart(8);
  const aim = limit === undefined ? `× ${goal?.toFixed(2)}` : `${limit}`;
  const isMet = limit === undefined ? now / before <= (goal ?? 1) : now <= limit;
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

/**
 * Adds the benchmark program to a checkout of version 1.0.0, with the one module that it imports from a later path.
 * @param {string} tree
 */
function addBaselineProgram(tree) {
  writeFileSync(join(tree, 'bench/baseline.ts'), git('show', BASELINE_PROGRAM));
  mkdirSync(join(tree, 'src', 'worlds'), { recursive: true });
  writeFileSync(join(tree, 'src', 'worlds', 'released.ts'), "export * from '../scenarios/released.ts';\n");
}

export async function benchGoals() {
  console.log(`${cpus()[0]?.model ?? 'unknown processor'} · ${cpus().length} cores · Node ${process.version}\n`);
  console.log(`${''.padEnd(42)}${'1.0.0'.padStart(8)}${'now'.padStart(8)}   ratio    goal`);
  await withCommit(BASELINE_COMMIT, async (tree, folder) => {
    addBaselineProgram(tree);
    for (const { id, label, ...aim } of NODE_BENCHMARKS) {
      // Fresh processes, so that no benchmark inherits another's JIT state.
      const old = await startSide(tree, 'bench/baseline.ts', join(folder, 'before.mjs'));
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
        aim,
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
      const { label, link, ...aim } = FIRST_RENDER;
      const until = (/** @type {string} */ url) => () => measureFirstRenderMs(browser, url + link);
      printRow(label, ...(await measureAlternately(TURNS, until(oldPage.url), until(newPage.url))), aim);
      const emptyPageMs = p95((await measureFrames(browser, EMPTY_PAGE)).work);
      console.log(
        `\nwork of a frame, processor 4 × slower, p95: ms (an empty page that writes a number: ${emptyPageMs.toFixed(1)})`,
      );
      for (const { label, link, goal } of FRAME_BENCHMARKS) {
        const frames = (/** @type {string} */ url) => async () => p95((await measureFrames(browser, url + link)).work);
        printRow(`  ${label}`, ...(await measureAlternately(PAGE_TURNS, frames(oldPage.url), frames(newPage.url))), {
          goal,
        });
      }
    } finally {
      await browser.close();
      await oldPage.close();
      await newPage.close();
    }
  });
}
