import { expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import { getPlanSteps, resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { createReport, inPlannedOrder } from '#page/features/programs/recap/report.ts';
import { toSubmittedProgram } from '#page/state/programSubmission.ts';
import { coordinatorProgram } from '#worlds/leader-election/teaching/program/program.ts';
import { workshop } from '#worlds/leader-election/teaching/workshop.ts';

const getStep = (plan: Plan, id: string) => getLessonPath(resolvePlan(workshop, plan).content).all.get(id)!.step;

test('45 minutes have six minutes for the level Frozen', () => {
  const steps = getPlanSteps(workshop, 45);
  expect(steps).toEqual(['one-in-charge', 'cut-off', 'lease', 'build', 'pause', 'add-token', 'recap', 'shift']);
  expect(getStep({ steps }, 'add-token')).toMatchObject({ minutes: 6, levels: ['frozen'], isEarly: true });
});

test('the token’s step needs only the first levels', () => {
  expect(resolvePlan(workshop, { steps: ['add-token'] }).plan.steps).toEqual(['build', 'add-token']);
});

test.each([[undefined], [['build-deadline', 'add-token']]])('a plan with Isolated keeps the order: %j', (steps) => {
  expect(getStep({ steps }, 'add-token')).not.toHaveProperty('isEarly');
});

test('only a C# plan supplies the solution of Long job', () => {
  const steps = getPlanSteps(workshop, 45);
  for (const id of ['build', 'add-token']) {
    expect(getStep({ steps, language: 'csharp' }, id)).toMatchObject({ suppliedLevel: 'long-job' });
    expect(getStep({ steps }, id)).not.toHaveProperty('suppliedLevel');
  }
});

test('the room counts Frozen without Isolated only where the plan takes it early', () => {
  const results = { 'one-leader': 'passed', 'long-job': 'passed', 'cut-off': 1, frozen: 'passed' } as const;
  const graded = { program: 'coordinator', results };
  expect(toSubmittedProgram(graded).passed).toEqual(['one-leader', 'long-job']);
  expect(toSubmittedProgram({ ...graded, earlyLevel: 'frozen' })).toMatchObject({
    passed: ['one-leader', 'long-job', 'frozen'],
    failure: { level: 'cut-off' },
  });
});

test('the recap of the 45 minutes counts Frozen, although Isolated fails', () => {
  const { content } = resolvePlan(workshop, { steps: getPlanSteps(workshop, 45) });
  const program = inPlannedOrder(coordinatorProgram, content);
  const passed = program.levels.filter(({ id }) => ['one-leader', 'long-job', 'frozen'].includes(id));
  const { levels } = createReport(program, [], 'code', { passed, failures: [], isOver: true });
  expect(levels.filter(({ status }) => status === 'passed')).toHaveLength(3);
});
