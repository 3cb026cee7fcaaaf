import { describe, expect, it } from 'vitest';
import { sumBy } from '#common/utils/math.ts';
import { formatChecklist } from '#engine/curriculum/checklist.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import type { ReadStep, Step } from '#engine/curriculum/step.ts';
import { getTaughtFixes } from '#engine/curriculum/takeaways.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getStepTexts, workshops } from './support/workshops.ts';

/** A short plan fills at least this share of its slot. */
const MIN_SHARE = 0.85;

/** Phrases that point beyond a step, wherever it stands. */
const POINTER =
  /\bnext (step|run)\b|\band the next\b|\bprevious step\b|\bfirst run\b|\b(in|until|from) (Discuss|Implement|Reflect)\b|\b(Implement|Test)\*? stage\b|\btypes yet\b/;

const getText = (step: Step): string => [...getStepTexts(step), step.notes, step.ifRunningLate].join('\n');

const getPlannedSteps = (content: WorkshopContent, steps: readonly string[]): readonly Step[] =>
  getLessonPath(resolvePlan(content, { steps }).content).main.map(({ step }) => step);

const getChecklist = (content: WorkshopContent, steps: readonly string[]): string =>
  (getPlannedSteps(content, steps).find(({ id }) => id === 'recap') as ReadStep).say;

describe.each(workshops)('the plans of $lesson.id', ({ content, path, main, placed }) => {
  const steps = placed.map(({ step }) => step);
  const recap = path.all.get('recap')!.step as ReadStep;

  it('are described with the ids of steps that exist', () => {
    const marked = [
      ...steps.flatMap((step) => step.mentions ?? []),
      ...(recap.moreFixes ?? []),
      ...content.contingencies,
    ];
    const ids = [...steps.flatMap((step) => step.needs ?? []), ...marked.flatMap(({ of }) => of ?? [])];
    expect(ids.filter((id) => !path.all.has(id))).toEqual([]);
  });

  it('check the reader’s own system with questions, and say where to look', () => {
    for (const { text, whereToLook } of recap.checks!) {
      expect.soft(text).toMatch(/\byour?\b.*\?$/);
      expect.soft(whereToLook).toMatch(/^Look for /);
    }
    for (const ids of [content.shortPlans![45], content.shortPlans![20]]) {
      const { say, checks } = getPlannedSteps(content, ids).find(({ id }) => id === 'recap') as ReadStep;
      expect(formatChecklist(checks!)).toBe(say);
    }
  });

  it('find each mention once in its step', () => {
    for (const step of steps)
      for (const { text } of step.mentions ?? []) expect.soft(getText(step).split(text).length - 1, text).toBe(1);
  });

  it.each([45, 20] as const)('fill %i minutes, with all that their steps need and with the recap', (length) => {
    const ids = content.shortPlans![length];
    const planned = getPlannedSteps(content, ids);
    expect(planned.map(({ id }) => id)).toEqual(ids);
    expect(ids.slice(ids.indexOf('recap'))).toEqual(length === 45 ? ['recap', 'shift'] : ['recap']);
    const minutes = sumBy(planned, (step) => step.minutes);
    expect(minutes).toBeLessThanOrEqual(length);
    expect(minutes).toBeGreaterThanOrEqual(length * MIN_SHARE);
    expect(getChecklist(content, ids)).not.toBe('');
  });

  it('have the first levels in 45 minutes, and the starter unless a second step with levels needs its time', () => {
    const required = content.shortPlans![45].includes('add-token') ? ['build'] : ['starter', 'build'];
    const coding = main.map(({ step }) => step.id).filter((id) => required.includes(id));
    expect(content.shortPlans![45]).toEqual(expect.arrayContaining(coding));
  });

  it('neither quote nor point to another step from a step that stands alone', () => {
    for (const { id } of steps) {
      const planned = getPlannedSteps(content, [id]);
      const step = planned.find((one) => one.id === id)!;
      const names = [...planned.map(({ title }) => title), ...(step.more ?? []).map(({ label }) => label)];
      const absent = steps
        .flatMap(({ title, more = [] }) => [title, ...more.map(({ label }) => label)])
        .filter((name) => !names.includes(name));
      expect
        .soft(
          absent.filter((name) => getText(step).includes(`“${name}”`)),
          id,
        )
        .toEqual([]);
      if (planned.length === 1) expect.soft(getText(step), id).not.toMatch(POINTER);
    }
  });

  it('don’t ask for a link whose step is now on the main path', () => {
    for (const { id, more = [] } of steps)
      for (const {
        label,
        steps: [first],
      } of more) {
        const step = getPlannedSteps(content, [id, first!.id]).find((one) => one.id === id)!;
        const { contingencies } = resolvePlan(content, { steps: [id, first!.id] }).content;
        expect.soft([step.notes, ...contingencies.map(({ then }) => then)].join(), id).not.toContain(`open “${label}”`);
      }
  });

  it('recommend nothing in a recap that stands alone', () => {
    expect(getPlannedSteps(content, ['recap'])).toHaveLength(1);
    expect(getChecklist(content, ['recap'])).toBe('');
    expect(getTaughtFixes(resolvePlan(content, { steps: ['recap'] }).content)).toEqual([]);
  });

  it('keep the whole checklist if only the shift is left out', () => {
    const ids = main.slice(0, -1).map(({ step }) => step.id);
    expect(getChecklist(content, ids)).toBe(recap.say);
  });
});

it('recaps only the first run’s lesson after the first run', () => {
  const { content } = workshops[0]!;
  const steps = ['naive', 'recap'];
  expect(getPlannedSteps(content, steps).map(({ id }) => id)).toEqual(steps);
  expect(getChecklist(content, steps).split('\n')).toHaveLength(1);
  expect(getTaughtFixes(resolvePlan(content, { steps }).content).map(({ id }) => id)).toEqual(['ack-after-work']);
});
