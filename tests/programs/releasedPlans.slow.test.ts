import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProgramLink } from '#page/state/programLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { getLevelScenario, replayProgram, runProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import pins from '../released/raft-plans.json' with { type: 'json' };
import { summarizeRun } from '../support/releasedPrograms.ts';
import { compile } from './support.ts';

/* Links and kept tests store the plans of *Find bugs*, so a released move must keep causing the same faults. */

const program = findProgram('raft')!;
const search = program.search!;
const open = compile(program, readFileSync('tests/released/programs/1.8.0/raft.ts', 'utf8'));

test.each(pins.plans)('the plan with the seed $plan.seed causes the same faults', async ({ plan, hash }) => {
  const checked = search.checkPlan(plan);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const level = search.toLevel(checked.value);
  const run = await runProgram(program, level, getLevelScenario(program, level, plan.seed), open);
  const { script, untilMs } = run.scenario;
  expect(createHash('sha256').update(JSON.stringify({ script, untilMs })).digest('hex').slice(0, 8)).toBe(hash);
});

test.each(pins.links)('the link to a found run keeps its plan, and replays the same failure', (pin) => {
  const opened = readProgramLink(getWorld(program.world)!, program, parseRoute(pin.link).query);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const { problem, level, scenario } = opened.value;
  expect(problem).toBeUndefined();
  expect(level.plan).toEqual(pin.plan);
  expect(summarizeRun(replayProgram(program, level, scenario))).toEqual(pin.replay);
});
