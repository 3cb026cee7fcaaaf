import { beforeAll, describe, expect, it } from 'vitest';
import { getReplacedRuns, isPlayed } from '#engine/curriculum/step.ts';
import { findFix } from '#engine/curriculum/verdict.ts';
import { getWrongFixScenario } from '#page/features/lessons/stepRun.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { findPreset } from './support/playToVerdict.ts';
import { getProse, render, workshops } from './support/workshops.ts';

/** A result is a badge of one line. `textFit.test.ts` checks that the sentences fit. */
const MAX_RESULT_LENGTH = 26;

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

  it('has a short result', () => {
    const result = render(choice.result, { ...playToVerdict(world, preset), getPreset: findPreset });
    expect(result).not.toMatch(/\{|NaN|undefined/);
    expect(result.length).toBeLessThanOrEqual(MAX_RESULT_LENGTH);
  });

  describe.each(choice.wrong)('$say', (fix) => {
    const rule = { when: [fix.failsWhen] };

    it('fails in a way that the right option never does', () => {
      expect(playToVerdict(world, getWrongFixScenario(preset, fix), rule).isRevealed).toBe(true);
      expect(playToVerdict(world, preset, rule).isRevealed).toBe(false);
    });

    it('takes its numbers from its own run, and has a short result', () => {
      const source = { ...playToVerdict(world, getWrongFixScenario(preset, fix), rule), getPreset: findPreset };
      for (const name of ['result', 'because', 'rightWhen'] as const) {
        const text = fix[name] ?? '';
        expect(getProse(text)).not.toMatch(/\d/);
        expect(render(text, source)).not.toMatch(/\{|NaN|undefined/);
      }
      expect(render(fix.result, source).length, fix.result).toBeLessThanOrEqual(MAX_RESULT_LENGTH);
      expect(fix.because, 'the last page quotes it without the run').not.toContain('{metric.');
    });
  });
});
