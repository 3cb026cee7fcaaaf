import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findBug } from '#runs/grader/search/findBug.ts';
import { tryPlan } from '#runs/grader/search/tryPlan.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { compile } from '../support.ts';

/* Accusing a correct program is worse than missing a bug. The weekly sweep tries about 10,000 new plans. */

const RUNS = IS_FULL_SWEEP ? 350 : 6;
const SEED = Number(process.env.TEST_SEED ?? 1);
const TIMEOUT_MS = 30 * 60_000;

const raft = findProgram('raft')!;
const read = (file: string) => readFileSync(`tests/programs/cases/raft/${file}`, 'utf8');
const labels: Record<string, unknown> = JSON.parse(read('expected.json'));

/** These are safe and make progress, and only exceed a level's budget for resent entries. */
const WASTEFUL = ['resends-in-batches.js', 'resends-whole-log.js', 'right-whole-log.js'];

const programs = [
  { name: 'our solution', code: raft.levels.at(-1)!.solution },
  ...Object.keys(labels)
    .filter((name) => labels[name] === 'right' || WASTEFUL.includes(name))
    .map((name) => ({ name, code: read(name) })),
];

test.each(programs.map((program, index) => ({ ...program, seed: SEED * programs.length + index })))(
  'the search finds nothing in $name',
  async ({ code, seed }) => {
    const open = compile(raft, code);
    const result = await findBug(raft.search!, [(plan) => tryPlan(raft, plan, open)], { seed, maxRuns: RUNS });
    expect(result.bug).toBeUndefined();
    expect(result.skippedRuns).toBeLessThanOrEqual(RUNS / 20);
  },
  TIMEOUT_MS,
);
