// The table of the project's goals: npm run bench
// Version 1.0.0 and the working tree take turns, and only processor time counts, so that a busy machine falsifies neither.
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { mean } from 'd3-array';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { EMPTY_PAGE, framesOf, p95, servePage, workUntilStage } from './pages.mjs';
import { git, median, ROOT, startSide, withCommit } from './sides.mjs';

const RELEASED = '9f863e8';
/** Version 1.0.0 has no benchmark program for these rows. This later commit has one that fits its sources. */
const BASELINE_PROGRAM = '8d8a9364:bench/figures.ts';
const TURNS = 5;
const PAGE_TURNS = 7;

/**
 * What Node measures. `goal` is the largest share of 1.0.0's cost; `most` holds for the figure itself. Many `turns` count
 * by their mean, with all pauses of the garbage collector.
 */
const FIGURES = /** @type {const} */ ([
  { id: 'recorded', words: 'Raft, 600 s recorded: µs an event', goal: 0.65, turns: 20 },
  { id: 'seeds', words: 'kill-the-leader, 30 s: ms a seed', goal: 0.53, turns: 50 },
  { id: 'looks', words: 'any moment of a long run, p95: ms', goal: 0.7 },
  { id: 'workers', words: 'an event with 100 workers, not 4: times', most: 2 },
  { id: 'servers', words: 'an event with 101 servers, not 5: times', most: 2 },
]);

const UNTIL_STAGE = { words: "work until a link's stage stands: ms", link: '#/play?s=naive', goal: 0.38 };

/** Work of a frame on a processor four times as slow, p95. */
const FRAMES = [
  { words: 'naive', link: '#/play?s=naive&until=60000', goal: 0.7 },
  { words: 'a Raft cluster', link: '#/play?s=kill-the-leader&until=10000', goal: 0.67 },
  {
    words: '50 workers',
    link: '#/play?s=one-is-not-enough&set=arrivalRatePerSecond:25,workers:50&until=60000',
    goal: 0.38,
  },
  {
    words: '300 messages',
    link: '#/play?s=one-is-not-enough&set=linkMs:3000,arrivalRatePerSecond:25,workers:8&until=60000&t=14000',
    goal: 0.4,
  },
];

/**
 * @param {string} words
 * @param {number} before
 * @param {number} now
 * @param {{ readonly goal?: number, readonly most?: number }} aim
 */
function line(words, before, now, { goal, most }) {
  const number = (/** @type {number} */ value) => value.toPrecision(3).padStart(8);
  const aim = most === undefined ? `× ${goal?.toFixed(2)}` : `${most}`;
  const isMet = most === undefined ? now / before <= (goal ?? 1) : now <= most;
  const ratio = `× ${(now / before).toFixed(2)}`;
  console.log(
    `${words.padEnd(42)}${number(before)}${number(now)}   ${ratio}   ${`≤ ${aim}`.padEnd(8)} ${isMet ? '✓' : ''}`,
  );
}

/**
 * By turns, so that a machine that slows down slows both.
 * @param {number} turns
 * @param {() => Promise<number>} before
 * @param {() => Promise<number>} now
 */
async function inTurns(turns, before, now, middleOf = median) {
  /** @type {number[]} */
  const olds = [];
  /** @type {number[]} */
  const news = [];
  for (let turn = 0; turn < turns; turn++) {
    olds.push(await before());
    news.push(await now());
  }
  return /** @type {const} */ ([middleOf(olds), middleOf(news)]);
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
  await withCommit(RELEASED, async (tree, folder) => {
    addBaselineProgram(tree);
    for (const { id, words, ...aim } of FIGURES) {
      // New processes, so that no row inherits what V8 has learnt in another.
      const old = await startSide(tree, 'bench/baseline.ts', join(folder, 'before.mjs'));
      const now = await startSide(ROOT, 'bench/figures.ts', join(folder, 'now.mjs'));
      // The first turn only warms up.
      await old.ask(id);
      await now.ask(id);
      line(
        words,
        ...(await inTurns(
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
      const { words, link, ...aim } = UNTIL_STAGE;
      const until = (/** @type {string} */ url) => () => workUntilStage(browser, url + link);
      line(words, ...(await inTurns(TURNS, until(oldPage.url), until(newPage.url))), aim);
      const least = p95((await framesOf(browser, EMPTY_PAGE)).work);
      console.log(
        `\nwork of a frame, processor 4 × slower, p95: ms (an empty page that writes a number: ${least.toFixed(1)})`,
      );
      for (const { words, link, goal } of FRAMES) {
        const frames = (/** @type {string} */ url) => async () => p95((await framesOf(browser, url + link)).work);
        line(`  ${words}`, ...(await inTurns(PAGE_TURNS, frames(oldPage.url), frames(newPage.url))), { goal });
      }
    } finally {
      await browser.close();
      await oldPage.close();
      await newPage.close();
    }
  });
}
