import { expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { offersTakeHome } from '#engine/curriculum/takeHome.ts';
import { getLessonSteps } from '#page/features/lessons/lessonSteps.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { getListing, MAX_TRIES } from '#runs/on-call/shift.ts';
import { formatShift, readShiftLink } from '#runs/on-call/shiftLink.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { listRightMoves } from '../../support/rightMoves.ts';

test.each(lessons)('$id ends with three incidents of its system, with different fixes', async (lesson) => {
  const content = await getLessonSteps(lesson).load();
  const { step } = getLessonPath(content).main.at(-1)!;
  const deals = (step.kind === 'read' && step.deals) || [];
  expect(readShiftLink(new URLSearchParams({ shift: formatShift(deals) }))).toMatchObject({ ok: true });
  const listings = deals.map(getListing);
  expect(listings.map(({ world }) => world)).toEqual(Array(3).fill(getWorldIdOfPreset(step.preset)));
  const fixes = deals.map((deal) => listRightMoves(deal).join());
  expect(new Set(fixes).size).toBe(3);
  expect(LIVE_LIMITS.maxTries).toBeGreaterThanOrEqual(MAX_TRIES);
});

test.each([
  { steps: ['naive', 'sandbox'], takeHomeAt: 'sandbox', shiftFrom: undefined },
  { steps: ['naive', 'recap'], takeHomeAt: 'recap', shiftFrom: 'recap' },
  { steps: ['recap', 'sandbox'], takeHomeAt: 'recap', shiftFrom: 'recap' },
  { steps: ['recap', 'shift', 'sandbox'], takeHomeAt: 'shift', shiftFrom: undefined },
])(
  'the plan $steps keeps its steps, and saves the take-home at $takeHomeAt',
  async ({ steps, takeHomeAt, shiftFrom }) => {
    const { content } = resolvePlan(await getLessonSteps(lessons[0]!).load(), { steps });
    const { main, all } = getLessonPath(content);
    expect(main.map(({ step }) => step.id)).toEqual(steps);
    expect(steps.filter((id) => offersTakeHome(main, all.get(id)!.step))).toEqual([takeHomeAt]);
    expect(all.get('shift')?.detour?.from).toBe(shiftFrom);
  },
);
