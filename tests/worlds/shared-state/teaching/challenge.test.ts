import { expect, it } from 'vitest';
import { type ChosenSettings, createGoalScenario } from '#engine/curriculum/challenge.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { challenge } from '#worlds/shared-state/teaching/challenge.ts';
import { world } from '#worlds/shared-state/world.ts';
import { getPreset } from '../../../engine/curriculum/support/library.ts';

const SOLUTION = { counting: 'atomic', claiming: 'skipLocked', scheduling: 'uniqueKey' };

const getFailedChecks = (chosen: ChosenSettings) =>
  challenge.goals.flatMap((goal) => {
    const result = runScenario(createGoalScenario(challenge, goal, getPreset(goal.preset), chosen), world);
    return goal.checks.filter((check) => !check.met(result)).map(({ sentence }) => sentence);
  });

it('is met by the settings in the notes', () => {
  expect(getFailedChecks(SOLUTION)).toEqual([]);
});

it.each([
  [{ counting: 'readThenWrite' }, 'No like is lost.'],
  [{ counting: 'version' }, 'No app has to retry.'],
  [{ claiming: 'readThenWrite' }, 'No job counts twice.'],
  [{ claiming: 'conditional' }, 'No job is left undone.'],
  [{ claiming: 'forUpdate' }, 'All 6 jobs are done within 15 s.'],
  [{ scheduling: 'checkFirst' }, 'No job counts twice.'],
])('with %o, fails “%s”', (worse, sentence) => {
  expect(getFailedChecks({ ...SOLUTION, ...worse })).toContain(sentence);
});
