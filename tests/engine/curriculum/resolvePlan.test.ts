import { describe, expect, it } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getPlanKeys, parsePlan } from '#engine/curriculum/plan.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { getSchedule } from '#engine/curriculum/schedule.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { getNeeds, listDependants, listPlannableSteps } from '#engine/curriculum/stepNeeds.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { parseRoute, to } from '#page/state/route.ts';
import { parsePresenterUpdate } from '#runs/live-protocol/messages.ts';
import { workshops } from './support/workshops.ts';

const createStep = (id: string, fields: object = {}) =>
  ({ kind: 'read', id, title: id, preset: id, minutes: 2, say: id, ...fields }) as Step;

const CONTENT: WorkshopContent = {
  stages: {
    context: [
      createStep('problem', {
        kind: 'run',
        replaces: ['former'],
        notes: 'Ask why. They build it later. Move on.',
        mentions: [{ of: ['build'], text: 'They build it later.' }],
        more: [
          { label: 'Aside', steps: [createStep('aside'), createStep('second-aside')] },
          { label: 'Tip', steps: [createStep('tip', { needs: ['build'] })] },
        ],
      }),
      createStep('cure', { kind: 'fix' }),
    ],
    observe: [],
    discuss: [createStep('guess', { kind: 'ask', field: 'guess' })],
    implement: [
      createStep('intro', { needs: ['build'] }),
      createStep('build', { kind: 'program', program: 'worker', task: 'build' }),
    ],
    test: [createStep('break', { kind: 'program', program: 'worker', task: 'break' })],
    reflect: [
      createStep('look-back', { kind: 'ask', recalls: 'guess' }),
      createStep('recap', {
        say: '- Cure it.\n- Build it.\n- Look back.',
        mentions: [
          { of: ['cure', 'problem'], text: 'Cure it.' },
          { of: ['build'], text: 'Build it.' },
          { of: ['look-back'], text: 'Look back.', otherwise: 'Go home.' },
        ],
        moreFixes: [{ say: 'Built', of: ['build'] }, { say: 'General' }],
      }),
    ],
  },
  verdicts: {},
  contingencies: [{ when: 'Early', then: 'Build more.', of: ['build'] }],
};

const resolve = (...steps: string[]) => resolvePlan(CONTENT, { steps });
const listMain = (content: WorkshopContent) => getLessonPath(content).main.map(({ step }) => step);

it.each([
  { named: ['recap', 'problem', 'recap'], steps: ['problem', 'recap'], added: [] },
  { named: ['former'], steps: ['problem'], added: [] },
  { named: ['cure'], steps: ['problem', 'cure'], added: ['problem'] },
  { named: ['second-aside'], steps: ['problem', 'aside', 'second-aside'], added: ['aside', 'problem'] },
  { named: ['aside', 'cure'], steps: ['problem', 'cure', 'aside'], added: ['problem'] },
  { named: ['look-back'], steps: ['guess', 'look-back'], added: ['guess'] },
  { named: ['intro'], steps: ['intro', 'build'], added: ['build'] },
  { named: ['break'], steps: ['build', 'break'], added: ['build'] },
])('a plan of $named plays $steps', ({ named, steps, added }) => {
  const { plan, content, additions } = resolve(...named);
  expect(plan.steps).toEqual(steps);
  expect(listMain(content).map(({ id }) => id)).toEqual(steps);
  expect(additions.map(({ step }) => step.id)).toEqual(added);
});

it('skips unknown ids, and is the whole workshop if it knows none', () => {
  expect(resolve('typo', 'recap')).toMatchObject({ plan: { steps: ['recap'] }, unknownIds: ['typo'] });
  expect(resolve('typo', 'constructor').content).toBe(CONTENT);
});

it('recalculates the times', () => {
  const schedule = getSchedule(getLessonPath(resolve('problem', 'recap').content).main);
  expect(schedule.map(({ fromMinute, toMinute }) => [fromMinute, toMinute])).toEqual([
    [0, 2],
    [2, 4],
  ]);
});

it('removes what refers to a step that is left out', () => {
  const { content } = resolve('problem', 'recap');
  expect(listMain(content)).toMatchObject([
    { notes: 'Ask why. Move on.', more: [{ label: 'Aside' }] },
    { say: '- Cure it.\n- Go home.', moreFixes: [{ say: 'General' }] },
  ]);
  expect(content.contingencies).toEqual([]);
});

it('keeps what refers to a step of the plan, and offers a ticked optional step only once', () => {
  const { content } = resolve('aside', 'build');
  expect(listMain(content)[0]).toMatchObject({ notes: expect.stringContaining('later'), more: [{ label: 'Tip' }] });
  expect(content.contingencies).toHaveLength(1);
});

it('lists the steps that can’t stay without another', () => {
  const dependants = listDependants(getLessonPath(CONTENT), 'problem').map(({ id }) => id);
  expect(dependants.toSorted()).toEqual(['aside', 'cure', 'second-aside', 'tip']);
});

it('survives a link', () => {
  const plan = { steps: ['naive', 'recap'], language: 'csharp' } as const;
  expect(to.lesson('01-work-queues', '', '', { steps: plan.steps })).toBe('#/learn/01-work-queues?steps=naive,recap');
  expect(parsePlan(parseRoute(`${to.runSheet('01-work-queues', plan)}.`).query)).toEqual(plan);
});

it.each([
  { search: 'steps=', keys: [] },
  { search: 'steps=naive%2C%20recap,,&lang=typescript', keys: ['steps=naive,recap'] },
  { search: 'steps=a%26s%3Db&lang=java', keys: ['steps=a%26s%3Db'] },
])('reads $search', ({ search, keys }) => {
  expect(getPlanKeys(parsePlan(new URLSearchParams(search)))).toEqual(keys);
});

describe.each(workshops)('workshop %#', ({ content }) => {
  const path = getLessonPath(content);
  const ids = listPlannableSteps(content).map(({ step }) => step.id);

  it('can plan every step, in an order that a room accepts', () => {
    expect(ids.toSorted()).toEqual([...path.all.keys()].toSorted());
    const { content: everything, plan } = resolvePlan(content, { steps: ids.toReversed() });
    expect(listMain(everything).map(({ id }) => id)).toEqual(ids);
    const place = { lesson: 'id', stage: 'context', step: ids[0], plan };
    expect(parsePresenterUpdate(JSON.stringify({ sinceMs: 0, tab: 'screen', place }))).toMatchObject({ place });
  });

  it('gives each step alone what it needs, and no id twice', () => {
    for (const id of ids) {
      const { plan, content: planned } = resolvePlan(content, { steps: [id] });
      const needs = plan.steps!.flatMap((step) => getNeeds(path, path.all.get(step)!));
      expect(plan.steps, id).toEqual(expect.arrayContaining([id, ...needs]));
      const { main, all } = getLessonPath(planned);
      expect(
        main.filter((placed) => all.get(placed.step.id) !== placed),
        id,
      ).toEqual([]);
    }
  });
});
