import { describe, expect, it } from 'vitest';
import { sumBy } from '#common/utils/math.ts';
import { withEstimates } from '#engine/curriculum/csharpEstimates.ts';
import { stageIds } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { SERVICE_FACTS } from '#engine/curriculum/reference/services.ts';
import { BREAK_MINUTES } from '#engine/curriculum/schedule.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { getStepIds, getTextFields, isPlayed, type Step } from '#engine/curriculum/step.ts';
import { getSections } from '#engine/curriculum/stepSections.ts';
import { getVerdictCode } from '#engine/curriculum/verdict.ts';
import { getSettingsTable } from '#engine/curriculum/verdictSettings.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { library } from '#worlds/registry/library.ts';
import { PROGRAM_LOCATIONS } from '#worlds/registry/programIds.ts';
import { isListed } from '#worlds/registry/worldIndex.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { CORE_IDEAS, OPTIONAL_IDEAS } from '../../support/coreIdeas.ts';
import { getPreset, presetIds } from './support/library.ts';
import { findPreset, playToVerdict } from './support/playToVerdict.ts';
import {
  getNodes,
  getProse,
  getStepTexts,
  getTaskTexts,
  getVerdictTexts,
  render,
  workshops,
} from './support/workshops.ts';

/** These leave time for their optional playground. */
const SHORTER_WORKSHOP_MINUTES: { readonly [id: string]: number } = { '05-streams': 69.5, '06-shared-state': 71.5 };

/** Labels have one line in a menu, a badge or a heading. `textFit.test.ts` checks that the sentences fit. */
const MAX_LABEL_LENGTHS = { title: 32, result: 26, concept: 32, link: 40 };
const WORDS_PER_MINUTE = 200;
const MINUTES_PER_BET = 0.75;
/** To write an answer, and to hear two or three. */
const MINUTES_PER_QUESTION = 3;

const countWords = (text: string): number => text.split(/[ \n]+/).filter(Boolean).length;
const getSource = (step: Step) => ({ scenario: getPreset(step.preset), getPreset: findPreset });

type Release = { names: { lessons?: { [id: string]: { pieces: string[]; guesses: string[] } } } };
const releases = readPins<Release>('surface');

describe.each(workshops)('$lesson.id', ({ lesson, content, path, main, placed, steps }) => {
  const mainSteps = main.map(({ step }) => step);
  const verdicts = Object.entries(content.verdicts);

  it('has unique step ids that fit a link and the live protocol', () => {
    const count = (list: readonly Step[]): number =>
      sumBy(list, ({ more = [] }) => 1 + sumBy(more, (detour) => count(detour.steps)));
    const generated = placed.filter(({ step, detour }) => step.id === `${detour?.from}-fix`);
    expect(placed).toHaveLength(count(mainSteps) + generated.length);
    const ids = placed.flatMap(({ step }) => getStepIds(step));
    expect(ids).toEqual([...new Set(ids)]);
    for (const id of ids) expect(id).toMatch(/^[a-z][a-z\d-]{0,59}$/);
  });

  it('shows a preset of its own world beside each step', () => {
    for (const { id, preset } of steps) expect(findPreset(preset)?.world, id).toBe(lesson.world);
  });

  it('has six stages, which take about an hour and a half', () => {
    const stages = getStages(path);
    expect(stages.map(({ id }) => id)).toEqual(stageIds);
    const total = sumBy(stages, ({ minutes }) => minutes);
    expect(total).toBeGreaterThanOrEqual(SHORTER_WORKSHOP_MINUTES[lesson.id] ?? 75);
    expect(total + BREAK_MINUTES).toBeLessThanOrEqual(90);
  });

  it.each([undefined, 'csharp'] as const)(
    'gives each step time for its text, bet, run and question (%s)',
    (language) => {
      const tight = getLessonPath(withEstimates(content, language)).main.flatMap(({ step }) => {
        const verdict = isPlayed(step) ? content.verdicts[step.preset] : undefined;
        const texts = [
          ...(step.kind === 'code' ? [] : getStepTexts(step)),
          ...(verdict ? getVerdictTexts(verdict) : []),
        ];
        const needed =
          countWords(render(texts.join(' '))) / WORDS_PER_MINUTE +
          (isPlayed(step) ? MINUTES_PER_BET + playToVerdict(step.preset).wallMs / 60_000 : 0) +
          (step.kind === 'ask' ? MINUTES_PER_QUESTION - 1 : 0);
        return needed > step.minutes ? `${step.id}: ${needed.toFixed(1)} of ${step.minutes}` : [];
      });
      expect(tight).toEqual([]);
    },
  );

  it.each([
    ['its core ideas on the main path', CORE_IDEAS, mainSteps],
    ['its other ideas in some step', OPTIONAL_IDEAS, placed.map(({ step }) => step)],
  ])('plays and names %s', (_, ideas, candidates) => {
    const named = candidates
      .flatMap((step) => {
        if (!isPlayed(step) || step.after !== undefined) return [];
        const { concept, say } = content.verdicts[step.preset] ?? {};
        return [concept, say, ...(step.choice?.wrong.map((fix) => fix.concept) ?? [])];
      })
      .map((text = '') => render(text).toLowerCase())
      .join('\n');
    expect((ideas[lesson.id] ?? []).filter((idea) => !named.includes(idea.toLowerCase()))).toEqual([]);
  });

  it('has short titles, and few and short links', () => {
    for (const step of steps) {
      expect.soft(step.title.length, step.title).toBeLessThanOrEqual(MAX_LABEL_LENGTHS.title);
      for (const { label } of step.more ?? [])
        expect.soft(label.length, label).toBeLessThanOrEqual(MAX_LABEL_LENGTHS.link);
      const { links = [] } = path.all.get(step.id) ?? {};
      const inVerdict = links.filter(({ isInVerdict }) => isInVerdict).length;
      const buttons = links.filter(({ isButton }) => isButton).length;
      expect.soft(buttons, step.id).toBeLessThanOrEqual(step.id === 'shift' ? 1 : 0);
      expect.soft(links.length - inVerdict - buttons, step.id).toBeLessThanOrEqual(isPlayed(step) ? 1 : 3);
      expect.soft(inVerdict, step.id).toBeLessThanOrEqual(isPlayed(step) && !step.closerLook ? 1 : 0);
    }
  });

  it('plays a fix only after the verdict that proposes it, or after the problem of its choice', () => {
    for (const { step, previous, detour } of placed.filter((one) => one.step.kind === 'fix')) {
      const before = path.all.get((previous ?? detour?.from)!)!;
      const followsProblem = isPlayed(step) && step.choice?.problem === before.step.preset;
      expect(before.fix === step.id || followsProblem, step.id).toBe(true);
    }
  });

  it('stops at an exercise', () => {
    expect(mainSteps.some(({ kind }) => kind === 'code' || kind === 'program')).toBe(true);
    for (const step of steps) if ('exercise' in step) expect(exercises.map(({ id }) => id)).toContain(step.exercise);
  });

  it('lets a phone send an answer to each text field of the main path, and recalls only earlier answers', () => {
    const fields: string[] = [];
    for (const step of mainSteps) {
      if (step.kind !== 'ask') continue;
      if (step.recalls !== undefined) expect(fields, step.id).toContain(step.recalls);
      if (step.field === undefined) continue;
      expect(step.field, step.id).toMatch(/^[a-z][a-z-]{0,40}$/);
      fields.push(step.field);
    }
  });

  it('keeps the released section ids and text fields', () => {
    const sections = [...getSections(content).keys()];
    const fields = steps.flatMap((step) => Object.keys(getTextFields(step)));
    for (const [, { names }] of releases) {
      const { pieces = [], guesses = [] } = names.lessons?.[lesson.id] ?? {};
      expect(pieces.filter((id) => !sections.includes(id))).toEqual([]);
      expect(guesses.filter((id) => !fields.includes(id))).toEqual([]);
    }
  });

  it('fills every placeholder of its steps', () => {
    const texts = steps.flatMap((step) =>
      [...getStepTexts(step), step.notes ?? ''].flatMap((text) =>
        getNodes(text).flatMap((node) =>
          typeof node === 'object' && node.is === 'number' ? render(node.typed, getSource(step)) : [],
        ),
      ),
    );
    expect(texts.filter((text) => /\{|NaN|undefined|true|false/.test(text))).toEqual([]);
  });

  it('links only to concepts, pages and presets that exist, and to https addresses', () => {
    const texts = [
      ...steps.flatMap(getStepTexts),
      ...steps.flatMap(getTaskTexts),
      ...verdicts.flatMap(([, verdict]) => getVerdictTexts(verdict)),
    ];
    const targets = texts
      .flatMap(getNodes)
      .flatMap((node) => (typeof node === 'object' && node.is === 'link' ? node.to : []));
    const isKnown = (to: string) =>
      /^https:\/\/|^#\/(?:cloud|concepts|csharp|limits|reading)$/.test(to) ||
      STACK_CHECKS.some(({ id }) => to === `#/check?stack=${id}`) ||
      Object.keys(PROGRAM_LOCATIONS).some((id) => to === `#/build/${id}`) ||
      presetIds.some((id) => to === `#/play?s=${id}`) ||
      concepts.some(({ id }) => id === to);
    expect(targets.filter((to) => !isKnown(to))).toEqual([]);
  });

  it('has a verdict for each listed preset of its world, and for no other world’s', () => {
    const presets = library.filter(({ world }) => world === lesson.world);
    const missing = presets.filter((one) => isListed(one.preset) && !content.verdicts[one.preset!]);
    expect(missing.map(({ preset }) => preset)).toEqual([]);
    for (const [preset] of verdicts) expect(findPreset(preset)?.world, preset).toBe(lesson.world);
    for (const step of steps) if (isPlayed(step)) expect(content.verdicts, step.id).toHaveProperty([step.preset]);
  });

  it('reaches the verdict of each step by the primary button alone', () => {
    const played = steps.filter((step) => isPlayed(step) && step.rule === undefined);
    expect(played.filter(({ preset }) => !playToVerdict(preset).isRevealed).map(({ id }) => id)).toEqual([]);
  });

  describe.each(verdicts)('the verdict of %s', (preset, verdict) => {
    it('takes its numbers from the run', () => {
      for (const text of getVerdictTexts(verdict)) {
        expect(getProse(text)).not.toMatch(/\d/);
        const placeholders = getNodes(text).flatMap((node) =>
          typeof node === 'object' && node.is === 'number' ? render(node.typed, playToVerdict(preset)) : [],
        );
        for (const value of placeholders) expect(value).not.toMatch(/\{|NaN|undefined|true|false/);
      }
    });

    it('has short labels, and at most two facts about real systems', () => {
      const { code, settings } = verdict;
      for (const name of ['result', 'concept'] as const) {
        const shown = render(verdict[name], playToVerdict(preset));
        expect(shown.length, shown).toBeLessThanOrEqual(MAX_LABEL_LENGTHS[name]);
      }
      expect((settings?.names.length ?? 0) + (code === undefined ? 0 : 1)).toBeLessThanOrEqual(2);
    });

    it('says what a real system calls it', () => {
      const service = Object.values(SERVICE_FACTS).find((facts) => facts.preset === preset);
      expect(verdict.settings ?? verdict.code ?? getVerdictCode(verdict) ?? service?.fact).toBeDefined();
      if (verdict.settings === undefined) return;
      const scenario = getPreset(preset);
      const sides = scenario.compare
        ? (['first', 'second'] as const).map((side) => getSideScenario(scenario, side))
        : [scenario];
      for (const { key, values } of getSettingsTable(verdict.settings, sides).rows)
        expect([key, ...values]).not.toContain(undefined);
    });

    it('offers a fix that ends, and that declares the guarantees which it leaves violated', () => {
      const seen = [preset];
      for (let { fix } = verdict; fix !== undefined; fix = content.verdicts[fix.preset]?.fix) {
        expect(presetIds).toContain(fix.preset);
        expect(seen).not.toContain(fix.preset);
        seen.push(fix.preset);
        const declared = (getPreset(fix.preset).expects ?? []).flatMap((one) =>
          'promise' in one && one.is === 'broken' ? one.promise : [],
        );
        expect(new Set(declared), fix.preset).toEqual(new Set(playToVerdict(fix.preset).violated));
        expect(playToVerdict(fix.preset).isRevealed, fix.preset).toBe(true);
      }
      expect(seen.length).toBeLessThanOrEqual(5);
    });
  });
});
