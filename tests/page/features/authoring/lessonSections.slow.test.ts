import { describe, expect, it } from 'vitest';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getReplacedRuns } from '#engine/curriculum/step.ts';
import { getSections, listSections } from '#engine/curriculum/stepSections.ts';
import { type CustomLesson, checkLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { loadCustomContent } from '#page/features/authoring/lessons/customSteps.ts';
import { loadSection, toCustomCards } from '#page/features/authoring/lessons/sections.ts';
import { getLessonSteps } from '#page/features/lessons/lessonSteps.ts';
import { loadStepScenario } from '#page/features/lessons/stepRun.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { reusableSections } from '#worlds/registry/workshops/reusableSections.prepared.ts';
import { readPins } from '../../../../scripts/pins/store.ts';

type Release = { readonly names: { readonly lessons?: { readonly [id: string]: { readonly pieces: string[] } } } };

const toLesson = (cards: CustomLesson['cards']): CustomLesson => ({ format: 1, title: 'Mine', cards });
const load = (...cards: CustomLesson['cards']) => loadCustomContent(toLesson(cards));
const loadIds = async (...cards: CustomLesson['cards']) => (await load(...cards)).stages.context.map(({ id }) => id);

describe.each(lessons)('the sections of $title', (lesson) => {
  const released = new Set(
    readPins<Release>('surface').flatMap(([, { names }]) => names.lessons?.[lesson.id]?.pieces ?? []),
  );

  it('include every released one, and each of their steps opens', async () => {
    // A workshop that is in no release yet is tested with its current sections.
    const ids = released.size > 0 ? released : getSections(await getLessonSteps(lesson).load()).keys();
    expect(released.size > 0 || lesson === lessons.at(-1)).toBe(true);
    for (const id of ids) {
      const content = await load(`${lesson.id}/${id}`);
      expect(content.cards[0]!.section?.id).toBe(id);
      expect(content.stages.context.length, id).toBeGreaterThan(0);
      for (const { step } of getLessonPath(content).all.values())
        expect(await loadStepScenario(step), `${id}: ${step.id}`).toMatchObject({ ok: true });
    }
  });

  it('never take in a step only because it has the same id', async () => {
    for (const { id, steps } of getSections(await getLessonSteps(lesson).load()).values())
      if (steps.length > 1) expect(steps.filter(({ sections }) => !sections?.includes(id))).toEqual([]);
  });

  it('in the picker cover every step but the playground, the shift and the program, and those of the main path fit into one lesson', async () => {
    const workshop = await getLessonSteps(lesson).load();
    const offered = reusableSections.find((one) => one.lesson === lesson.id)!.sections;
    const toReference = ({ id }: { readonly id: string }) => `${lesson.id}/${id}`;
    const mainPath = offered.filter(({ isOptional }) => !isOptional).map(toReference);
    expect(checkLesson(toLesson(mainPath))).toMatchObject({ ok: true });
    const withoutCard = (ids: readonly string[]) => ids.map((id) => id.replace(/^\d+-/, ''));
    // A custom lesson has no playground, no shift and no program.
    const isImportable = (id: string) =>
      !['sandbox', 'shift', 'your-worker', 'your-balancer'].includes(id) &&
      getLessonPath(workshop).all.get(id)?.step.kind !== 'program';
    const mainIds = getLessonPath(workshop).main.map(({ step }) => step.id);
    expect(withoutCard(await loadIds(...mainPath))).toEqual(expect.arrayContaining(mainIds.filter(isImportable)));
    // Without verdicts, the path has no generated fix steps.
    const written = [...getLessonPath({ ...workshop, verdicts: {} }).all.values()]
      .flatMap(({ step }) => [step, ...getReplacedRuns(step)])
      .map(({ id }) => id)
      .filter(isImportable);
    expect(withoutCard(await loadIds(...offered.map(toReference))).sort()).toEqual(written.sort());
  });

  it('convert to custom cards that form a valid lesson', async () => {
    const converted = listSections(await getLessonSteps(lesson).load()).flatMap((section) => {
      const cards = toCustomCards(section);
      return cards === undefined ? [] : [{ section, cards }];
    });
    expect(converted.length).toBeGreaterThan(8);
    for (const { section, cards } of converted) {
      expect(checkLesson(toLesson(cards)), section.id).toMatchObject({ ok: true });
      expect(JSON.stringify(cards), section.id).not.toMatch(/\]\(|undefined|can’t be opened/);
      expect(JSON.stringify((await load(...cards)).stages), section.id).not.toContain('can’t be opened');
    }
  });
});

describe('an imported section', () => {
  it('puts its optional steps on the path, after the fix, and no longer links to them', async () => {
    const { main } = getLessonPath(await load('03-leader-election/herd-of-watchers', '01-work-queues/naive'));
    expect(main.map(({ step }) => step.id)).toEqual([
      ...['1-watchers', '1-watch-predecessor'],
      ...['2-naive', '2-lost-job'],
    ]);
    expect(main[0]!.fix).toBe('1-watch-predecessor');
    const links = main.flatMap((placed) => placed.links.map(({ step }) => step));
    expect(links).toContain('2-a-photo');
    expect(links).not.toContain('2-lost-job');
  });

  it('has steps of its own each time that it is imported', async () => {
    const once = getLessonPath(await load('05-streams/hot-key'));
    const twice = getLessonPath(await load('05-streams/hot-key', '05-streams/hot-key'));
    expect(twice.all.size).toBe(2 * once.all.size);
  });

  it('leaves out the steps that another section has already played', async () => {
    const content = await load('05-streams/commit-modes', '05-streams/commit-outcomes');
    const ids = content.stages.context.map(({ id }) => id);
    expect(ids.filter((id) => id.endsWith('-commit-first'))).toEqual(['1-commit-first']);
    expect(ids).toContain(content.cards[1]!.steps[0]!.id);
  });

  it('plays a replaced run as a bet, and brings its goal and its choice', async () => {
    const { main } = getLessonPath(await load('04-consensus/at-most-once'));
    expect(main.map(({ step }) => [step.preset, 'goal' in step, 'choice' in step])).toEqual([
      ['at-most-once', false, false],
      ['at-least-once', true, false],
      ['exactly-once', false, true],
    ]);
    expect(main[0]!.fix).toBe('1-retries');
  });

  it('opens at the right step from a position that an earlier release has saved', async () => {
    const path = getLessonPath(await load('04-consensus/safe', '04-consensus/at-most-once'));
    expect(findStep(path, '2-lost-messages')?.step.id).toBe('2-retries');
    expect(findStep(path, '2-no-retries')?.step.id).toBe('2-no-retries');
  });

  it('becomes plain bets when the author changes its words', async () => {
    const cards = toCustomCards((await loadSection('04-consensus/at-most-once'))!)!;
    const steps = (await load(...cards)).stages.context;
    expect(steps.map(({ preset }) => preset)).toEqual(['at-most-once', 'at-least-once', 'exactly-once']);
    for (const step of steps) {
      expect('goal' in step || 'choice' in step).toBe(false);
      expect(await loadStepScenario(step)).toHaveProperty('value.answers');
    }
  });

  it('keeps its own workshop’s sliders', async () => {
    const { origins } = await load('01-work-queues/rule', '03-leader-election/rule');
    const [first, , third] = await Promise.all(lessons.map((lesson) => getLessonSteps(lesson).load()));
    expect(origins?.get('1-rule')?.challenge).toBe(first!.challenge);
    expect(origins?.get('2-rule')?.challenge).toBe(third!.challenge);
  });
});

describe('the author’s cards', () => {
  it('keep all their text, also if the run is invalid', async () => {
    const { stages } = await load(
      { say: 'One', after: 'Two' },
      { run: { preset: 'no-such-run' }, say: 'Three', after: 'Four', notes: 'Five' },
      { run: { preset: 'hot-key' }, say: 'Six', after: 'Seven' },
    );
    expect(stages.context).toMatchObject([
      { kind: 'read', preset: 'hot-key', say: 'One\n\nTwo', isUntrusted: true },
      { kind: 'read', say: expect.stringMatching(/can’t be opened: .*no-such-run.*\n\nThree\n\nFour$/), notes: 'Five' },
      { kind: 'run', preset: 'hot-key', say: 'Six', after: 'Seven', isUntrusted: true },
    ]);
  });

  it('may name a preset that is in no section', async () => {
    const { stages } = await load('01-work-queues/hot-key');
    expect(stages.context).toMatchObject([{ kind: 'run', preset: 'hot-key' }]);
  });
});

it('a released link to a card whose step has merged into an earlier card opens that step', async () => {
  const path = getLessonPath(await load('01-work-queues/rule', '01-work-queues/attack'));
  expect(findStep(path, '2-stress-test')?.step.id).toBe('1-rule');
});
