import { describe, expect, it } from 'vitest';
import { sumBy } from '#common/utils/math.ts';
import { getSchedule } from '#engine/curriculum/schedule.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { isPlayed, type ReadStep, type Step } from '#engine/curriculum/step.ts';
import { getTaughtFixes } from '#engine/curriculum/takeaways.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { OPTIONAL_IDEAS } from '../../support/coreIdeas.ts';
import { workshops } from './support/workshops.ts';

const MAX_STEPS = 18;
const MAX_QUESTIONS_IN_A_ROW = 2;

/** The ideas that learners see in their own program's run, instead of a scenario. */
const LEVEL_THAT_SHOWS: { readonly [idea: string]: string } = {
  'at-least-once': 'failures',
  'dead-letter queue': 'poison',
  'timeout trade-off': 'long-job',
  ReadIndex: 'stale-read',
  CAP: 'free-play',
};

const isGoal = (step: Step): boolean => step.kind === 'run' && step.goal !== undefined;
const isBetOrChoice = (step: Step): boolean => isPlayed(step) && !isGoal(step) && !step.skipsBet;

describe.each(workshops)('the main path of $lesson.id', ({ main, path, lesson }) => {
  const steps = main.map(({ step }) => step);

  it(`has at most ${MAX_STEPS} steps`, () => {
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
  });

  it(`has at most ${MAX_QUESTIONS_IN_A_ROW} bets or choices in a row`, () => {
    const endsTooLongRow = (_: Step, index: number) =>
      index >= MAX_QUESTIONS_IN_A_ROW && steps.slice(index - MAX_QUESTIONS_IN_A_ROW, index + 1).every(isBetOrChoice);
    expect(steps.filter(endsTooLongRow).map((step) => step.id)).toEqual([]);
  });

  it('ends within 90 minutes, with a break in the middle third', () => {
    const schedule = getSchedule(main);
    const end = schedule.at(-1)!.toMinute;
    expect(end).toBeLessThanOrEqual(90);
    expect(Math.abs(schedule.find((row) => row.isBeforeBreak)!.toMinute / end - 1 / 2)).toBeLessThan(1 / 6);
  });

  it('ends with the recap and the shift, which offers its world’s playground', () => {
    expect(steps.slice(-2).map((step) => step.id)).toEqual(['recap', 'shift']);
    const { preset } = getForWorld(PLAYGROUNDS, lesson.world);
    expect(path.all.get('sandbox')).toMatchObject({ step: { preset }, detour: { from: 'shift' } });
  });

  it('recommends no idea in its recap that only an optional step shows', () => {
    const { say } = steps.find((step) => step.id === 'recap') as ReadStep;
    const optional = (OPTIONAL_IDEAS[lesson.id] ?? []).filter((idea) => say.includes(idea));
    const levels = steps.flatMap((step) => (step.kind === 'program' ? step.levels : []));
    expect(optional.filter((idea) => !levels.includes(LEVEL_THAT_SHOWS[idea] ?? ''))).toEqual([]);
  });

  it('selects the tool for the first fault that a program’s step asks for, and names any other tool', () => {
    for (const step of steps.filter((step) => step.kind === 'program')) {
      const say = step.say?.toLowerCase() ?? '';
      const [first = 'kill', ...others] = new Set(say.match(/\b(kill|freeze|cut|slow)\b/g));
      expect(step.tool ?? 'kill', step.id).toBe(first);
      for (const tool of others) expect(say, step.id).toContain(`*${tool}*`);
    }
  });

  it('lets the learner cause a fault in its Test stage', () => {
    expect(main.filter(({ stage, step }) => stage === 'test' && (isGoal(step) || step.id === 'break-it'))).not.toEqual(
      [],
    );
  });
});

describe.each([
  { id: 'worker', rules: [], fixes: ['ack-after-work', 'dead-letter-queue', 'backoff', 'idempotent'] },
  { id: 'balancer', rules: [], fixes: ['least-outstanding', 'client-retries', 'shed-load', 'circuit-breaker'] },
  { id: 'coordinator', rules: [], fixes: ['lease', 'renew-in-time', 'step-down', 'fencing-token'] },
  { id: 'client', rules: ['grant-vote'], fixes: ['idempotency-key', 'read-index'] },
])('the workshop that builds the $id', ({ id, rules, fixes }) => {
  const program = programList.find((one) => one.id === id)!;
  const { main, path, content } = workshops.find(({ lesson }) => lesson.world === program.world)!;
  const steps = main.flatMap(({ step, stage }) => (step.kind === 'program' ? { ...step, stage } : []));
  const builds = steps.filter(({ task }) => task === 'build');

  it('offers the starter, builds every level in order, and then takes the learner’s faults', () => {
    expect(path.all.get('starter')).toMatchObject({ step: { task: 'watch' }, stage: 'observe' });
    expect(builds[0]).toMatchObject({ id: 'build', stage: 'implement' });
    expect(builds.flatMap(({ levels }) => levels)).toEqual(program.levels.map((level) => level.id));
    expect(steps.slice(-2)).toMatchObject([
      { task: 'build', stage: 'test' },
      { id: 'break-it', task: 'break', stage: 'test' },
    ]);
    for (const step of steps) expect(step).toMatchObject({ program: id, sections: [] });
  });

  it('allows 30 to 40 minutes for building', () => {
    const minutes = sumBy(builds, (step) => step.minutes);
    expect(minutes).toBeGreaterThanOrEqual(30);
    expect(minutes).toBeLessThanOrEqual(40);
  });

  it('opens each stage with a step that shows the run of a stage link', () => {
    for (const { step } of getStages(path).map((stage) => stage.steps[0]!))
      expect(step.kind, step.id).not.toBe('program');
  });

  it('requires no rule that the program replaces', () => {
    expect(main.flatMap(({ step }) => (step.kind === 'code' ? step.exercise : []))).toEqual(rules);
  });

  it('lists the fixes of its levels on the last page', () => {
    expect(getTaughtFixes(content).map((fix) => fix.id)).toEqual(expect.arrayContaining(fixes));
  });
});

it('shows the circuit breaker right after the learner’s own broken worker', () => {
  const { main } = workshops.find(({ lesson }) => lesson.id === '02-sharing-work')!;
  const own = main.find(({ step }) => step.kind === 'program' && step.levels.includes('broken-worker'))!;
  expect(own.next).toBe('circuit-breaker');
});
