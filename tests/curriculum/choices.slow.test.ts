import { beforeAll, describe, expect, it } from 'vitest';
import { getOptions } from '../../src/curriculum/choice.ts';
import { getReplacedRuns, isPlayed } from '../../src/curriculum/step.ts';
import { findFix } from '../../src/curriculum/verdict.ts';
import { getWrongFixScenario } from '../../src/features/lessons/stepRun.ts';
import { playToVerdict } from '../../src/features/panels/playToVerdict.ts';
import { loadCatalogue } from '../../src/state/catalogues.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { findPreset } from './support/playToVerdict.ts';
import { getProse, render, workshops } from './support/workshops.ts';

/** These fit a phone of 390 × 664 below the picture. */
const MAX_LENGTHS = { question: 90, say: 44, result: 26, because: 170, rightWhen: 100 };

const choices = workshops.flatMap(({ lesson, content, path, placed }) =>
  placed.flatMap(({ step, previous, detour }) => {
    if (!isPlayed(step) || step.choice === undefined) return [];
    const last = path.all.get(previous ?? detour?.from ?? '');
    // A failed attempt at the same problem may come between the problem and its choice.
    const before = last?.fix === step.id ? [last, path.all.get(last.previous ?? '')] : [last];
    return { name: `${lesson.id}/${step.id}`, step, before, choice: step.choice, verdicts: content.verdicts };
  }),
);

describe.each(choices)('the choice of $name', ({ step, before, choice, verdicts }) => {
  const world = getPresetWorld(step.preset);
  const preset = getPreset(step.preset);
  beforeAll(() => loadCatalogue(world.id));

  it('follows or replaces its problem, whose fixes lead to the right option', () => {
    const runs = [...before.map((placed) => placed?.step), ...getReplacedRuns(step)];
    expect(runs.map((run) => run?.preset)).toContain(choice.problem);
    expect(findFix(verdicts, choice.problem, step.preset)).toBeDefined();
  });

  it('doesn’t give away the right option', () => {
    const [right, ...wrong] = [choice, ...choice.wrong].map(({ say }) => say.length);
    expect(right).toBeLessThanOrEqual(Math.max(...wrong));
    const { result, concept, say, code } = verdicts[choice.problem]!;
    const earlier = [result, concept, say, code?.say, step.title, choice.question, choice.say].join('\n');
    expect(render(earlier).toLowerCase()).not.toContain(verdicts[step.preset]!.concept.toLowerCase());
  });

  it('has a question and options that fit a phone', () => {
    expect(choice.question.length).toBeLessThanOrEqual(MAX_LENGTHS.question);
    for (const { say } of getOptions(choice)) expect(say.length, say).toBeLessThanOrEqual(MAX_LENGTHS.say);
    const result = render(choice.result, { ...playToVerdict(world, preset), getPreset: findPreset });
    expect(result).not.toMatch(/\{|NaN|undefined/);
    expect(result.length).toBeLessThanOrEqual(MAX_LENGTHS.result);
  });

  describe.each(choice.wrong)('$say', (fix) => {
    const rule = { when: [fix.failsWhen] };

    it('fails in a way that the right option never does', () => {
      expect(playToVerdict(world, getWrongFixScenario(preset, fix), rule).isRevealed).toBe(true);
      expect(playToVerdict(world, preset, rule).isRevealed).toBe(false);
    });

    it('takes its numbers from its own run, and fits a phone', () => {
      const source = { ...playToVerdict(world, getWrongFixScenario(preset, fix), rule), getPreset: findPreset };
      for (const name of ['result', 'because', 'rightWhen'] as const) {
        const text = fix[name] ?? '';
        expect(getProse(text)).not.toMatch(/\d/);
        expect(render(text, source)).not.toMatch(/\{|NaN|undefined/);
        expect(render(text, source).length, text).toBeLessThanOrEqual(MAX_LENGTHS[name]);
      }
      expect(fix.because, 'the last page quotes it without the run').not.toContain('{metric.');
      if (fix.rightWhen) expect(fix.rightWhen).toMatch(/^This change helps when /);
    });
  });
});
