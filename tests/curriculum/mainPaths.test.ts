import { describe, expect, it } from 'vitest';
import { isPlayed, type Step } from '../../src/curriculum/step.ts';
import { getForWorld } from '../../src/worlds/registry/ids.ts';
import { PLAYGROUNDS } from '../../src/worlds/registry/playgrounds.ts';
import { workshops } from './support/workshops.ts';

const MAX_STEPS = 18;
const MAX_QUESTIONS_IN_A_ROW = 2;

const isGoal = (step: Step): boolean => step.kind === 'run' && step.goal !== undefined;
const isBetOrChoice = (step: Step): boolean => isPlayed(step) && !isGoal(step) && !step.skipsBet;

describe.each(workshops)('the main path of $lesson.id', ({ main, lesson }) => {
  const steps = main.map(({ step }) => step);

  it(`has at most ${MAX_STEPS} steps`, () => {
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
  });

  it(`has at most ${MAX_QUESTIONS_IN_A_ROW} bets or choices in a row`, () => {
    const endsTooLongRow = (_: Step, index: number) =>
      index >= MAX_QUESTIONS_IN_A_ROW && steps.slice(index - MAX_QUESTIONS_IN_A_ROW, index + 1).every(isBetOrChoice);
    expect(steps.filter(endsTooLongRow).map((step) => step.id)).toEqual([]);
  });

  it('ends with the last page, and then its world’s playground', () => {
    expect(steps.slice(-2).map((step) => step.id)).toEqual(['recap', 'sandbox']);
    expect(steps.at(-1)!.preset).toBe(getForWorld(PLAYGROUNDS, lesson.world).preset);
  });

  it('has a goal in its Test stage', () => {
    expect(main.filter(({ stage, step }) => stage === 'test' && isGoal(step))).not.toEqual([]);
  });
});
