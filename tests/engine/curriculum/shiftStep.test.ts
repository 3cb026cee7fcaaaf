import { expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { listPlannableSteps } from '#engine/curriculum/stepNeeds.ts';
import { getLessonSteps } from '#page/features/lessons/lessonSteps.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { getListing, MAX_TRIES } from '#runs/on-call/shift.ts';
import { formatShift, readShiftLink } from '#runs/on-call/shiftLink.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { listRightMoves } from '../../support/rightMoves.ts';

test.each(lessons)(
  '$id offers three incidents of its system, with different fixes, before its playground',
  async (lesson) => {
    const content = await getLessonSteps(lesson).load();
    const { step, detour } = listPlannableSteps(content).at(-2)!;
    expect([step.id, detour?.from]).toEqual(['shift', getLessonPath(content).main.at(-2)!.step.id]);
    const deals = (step.kind === 'read' && step.deals) || [];
    expect(readShiftLink(new URLSearchParams({ shift: formatShift(deals) }))).toMatchObject({ ok: true });
    const listings = deals.map(getListing);
    expect(listings.map(({ world }) => world)).toEqual(Array(3).fill(getWorldIdOfPreset(step.preset)));
    const fixes = deals.map((deal) => listRightMoves(deal).join());
    expect(new Set(fixes).size).toBe(3);
    expect(LIVE_LIMITS.maxTries).toBeGreaterThanOrEqual(MAX_TRIES);
  },
);
