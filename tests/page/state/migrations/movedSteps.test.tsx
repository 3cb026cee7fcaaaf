import { renderHook } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getSections } from '#engine/curriculum/stepSections.ts';
import { restorePosition } from '#page/features/live/presenterPosition.ts';
import { findLinkedStep } from '#page/features/player/lesson/findStep.ts';
import { parseLessonQuery } from '#page/state/lessonQuery.ts';
import { getResumeStep } from '#page/state/migrations/workshopPlace.ts';
import { getProgramTextKey } from '#page/state/texts/textKeys.ts';
import { useWorkshopPlaces } from '#page/state/workshopProgress.ts';
import { workshop as content } from '#worlds/raft/teaching/workshop.ts';
import { workshopContents } from '#worlds/registry/workshops/contents.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';

/* Version 1.5.0 taught Workshop 4's retries before the vote exercise, and 1.6.0 in Test. Neither had programs. */

const RELEASED_STAGES = {
  observe: ['quorum', 'partition', 'minority-write', 'retries', 'idempotency-key'],
  discuss: ['after-a-timeout'],
  implement: ['who-can-win', 'grant-vote'],
  test: ['stale-read', 'read-index', 'cap-two-sides'],
};
const releasedOrder = Object.values(RELEASED_STAGES).flat();
const releasedPlaces = Object.entries(RELEASED_STAGES).flatMap(([stage, ids]) => ids.map((step) => ({ stage, step })));

const workshop = workshops.find(({ lesson }) => lesson === '04-consensus')!;
const path = getLessonPath(content);

const readPlace = (lesson: string) => renderHook(() => useWorkshopPlaces(workshops)).result.current[lesson]!;

/** The main path from where *Continue* leads. */
function getStepsAhead(lesson = workshop.lesson): readonly string[] {
  const summary = workshops.find((one) => one.lesson === lesson)!;
  const path = getLessonPath(workshopContents[summary.world]);
  const place = readPlace(lesson);
  const resumed =
    findStep(path, getResumeStep(summary, place)) ?? path.main.find(({ stage }) => stage === place.stage)!;
  return path.main.slice(resumed.index).map(({ step }) => step.id);
}

beforeEach(() => localStorage.clear());

it('teaches Raft whole, and then its client', () => {
  const order = ['quorum', 'three-continents', 'grant-vote', 'build', 'stale-read'];
  expect(path.main.map(({ step }) => step.id).filter((id) => order.includes(id))).toEqual(order);
});

it.each(releasedPlaces)('skips nothing that was ahead of a learner who left at $step', (place) => {
  localStorage.setItem('lockstep.place.04-consensus', JSON.stringify({ ...place, isFinished: false, savedAtMs: 1 }));
  const ahead = releasedOrder.slice(releasedOrder.indexOf(place.step));
  // An optional step is reached through the step that offers it.
  const mainSteps = ahead.map((id) => path.main[findStep(path, id)!.index]!.step.id);
  expect(getStepsAhead()).toEqual(expect.arrayContaining(mainSteps));
});

it.each(['three-counts', 'after-a-timeout'])('keeps the exercise ahead of a learner who has answered %s', (field) => {
  localStorage.setItem(`lockstep.guess.${field}`, '"It retries."');
  expect(getStepsAhead()).toContain('grant-vote');
});

it.each([
  ['at-most-once', ['no-retries', 'retries', 'idempotency-key']],
  ['discuss', ['cluster-size', 'after-a-timeout']],
  ['three-continents', ['three-continents']],
])('keeps the steps of the section %s in their order', (section, ids) => {
  const { steps } = getSections(content).get(section)!;
  expect(steps.map(({ id }) => id)).toEqual(ids);
});

it.each(releasedPlaces)('reopens a saved live room at $step', ({ stage, step }) => {
  const { lesson } = workshop;
  const hash = `#/learn/${lesson}?stage=${stage}&step=${step}`;
  localStorage.setItem(
    'lockstep.position.room',
    JSON.stringify({ version: 2, hash, historyState: null, clock: { lesson, step } }),
  );
  history.replaceState(null, '', location.pathname);
  restorePosition('room');
  const link = parseLessonQuery(new URLSearchParams(`${location.hash.split('?')[1]}&lesson=${lesson}`))!;
  expect(findLinkedStep(path, link).step.id).toBe(step);
});

it.each([
  ['01-work-queues', 'discuss', 'poison-with-limit'],
  ['01-work-queues', 'implement', 'rule'],
  ['02-sharing-work', 'observe', 'tune-checks'],
  ['02-sharing-work', 'observe', 'short-rush'],
  ['02-sharing-work', 'implement', 'choose-worker'],
  ['03-leader-election', 'implement', 'rule'],
  ['04-consensus', 'test', 'retries'],
  ['04-consensus', 'test', 'after-a-timeout'],
])('keeps the program ahead of a learner who left %s in %s, at %s', (lesson, stage, step) => {
  localStorage.setItem(`lockstep.place.${lesson}`, JSON.stringify({ stage, step, isFinished: false, savedAtMs: 1 }));
  expect(getStepsAhead(lesson)).toContain('build');
});

it.each([
  ['01-work-queues', 'lockstep.rule.after-failure'],
  ['02-sharing-work', 'lockstep.chosen.02-sharing-work'],
  ['03-leader-election', 'lockstep.rule.may-still-act'],
])('continues %s in Implement if only %s is stored', (lesson, key) => {
  localStorage.setItem(key, '"work"');
  expect(readPlace(lesson)).toMatchObject({ stage: 'implement', isFinished: false });
});

it.each([
  ['01-work-queues', 'worker'],
  ['04-consensus', 'client'],
])('begins %s by its saved place, and not by the code of its %s, which Build saves too', (lesson, program) => {
  localStorage.setItem(`${getProgramTextKey(program)}.code`, '"work"');
  expect(readPlace(lesson)).toBeUndefined();
  const place = { stage: 'implement', step: 'build', isFinished: false, savedAtMs: 1 };
  localStorage.setItem(`lockstep.place.${lesson}`, JSON.stringify(place));
  expect(readPlace(lesson)).toEqual(place);
});

it.each([
  ['lockstep.progress.03-leader-election', 'reflect'],
  ['lockstep.guess.who-refuses', 'Nobody.'],
  ['lockstep.place.03-leader-election', { stage: 'implement', step: 'rule', isFinished: true, savedAtMs: 1 }],
])('keeps a workshop finished by %s, also beside a new draft', (key, value) => {
  localStorage.setItem(key, JSON.stringify(value));
  localStorage.setItem(`${getProgramTextKey('coordinator')}.code`, '"work"');
  expect(readPlace('03-leader-election').isFinished).toBe(true);
});

describe.each([
  { stage: 'observe', step: 'videos' },
  { stage: 'observe', step: 'pending-pod' },
  { stage: 'observe', step: 'starter' },
  { stage: 'implement', step: 'circuit-breaker' },
  { stage: 'implement', step: 'suspiciously-fast' },
  { stage: 'implement', step: 'tune-checks' },
  { stage: 'implement', step: 'gmail' },
  { stage: 'implement', step: 'build-overload' },
])('Workshop 2 at $step, as 1.8.0 stored it', ({ stage, step }) => {
  const lesson = '02-sharing-work';

  it.each([false, true])('continues at that step, and keeps isFinished %s', (isFinished) => {
    localStorage.setItem(`lockstep.place.${lesson}`, JSON.stringify({ stage, step, isFinished, savedAtMs: 1 }));
    const place = readPlace(lesson);
    expect(place.isFinished).toBe(isFinished);
    expect(getResumeStep(workshops.find((one) => one.lesson === lesson)!, place)).toBe(step);
  });

  it('reopens a room’s link at that step', () => {
    const hash = `#/learn/${lesson}?stage=${stage}&step=${step}`;
    localStorage.setItem(
      'lockstep.position.room',
      JSON.stringify({ version: 2, hash, historyState: null, clock: { lesson, step } }),
    );
    history.replaceState(null, '', location.pathname);
    restorePosition('room');
    const link = parseLessonQuery(new URLSearchParams(`${location.hash.split('?')[1]}&lesson=${lesson}`))!;
    expect(findLinkedStep(getLessonPath(workshopContents.distribution), link)).toMatchObject({
      stage,
      step: { id: step },
    });
  });
});
