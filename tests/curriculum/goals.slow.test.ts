import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { isGoalAttempt } from '../../src/features/lessons/goalAttempt.ts';
import { getGoalScenario } from '../../src/features/lessons/stepRun.ts';
import { playToVerdict } from '../../src/features/panels/playToVerdict.ts';
import { isFault } from '../../src/playback/takeover.ts';
import type { Command } from '../../src/simulation/kernel/types.ts';
import { getSliderMax } from '../../src/simulation/scenarios/parameters.ts';
import { exportScenario, isSameScenario } from '../../src/simulation/scenarios/scenario.ts';
import { readScenarioText } from '../../src/simulation/scenarios/scenarioFile.ts';
import { getStageActions } from '../../src/simulation/scenarios/stageActions.ts';
import type { Scenario, StageAction, World } from '../../src/simulation/scenarios/types.ts';
import { loadCatalogue } from '../../src/state/catalogues.ts';
import { createLink } from '../../src/state/links.ts';
import { openLink } from '../../src/state/openLink.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { GOAL_ATTEMPTS, type Press } from './support/goalAttempts.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { playGoal } from './support/playGoal.ts';
import { findPreset } from './support/playToVerdict.ts';
import { getProse, getVerdictTexts, render, workshops } from './support/workshops.ts';

const RANDOM_ATTEMPTS = 12;
/** Two lines on a phone, where the hint stands between the goal and its controls. */
const MAX_HINT_LENGTH = 100;
/** The smallest cluster that has a "Partition" slider can cut off this many. */
const MAX_CUT_OFF = 2;

const goals = workshops.flatMap(({ lesson, content, steps }) =>
  steps.flatMap((step) =>
    step.kind === 'run' && step.goal
      ? { name: `${lesson.id}/${step.id}`, step, goal: step.goal, verdict: content.verdicts[step.preset]! }
      : [],
  ),
);

function arbitraryValue(world: World, action: StageAction): fc.Arbitrary<number> {
  const parameter = world.parameters.find(({ name }) => action.kind === 'parameter' && name === action.parameter);
  if (parameter?.kind !== 'number') return fc.integer({ min: 0, max: MAX_CUT_OFF });
  return fc.constantFrom(parameter.min, parameter.default, getSliderMax(parameter));
}

/** Up to eight presses, of any control at any moment. */
function arbitraryPresses(world: World, start: Scenario): fc.Arbitrary<Press[]> {
  const atMs = fc.integer({ min: start.opensAtMs ?? 0, max: start.untilMs - 1 });
  const presses = getStageActions(world, start).map((action) =>
    fc.tuple(atMs, fc.constant(action.id), arbitraryValue(world, action)),
  );
  return fc
    .uniqueArray(fc.oneof(...presses), { minLength: 1, maxLength: 8, selector: ([time]) => time })
    .map((all) => all.toSorted(([a], [b]) => a - b));
}

it('has recorded attempts for exactly the goals that exist', () => {
  expect(goals.map(({ name }) => name).sort()).toEqual(Object.keys(GOAL_ATTEMPTS).sort());
});

describe.each(goals)('the goal of $name', ({ name, step, goal, verdict }) => {
  const world = getPresetWorld(step.preset);
  const preset = getPreset(step.preset);
  const { solutions, misses } = GOAL_ATTEMPTS[name]!;
  const play = (presses: readonly Press[]) => playGoal(step.preset, goal, presses);
  let start: Scenario;
  beforeAll(async () => {
    await loadCatalogue(world.id);
    start = getGoalScenario(preset, goal);
  });

  it('has one or two controls, and a solution', () => {
    expect([1, 2]).toContain(start.actions?.length);
    expect(solutions).not.toEqual({});
  });

  it('has no scripted fault if its controls cause one, so that taking over could change nothing', () => {
    const hasFault = (commands: readonly Command[]) => commands.some((command) => isFault(command, world));
    const later = start.script.filter(({ atMs }) => atMs > (start.opensAtMs ?? 0));
    expect([hasFault(later), hasFault(goal.commands as readonly Command[])]).toContain(false);
  });

  it('keeps its start in a link and in a file', () => {
    expect(openLink(createLink(start)!)).toMatchObject({
      value: { scenario: expect.toSatisfy((run) => isSameScenario(run, start)) },
    });
    expect(readScenarioText(exportScenario(start, world, preset), catalogue)).toEqual({ ok: true, value: start });
  });

  it.each(Object.entries(solutions))('is met by %s, and its verdict has that run’s numbers', (_, presses) => {
    const attempt = play(presses);
    expect(attempt).toMatchObject({ isRevealed: true, disabled: [], missed: [] });
    expect(isGoalAttempt(goal, start, attempt.scenario)).toBe(true);
    for (const text of getVerdictTexts(verdict))
      expect(render(text, { ...attempt, getPreset: findPreset })).not.toMatch(/\{|NaN|undefined/);
  });

  it.each(Object.entries({ 'doing nothing': [], ...misses }))('is not met by %s', (_, presses) => {
    expect(play(presses)).toMatchObject({ isRevealed: false, disabled: [] });
  });

  it('is met by its preset, which stops at that moment', () => {
    const shown = playToVerdict(world, preset);
    const met = playToVerdict(world, shown.scenario, { when: goal.when });
    expect(met.isRevealed).toBe(true);
    expect(met.atMicros).toBeLessThanOrEqual(shown.atMicros);
    // In wall time, so that "Show me" doesn't play on past its point.
    expect((shown.atMicros - met.atMicros) / preset.speed).toBeLessThanOrEqual(5_000_000);
  });

  it('allows whatever its controls add, and an enabled control always has an effect', () => {
    const property = fc.property(arbitraryPresses(world, start), (presses) => {
      const { scenario, missed } = play(presses);
      expect(isGoalAttempt(goal, start, scenario)).toBe(true);
      expect(missed).toEqual([]);
    });
    fc.assert(property, { numRuns: RANDOM_ATTEMPTS });
  });

  it('has text that is true of every attempt', () => {
    for (const text of [step.say, goal.hint, ...getVerdictTexts(verdict)]) expect(text).not.toMatch(/\{script\./);
    expect(render(`${verdict.result}\n${verdict.say}`)).not.toMatch(
      /\b(?:S|server |worker |consumer |app )\d|\{metric\.leader\}/i,
    );
    for (const text of [step.say, goal.hint])
      expect(render(text, { scenario: start, getPreset: findPreset })).not.toMatch(/\{|NaN|undefined/);
    for (const text of [goal.say, goal.missed]) expect(text).not.toMatch(/[{*`[]/);
    expect(render(goal.hint, { scenario: start, getPreset: findPreset }).length).toBeLessThanOrEqual(MAX_HINT_LENGTH);
    expect(getProse(goal.hint)).not.toMatch(/\d/);
  });
});
