import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Goal } from '#engine/curriculum/goal.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { exportScenario, isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getGoalRule, isGoalAttempt } from '#page/features/lessons/goalAttempt.ts';
import { getGoalScenario } from '#page/features/lessons/stepRun.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { createLink } from '#page/state/links.ts';
import { openLink } from '#page/state/openLink.ts';
import { isFault } from '#runs/playback/takeover.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { deliverAJobTwice } from '#worlds/work-queue/teaching/goals.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { memoize } from '../../support/memoize.ts';
import { GOAL_ATTEMPTS, type Press } from './support/goalAttempts.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { MISS_REASONS } from './support/missReasons.ts';
import { getMissReasons, playGoal, pressControls } from './support/playGoal.ts';
import { findPreset } from './support/playToVerdict.ts';
import { getProse, getVerdictTexts, render, workshops } from './support/workshops.ts';

const RANDOM_ATTEMPTS = IS_FULL_SWEEP ? 12 : 6;
/** In viewing time, from a wrong press. */
const MAX_REASON_DELAY_MS = 5_000;
/** In viewing time, from the opening: a tuned run has to reach its fault, and an idle learner may be watching first. */
const MAX_SILENCE_MS = 10_000;

const goals = workshops.flatMap(({ lesson, content, steps }) =>
  steps.flatMap((step) =>
    step.kind === 'run' && step.goal
      ? { name: `${lesson.id}/${step.id}`, step, goal: step.goal, verdict: content.verdicts[step.preset]! }
      : [],
  ),
);

/** Up to eight presses, of any control at any moment at which the page allows one. */
function arbitraryPresses(world: World, goal: Goal, start: Scenario): fc.Arbitrary<Press[]> {
  const { opensAtMs = 0, untilMs } = start;
  const { playsForMs = 1 } = goal;
  const lastTurn = goal.isTuned ? 0 : Math.floor((untilMs - 1 - opensAtMs) / playsForMs);
  const atMs = fc.integer({ min: 0, max: lastTurn }).map((turn) => opensAtMs + turn * playsForMs);
  const presses = getStageActions(world, start).map((action) =>
    fc.tuple(atMs, fc.constant(action.id), fc.constantFrom(...(goal.values?.[action.id] ?? [0]))),
  );
  return fc
    .uniqueArray(fc.oneof(...presses), {
      minLength: 1,
      maxLength: 8,
      selector: ([time, id]) => (goal.isTuned ? id : time),
    })
    .map((all) => all.toSorted(([a], [b]) => a - b));
}

it('has recorded attempts for exactly the goals that exist', () => {
  expect(goals.map(({ name }) => name).sort()).toEqual(Object.keys(GOAL_ATTEMPTS).sort());
});

it('doesn’t count the redelivery of a job that was sent to a crashed idle worker', () => {
  const script = [{ atMs: 1_000, do: 'crash', target: 'idle-worker' }];
  const run = { ...getPreset('worker-dies'), untilMs: 30_000, script };
  const { isRevealed, metrics } = playToVerdict(getPresetWorld('worker-dies'), run, { when: deliverAJobTwice.when });
  expect([isRevealed, metrics?.get('retries')?.value]).toEqual([false, 1]);
});

describe.each(goals)('the goal of $name', ({ name, step, goal, verdict }) => {
  const world = getPresetWorld(step.preset);
  const preset = getPreset(step.preset);
  const { solutions, misses } = GOAL_ATTEMPTS[name]!;
  const play = memoize((presses: readonly Press[]) => playGoal(step.preset, goal, presses));
  let start: Scenario;
  beforeAll(async () => {
    await loadCatalogue(world.id);
    start = getGoalScenario(preset, goal);
  });

  it('has one or two controls, or up to four buttons, and a solution', () => {
    const areButtons = getStageActions(world, start).every(({ kind }) => kind === 'press');
    expect(areButtons ? [1, 2, 3, 4] : [1, 2]).toContain(start.actions?.length);
    expect(solutions).not.toEqual({});
  });

  it('has values for every slider, which include the starting one', () => {
    const sliders = getStageActions(world, start).filter(({ kind }) => kind !== 'press');
    expect(Object.keys(goal.values ?? {})).toEqual(sliders.map(({ id }) => id));
    for (const slider of sliders)
      expect(goal.values?.[slider.id]).toContain(slider.kind === 'parameter' ? start.parameters[slider.parameter] : 0);
  });

  it('doesn’t count its preset as an attempt', () => {
    expect(isGoalAttempt(goal, start, preset)).toBe(false);
  });

  if (goal.isTuned)
    it('is tuned with parameters from the run’s beginning, and has words for each figure', () => {
      expect(getStageActions(world, start).filter(({ kind }) => kind !== 'parameter')).toEqual([]);
      expect(start.opensAtMs ?? 0).toBe(0);
      expect(Object.keys(goal.attemptText?.figures ?? {})).toEqual(goal.when.map(({ figure }) => figure));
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

  it.each(Object.entries(misses))('soon gives one reason for %s', (decoy, presses) => {
    const reasons = getMissReasons(step.preset, goal, play(presses), presses.at(-1)![0]);
    expect(reasons.map(({ id }) => id)).toEqual([MISS_REASONS[name]?.[decoy]]);
    expect(reasons[0]?.delayMs).toBeLessThanOrEqual(goal.isTuned ? MAX_SILENCE_MS : MAX_REASON_DELAY_MS);
  });

  if (!getGoalRule(world, goal).isUntimed)
    it('soon gives a reason for doing nothing', () => {
      const [first] = getMissReasons(step.preset, goal, play([]), start.opensAtMs ?? 0);
      expect(first?.delayMs).toBeLessThanOrEqual(MAX_SILENCE_MS);
    });

  it('offers no alternatives as a reason', () => {
    for (const text of [goal.missTitle, ...goal.missReasons.map(({ say }) => say)]) expect(text).not.toMatch(/\bor\b/);
  });

  it('is met by its preset, which stops at that moment', () => {
    const shown = playToVerdict(world, preset);
    // A preset may show a mistake first, so no miss ends it.
    const met = playToVerdict(world, shown.scenario, { when: goal.when, isJudgedAtEnd: goal.isTuned === true });
    expect(met.isRevealed).toBe(true);
    expect(met.atMicros).toBeLessThanOrEqual(shown.atMicros);
    // In wall time, so that "Show me" doesn't play on past its point.
    expect((shown.atMicros - met.atMicros) / preset.speed).toBeLessThanOrEqual(5_000_000);
  });

  it('allows whatever its controls add, and an enabled control always has an effect', async () => {
    const property = fc.property(arbitraryPresses(world, goal, start), (presses) => {
      const { scenario, missed } = pressControls(step.preset, goal, presses);
      expect(isGoalAttempt(goal, start, scenario)).toBe(true);
      expect(missed).toEqual([]);
    });
    await fc.assert(property, { numRuns: RANDOM_ATTEMPTS });
  });

  it('has text that is true of every attempt', () => {
    for (const text of [step.say, goal.hint, ...getVerdictTexts(verdict)]) expect(text).not.toMatch(/\{script\./);
    expect(render(`${verdict.result}\n${verdict.say}`)).not.toMatch(
      /\b(?:S|server |worker |consumer |app )\d|\{metric\.leader\}/i,
    );
    for (const text of [step.say, goal.hint])
      expect(render(text, { scenario: start, getPreset: findPreset })).not.toMatch(/\{|NaN|undefined/);
    for (const text of [goal.say, goal.missTitle, ...goal.missReasons.map(({ say }) => say)])
      expect(text).not.toMatch(/[{*`[]/);
    expect(getProse(goal.hint)).not.toMatch(/\d/);
  });
});
