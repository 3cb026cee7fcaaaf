import { range } from 'd3-array';
import { beforeAll, expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { ReadStep } from '#engine/curriculum/step.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import { getGoalRule, isGoalAttempt } from '#page/features/lessons/goalAttempt.ts';
import { getGoalScenario } from '#page/features/lessons/stepRun.ts';
import { findWaitingButton } from '#page/features/live/armedButtons.ts';
import { performStageAction } from '#page/features/session/actions.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { createSession } from '#runs/playback/session.ts';
import { landAStaleWrite } from '#worlds/leader-election/teaching/goals.ts';
import { workshop } from '#worlds/leader-election/teaching/workshop.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';
import { IS_FULL_SWEEP } from '../../../support/fullSweep.ts';

const world = getPresetWorld('paused-zombie');
/** It doesn't divide the leader's one-second round, so the presses fall in every part of a round. */
const PRESS_INTERVAL_MS = IS_FULL_SWEEP ? 130 : 1_130;

beforeAll(async () => {
  await loadCatalogue(world.id);
});

function openZombieGoal() {
  const start = getGoalScenario(getPreset('paused-zombie'), landAStaleWrite);
  const freeze = getStageActions(world, start).find(({ label }) => label === 'Freeze the leader');
  if (freeze?.kind !== 'press') throw new Error('The goal has no button for a freeze.');
  return { start, freeze, session: createSession({ world, scenario: start, now: () => 0 }) };
}

function winsByFreezingAt(atMs: number): boolean {
  const { start, freeze, session } = openZombieGoal();
  session.getState().seek(msToMicros(atMs));
  performStageAction(session, freeze);
  while (session.getState().armed.length > 0 && session.getState().playing) session.getState().advance(50);
  const { scenario } = session.getState();
  const { isRevealed } = playToVerdict(world, scenario, getGoalRule(world, landAStaleWrite));
  return isRevealed && isGoalAttempt(landAStaleWrite, start, scenario);
}

test('freezing the leader meets the goal, whenever the learner presses', () => {
  const { opensAtMs = 0, untilMs } = openZombieGoal().start;
  expect(range(opensAtMs, untilMs, PRESS_INTERVAL_MS).filter((atMs) => !winsByFreezingAt(atMs))).toEqual([]);
});

test('a participant in a live room can arm that button', () => {
  const { freeze, session } = openZombieGoal();
  expect(findWaitingButton(session.getState(), freeze.id)).toBe(freeze);
});

test('the step about compare-and-swap shows three requests for the lease in flight', () => {
  const { preset, atMs = 0 } = getLessonPath(workshop).all.get('one-winner')!.step as ReadStep;
  const { view } = new CheckedRun(getPreset(preset)).runUntil(atMs).simulation;
  expect(view.inFlight().filter(({ message }) => message.kind === 'acquire')).toHaveLength(3);
});
