import { describe, expect, test } from 'vitest';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import type { ProcessReport } from '#runs/playback/processReport.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from '../../programs/support.ts';
import { getFacts, listTexts, startWithReports } from '../../support/processReports.ts';

const SAMPLES = 23;
const MAX_MS = 60_000;
const BROKEN_TEXT = /undefined|NaN|null|Infinity|\[object|[a-z]-\d|\bthe the\b|\bin 0\s|−|\d (ms|s)\b|: \?$/;

function listProblems(report: ProcessReport): string[] {
  const { purpose, facts, now, table } = report;
  const problems = listTexts(report).filter((text) => BROKEN_TEXT.test(text));
  if (purpose === '') problems.push('no purpose');
  if (facts.length < 1 || facts.length > 6) problems.push(`${facts.length} facts`);
  if (now.length < 1 || now.length > 3) problems.push(`${now.length} sentences`);
  if (table && (table.rows.length > 8 || table.columns.length > 4)) problems.push('a large table');
  return problems;
}

/** Reads every card throughout a run, and expects the trace of the same run unread. */
async function checkCards(scenario: Scenario, world: World): Promise<void> {
  const { run, read } = await startWithReports(scenario, { hash: true }, world);
  const problems = new Set<string>();
  for (let sample = 0; sample <= SAMPLES; sample++) {
    run.runUntil(Math.floor((Math.min(scenario.untilMs, MAX_MS) * 1_000 * sample) / SAMPLES));
    for (const address of run.view.addresses())
      for (const problem of listProblems(read(address))) problems.add(`${address}: ${problem}`);
  }
  expect([...problems], scenario.preset).toEqual([]);
  const unread = startRun(scenario, world, { hash: true });
  unread.runUntil(run.nowMicros);
  expect(run.hash(), scenario.preset).toBe(unread.hash());
}

/** Freezes, wakes, kills and restarts one process of each kind. */
function withFaults(scenario: Scenario, world: World): Scenario {
  const untilMs = Math.min(scenario.untilMs, 20_000);
  const targets = startRun(scenario, world)
    .view.addresses()
    .filter((address) => /(\D|-1)$/.test(address));
  const script = ['pause', 'resume', 'crash', 'restart'].flatMap((verb, index) =>
    targets.map((target) => ({ atMs: Math.round((untilMs * (index + 2)) / 7), do: verb, target })),
  );
  return { ...scenario, untilMs, script };
}

describe.each(catalogue.worlds)('$id', (world) => {
  const scenarios = catalogue.presets
    .filter((preset) => preset.world === world.id)
    .flatMap((preset) => (preset.compare ? SIDES.map((side) => getSideScenario(preset, side)) : [preset]));

  test('every process of every preset has a complete card, and reading it changes nothing', async () => {
    for (const scenario of scenarios) await checkCards(scenario, world);
  });

  test('so has every kind of process when it is frozen, down or restarted', async () => {
    for (const scenario of scenarios) await checkCards(withFaults(scenario, world), world);
  });
});

test.each(programs)('the cards of the program $id are complete, and count the calls in its trace', async (program) => {
  const world = getProgramWorld(program);
  const level = program.levels.at(-1)!;
  for (const code of [program.starter, level.solution]) {
    const { scenario } = await runProgram(program, level, getLevelScenario(program, level, 1), compile(program, code));
    await checkCards(scenario, world);

    const pending = new Map<string, number>();
    const { run, read } = await startWithReports(
      scenario,
      {
        onEntry({ kind, address, data }) {
          const count = pending.get(address) ?? 0;
          if (kind === 'programCalled') pending.set(address, count + Number(!data.notice && data.name !== 'log'));
          if (kind === 'programResumed') pending.set(address, count - 1);
          if (kind === 'restarted') pending.delete(address);
        },
      },
      world,
    );
    run.runUntil(scenario.untilMs * 500);
    expect(pending.size).toBeGreaterThan(0);
    for (const [address, count] of pending)
      if (read(address).source === 'memory') expect(getFacts(read(address))['Calls in flight']).toBe(count);
  }
});
