// Compares the CPU time, peak memory and result of importing a large CSV with a commit:
// npm run bench -- logs [COMMIT] [--pairs 3]
import { createWriteStream, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';
import { LAST_RELEASE, median, ROOT, startSide, withCommit } from './sides.mjs';

const PROGRAM = 'bench/logImport.ts';
const JOB_COUNT = 500_000;
const WORKER_COUNT = 16;
const MAX_ATTEMPTS = 3;
const RETRY_DELAY_MS = 2_000;

/**
 * @typedef {import('./logImport.ts').ImportCost} ImportCost
 * @typedef {{ job: number, attempt: number, arrivedMs: number, readyMs: number }} Delivery
 */

/** Ten hours of a queue with random arrivals, retries and one outage. The rows are the same in every run. */
function* generateRows() {
  let state = 1;
  // A linear congruential generator.
  const random = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
  const freeAtMs = new Array(WORKER_COUNT).fill(0);
  /** @type {Delivery[]} */
  const retries = [];
  /** @param {Delivery} delivery */
  const deliver = ({ job, attempt, arrivedMs, readyMs }) => {
    const worker = freeAtMs.indexOf(Math.min(...freeAtMs));
    const startMs = Math.max(readyMs, freeAtMs[worker]) + 2;
    const endMs = startMs + 100 + Math.floor(random() * 1_200);
    const isInOutage = job > 0.6 * JOB_COUNT && job < 0.61 * JOB_COUNT;
    const hasFailed = random() < (isInOutage ? 0.8 : 0.02);
    freeAtMs[worker] = endMs;
    if (hasFailed && attempt < MAX_ATTEMPTS)
      retries.push({ job, attempt: attempt + 1, arrivedMs, readyMs: endMs + RETRY_DELAY_MS });
    return `j-${job},${attempt},${arrivedMs},${startMs},${endMs},w-${worker + 1},${hasFailed ? 'failed' : 'completed'}\n`;
  };
  yield 'job_id,attempt,enqueued_at,started_at,finished_at,worker,status\n';
  let nowMs = Date.UTC(2026, 2, 14, 8);
  for (let job = 1; job <= JOB_COUNT; job++) {
    nowMs += Math.floor(-70 * Math.log(1 - random()));
    while (retries[0] !== undefined && retries[0].readyMs <= nowMs) {
      yield deliver(retries[0]);
      retries.shift();
    }
    yield deliver({ job, attempt: 1, arrivedMs: nowMs, readyMs: nowMs });
  }
}

/** @param {string[]} args */
export async function benchLogs(args) {
  const { positionals, values } = parseArgs({
    args,
    allowPositionals: true,
    options: { pairs: { type: 'string', default: '3' } },
  });
  const [revision = LAST_RELEASE.commit] = positionals;
  const pairCount = Number(values.pairs);
  if (!Number.isInteger(pairCount) || pairCount < 1) {
    console.error(`--pairs is "${values.pairs}": expected a whole number of at least 1.`);
    return 2;
  }
  return withCommit(revision, async (before, folder) => {
    const file = join(folder, 'jobs.csv');
    await pipeline(generateRows(), createWriteStream(file));
    /** @param {string} tree @returns {Promise<ImportCost>} */
    const measure = async (tree) => {
      const side = await startSide(tree, PROGRAM, join(folder, 'side.mjs'));
      const cost = await side.ask(file);
      side.stop();
      return cost;
    };
    const size = Math.round(statSync(file).size / 1e6);
    console.log(
      `working tree against ${revision} · ${size} MB, ${JOB_COUNT.toLocaleString('en')} jobs · median of ${pairCount}`,
    );
    /** @type {{ old: ImportCost, now: ImportCost }[]} */
    const pairs = [];
    // Alternate the order, so that a change in the machine's load affects both sides.
    for (let round = 0; round < pairCount; round++)
      pairs.push(
        round % 2 === 0
          ? { old: await measure(before), now: await measure(ROOT) }
          : { now: await measure(ROOT), old: await measure(before) },
      );

    /** @param {string} label @param {'seconds' | 'megabytes'} key @param {number} digits */
    const print = (label, key, digits) => {
      const from = median(pairs.map(({ old }) => old[key])).toFixed(digits);
      const to = median(pairs.map(({ now }) => now[key])).toFixed(digits);
      const ratio = median(pairs.map(({ old, now }) => now[key] / old[key])).toFixed(2);
      console.log(`  ${label.padEnd(18)}${from.padStart(6)} → ${to.padEnd(6)} ratio ${ratio}`);
    };
    print('CPU time (s)', 'seconds', 1);
    print('peak memory (MB)', 'megabytes', 0);
    const areEqual = pairs.every(({ old, now }) => old.digest === now.digest);
    console.log(areEqual ? '  results: equal' : '  results: different');
    return areEqual ? 0 : 1;
  });
}
