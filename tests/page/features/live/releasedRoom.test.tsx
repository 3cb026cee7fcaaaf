import { afterEach, beforeEach, expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { browserStorage } from '#page/features/live/browserStorage.ts';
import { resetPosition, restorePosition } from '#page/features/live/presenterPosition.ts';
import { summarizeRecord } from '#page/features/live/presenterSummary.ts';
import { createSubmitter } from '#page/features/live/submitter.ts';
import { readRecord } from '#page/features/live/workshopRecord.ts';
import { findLinkedStep } from '#page/features/player/lesson/findStep.ts';
import { parseLessonQuery } from '#page/state/lessonQuery.ts';
import { workshop as content } from '#worlds/work-queue/teaching/workshop.ts';
import released from './room-1.6.0.json' with { type: 'json' };

/* Captured from the pages of 1.6.0: the projector is at Workshop 1's rule, and a phone has passed 2 of its 3 checks. */

const { participantMessage, stored } = released;
const { workshop } = stored['lockstep.said'];

beforeEach(() => {
  for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, JSON.stringify(value));
});
afterEach(() => {
  localStorage.clear();
  resetPosition();
  history.replaceState(null, '', location.pathname);
});

test('reopens its saved room at the rule, which is now optional, with the rule’s score', () => {
  history.replaceState(null, '', location.pathname);
  restorePosition(workshop);
  const link = parseLessonQuery(new URLSearchParams(`${location.hash.split('?')[1]}&lesson=01-work-queues`))!;
  const { step, detour } = findLinkedStep(getLessonPath(content), link);
  expect(step).toMatchObject({ id: 'rule', exercise: 'after-failure' });
  expect(detour).toBeDefined();
  const summary = summarizeRecord(readRecord(workshop, browserStorage)!);
  expect(summary).toMatchObject({ rules: [{ words: '2 of 3 checks.' }], programs: [] });
});

test('two tabs add a program to its saved submission, and keep the rule and each other’s levels', () => {
  const openTab = () =>
    createSubmitter({ workshop, storage: browserStorage, post: async () => ({ status: 200 }), onName() {} });
  const [first, second] = [openTab(), openTab()];
  first.submit({ programs: [{ program: 'worker', passed: ['failures'], code: 'first' }] });
  second.submit({ programs: [{ program: 'worker', passed: [], code: 'second' }] });
  expect(first.read()).toMatchObject({ ...participantMessage, programs: [{ passed: ['failures'], code: 'second' }] });
});
