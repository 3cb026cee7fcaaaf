// Compares the working tree with a commit, for equal results and for speed:
// npm run bench -- against HEAD~1 [--seeds 5] [--only kill-the-leader]
// Both sides alternate on the same scenarios and are measured in CPU time, so machine load affects them equally.
import { join } from 'node:path';
import { median, ROOT, startSide, withCommit } from './sides.mjs';

const PROGRAM = 'bench/answers.ts';

/**
 * @typedef {{ preset: string, world: string, seed: number }} ListedPreset
 * @typedef {import('./answers.ts').Answer} Answer
 */

/** @param {string[]} words the commit, then options */
export async function benchAgainst([revision = 'HEAD', ...options]) {
  /** @param {string} name @param {string} fallback */
  const option = (name, fallback) => options[options.indexOf(name) + 1 || options.length] ?? fallback;
  const seedCount = Number(option('--seeds', '5'));
  const only = option('--only', '');

  return withCommit(revision, async (before, folder) => {
    const old = await startSide(before, PROGRAM, join(folder, 'before.mjs'));
    const now = await startSide(ROOT, PROGRAM, join(folder, 'now.mjs'));
    const listed = /** @type {ListedPreset[]} */ (await now.ask('which'));
    const presets = listed.filter(({ preset }) => only === '' || preset === only);

    /** @type {Map<string, number[]>} */
    const ratios = new Map();
    /** @type {Map<string, number>} */
    const mismatches = new Map();
    let compared = 0;
    for (let round = 0; round < seedCount; round++) {
      /** @type {Map<string, { old: number, now: number }>} */
      const seconds = new Map();
      for (const { preset, world, seed } of presets) {
        const request = { preset, seed: round === 0 ? seed : round };
        // Alternate the order, because the second run benefits from warm caches.
        const first = round % 2 === 0 ? old : now;
        const firstAnswer = await first.ask(request);
        const secondAnswer = await (first === old ? now : old).ask(request);
        const [a, b] = first === old ? [firstAnswer, secondAnswer] : [secondAnswer, firstAnswer];
        if ('missing' in a || 'missing' in b) continue;
        compared += 1;
        if (a.digest !== b.digest) mismatches.set(preset, (mismatches.get(preset) ?? 0) + 1);
        const sum = seconds.get(world) ?? { old: 0, now: 0 };
        seconds.set(world, { old: sum.old + a.seconds, now: sum.now + b.seconds });
      }
      for (const [world, sum] of seconds) ratios.set(world, [...(ratios.get(world) ?? []), sum.old / sum.now]);
    }
    old.stop();
    now.stop();

    console.log(`working tree against ${revision} · ${compared} runs of ${presets.length} scenarios`);
    for (const [world, all] of ratios) {
      const sorted = all.sort((a, b) => a - b);
      const range = `${sorted[0]?.toFixed(2)} to ${sorted.at(-1)?.toFixed(2)}`;
      console.log(`  ${world.padEnd(20)} ${median(all).toFixed(2)} times as fast (${range})`);
    }
    if (mismatches.size === 0) console.log('  hashes, promises, figures and final states: all equal');
    for (const [preset, count] of mismatches)
      console.log(`  ${preset}: another result in ${count} of ${seedCount} runs`);
    return mismatches.size === 0 ? 0 : 1;
  });
}
