import { describe, expect, it } from 'vitest';
import { sum } from '#common/utils/math.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { PLAN_LENGTHS } from '#engine/curriculum/plan.ts';
import { getPlanSteps, resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { getSchedule } from '#engine/curriculum/schedule.ts';
import { isExercise } from '#engine/curriculum/step.ts';
import { workshops } from './support/workshops.ts';

describe.each(workshops)('$lesson.id in C#', ({ content, path, placed }) => {
  const resolve = (steps?: readonly string[]) => resolvePlan(content, { steps, language: 'csharp' });
  const { all } = getLessonPath(resolve().content);
  const estimates = content.csharp ?? {};

  it.each(PLAN_LENGTHS)('fits %i minutes, with the same steps', (length) => {
    const steps = getPlanSteps(content, length);
    const { plan, content: planned } = resolve(steps);
    expect(plan.steps).toEqual(steps);
    expect(getSchedule(getLessonPath(planned).main).at(-1)!.toMinute).toBeLessThanOrEqual(length);
  });

  it('estimates every exercise, and only steps that exist', () => {
    const exercises = placed.filter(({ step }) => isExercise(step)).map(({ step }) => step.id);
    expect(Object.keys(estimates)).toEqual(expect.arrayContaining(exercises));
    expect(Object.keys(estimates).filter((id) => !path.all.has(id))).toEqual([]);
  });

  it('has more time for the first exercise, in a short plan too', () => {
    const steps = getPlanSteps(content, 45)!;
    const { step } = getLessonPath(resolve(steps).content).main.find((one) => isExercise(one.step))!;
    expect(step.minutes).toBeGreaterThan(path.all.get(step.id)!.step.minutes);
  });

  it('says what to leave out wherever a step gives up time', () => {
    for (const { step } of placed.filter((one) => all.get(one.step.id)!.step.minutes < one.step.minutes))
      expect(all.get(step.id)!.step.notes, step.id).toContain(estimates[step.id]!.note!);
  });

  it('has notes whose minutes for the levels add up to the step’s', () => {
    for (const { step } of all.values()) {
      const minutes = [...(step.notes ?? '').matchAll(/\*, (\S+) minutes/g)].map(([, number]) => Number(number));
      if (minutes.length > 0) expect(sum(minutes), step.id).toBe(step.minutes);
    }
  });

  it('resolves to the same steps each time', () => {
    expect(resolve().content).toBe(resolve().content);
  });
});
