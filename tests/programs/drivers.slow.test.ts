import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { ProcessView } from '#engine/simulation/kernel/types.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getLevelScenario, getProgramWorld, gradeLevel, runProgram } from '#runs/grader/programs/levels.ts';
import { compileProgram } from '#runs/grader/programs/runtime.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { checkTape } from '#worlds/common/programs/tapeSchema.ts';
import type { View as ElectionView } from '#worlds/leader-election/model/types.ts';
import type { View as DistributionView } from '#worlds/load-balancing/model/types.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { stages } from '../support/stages.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

const countCalls = (process: ProcessView | undefined, name: string): number =>
  getPendingCalls(process)?.filter((call) => call.name === name).length ?? 0;

/** What each picture reads must agree with the program's open calls. */
const LAWS = {
  coordinator(view: ElectionView) {
    for (const process of getProcesses(view, 'coordinator')) {
      expect(process.data?.round !== undefined).toBe(countCalls(process, 'jobs.plan') > 0);
      if (process.data?.role === 'leading') expect(process.data.token).toBeDefined();
    }
  },
  balancer(view: DistributionView) {
    const process = getProcess(view, 'dispatcher');
    expect(process?.data?.unfinished.reduce((a, b) => a + b, 0) ?? 0).toBe(countCalls(process, 'http.send'));
  },
  client(view: RaftView) {
    for (const process of getProcesses(view, 'client'))
      expect(process.data?.asker.open.length ?? 0).toBe(countCalls(process, 'cluster.send'));
  },
};

describe.each(Object.entries(LAWS))('%s', (id, law) => {
  const program = findProgram(id)!;
  const programs = [program.starter, ...program.levels.map(({ solution }) => solution)];

  test.each(program.levels)('$id needs a change, and its failing run can be shared and shown', async (level) => {
    const before = compileProgram(engine, program, programs[program.levels.indexOf(level)]!);
    const { failed } = await gradeLevel(program, level, before, 1);
    const solution = compileProgram(engine, program, level.solution);
    const passed = await runProgram(program, level, getLevelScenario(program, level, 1), solution);
    expect(failed).toBeDefined();
    expect(passed.harms.filter(Boolean)).toEqual([]);
    for (const { scenario } of [failed!, passed]) {
      expect(checkTape(scenario.rule!.decisions, program)).toMatchObject({ ok: true });
      expect(checkScenario({ ...scenario, rule: null }, catalogue)).toMatchObject({ ok: true });
      const run = startRun(scenario, getProgramWorld(program));
      for (let ms = 0; ms <= scenario.untilMs; ms += 370) {
        run.runUntil(msToMicros(ms));
        law(run.view as never);
        const context = {
          view: run.view,
          fold: <S>(fold: string) => run.foldState(fold) as S,
          ruleName: scenario.rule!.name,
        };
        const nodes = run.view.addresses().map((address) => stages[program.world]!.describeNode(address, context));
        expect(JSON.stringify(nodes)).not.toMatch(/undefined|NaN|round.robin/i);
      }
    }
  });
});
