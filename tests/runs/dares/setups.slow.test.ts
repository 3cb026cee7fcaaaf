import { describe, expect, it } from 'vitest';
import { readOption } from '#engine/simulation/scenarios/fixRows.ts';
import { getParametersBefore } from '#runs/analysis/fixes/changes.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { getPlayground, PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { askStory, askWhatHelps, readCounterfactual, readScore } from '../forks/support.ts';
import { readCases } from './cases.ts';
import { playSetup, type Sample, type Step, type Variant } from './playSetup.ts';

/** Each has its own moment, because some worlds draw no random numbers. */
const VARIANTS: readonly Variant[] = [{}, { seed: 23, shift: 1.11 }, { seed: 24, shift: 5.18 }];
const SAMPLED_VARIANTS = IS_FULL_SWEEP ? VARIANTS : VARIANTS.slice(0, 2);
const GAIN_WITHIN_SECONDS = 20;

function measure(samples: readonly Sample[], key: string, fromSecond: number): readonly [string, number] {
  const id = key.replace(/^[+^]/, '');
  const values = samples.slice(Math.floor(2 * fromSecond)).map(({ figures }) => figures.get(id) ?? 0);
  if (key.startsWith('^')) return [id, Math.max(...values)];
  return [id, values.at(-1)! - (key.startsWith('+') ? values[0]! : 0)];
}

describe.each(SETUP_IDS)('%s', (preset) => {
  const { dares, fixes } = getPlayground(preset);
  const cases = readCases(preset);
  const open = (steps: readonly Step[], seconds: number) => {
    const { scenario, endMicros } = playSetup(preset, steps, seconds, { dares: [] });
    return new PlaygroundDriver(scenario, endMicros);
  };

  it('has no harm, and meets no stage of a dare, in three untouched minutes', () => {
    const { samples, progress } = playSetup(preset, [], 180);
    for (const id of cases.zeroWhenUntouched) expect(measure(samples, `+${id}`, 0)).toEqual([id, 0]);
    expect(progress.map(({ metCount }) => metCount)).toEqual([0, 0, 0]);
  });

  it.each(cases.checks.map((check) => [check.what, check] as const))(
    'check: %s',
    (_, { steps, arms, from, to, figures, holds, share = 1 }) => {
      const isTrue = new Function(...Object.keys(arms), `return ${holds}`);
      const variants = share < 1 ? VARIANTS : SAMPLED_VARIANTS;
      const results = variants.map((variant) =>
        Object.entries(arms).map(([name, arm]) => {
          const options = { ...variant, waits: name !== 'atOnce', dares: [] };
          const { samples } = playSetup(preset, [...steps, ...arm], to, options);
          return Object.fromEntries(figures.map((key) => measure(samples, key, from + (variant.shift ?? 0))));
        }),
      );
      expect(results.filter((result) => isTrue(...result)).length, JSON.stringify(results)).toBeGreaterThanOrEqual(
        Math.floor(share * variants.length),
      );
    },
  );

  const settings = fixes.flatMap((row) =>
    row.options
      .filter(({ improves, isUnlisted }) => improves && !isUnlisted)
      .map((option) => [row.id, option.id, option] as const),
  );

  it.each(settings)(
    'gain: the counterfactual shows that of %s:%s, and What helps offers it',
    (rowId, optionId, option) => {
      const { steps, seconds = GAIN_WITHIN_SECONDS, askAt, meter, notOffered } = cases.gains[`${rowId}:${optionId}`]!;
      const player = open(steps, steps.at(-1)![0] + seconds);
      expect(readCounterfactual(player)!.change.gestures.map((gesture) => gesture.option)).toEqual([option]);
      const { win, meters } = readScore(player);
      expect(meters.find(({ outcome }) => outcome === win!.gain?.outcome)?.gain).toBeGreaterThan(0);
      expect(meters.some(({ outcome, gain }) => gain > 0 && option.improves!.includes(outcome.id))).toBe(true);
      if (notOffered !== undefined) return;
      const unfixed = open(
        steps.filter(([, id, value]) => id !== rowId || value !== optionId),
        askAt!,
      );
      const { offers, lines } = askWhatHelps(unfixed, meter);
      const ahead = offers.flatMap(({ moves }) => moves.map(({ setting }) => setting?.option));
      const fromStart = ahead.includes(option) ? [] : askStory(unfixed, meter).cures;
      const row = fixes.find(({ id }) => id === rowId)!;
      const isCure = fromStart.some(
        ({ run }) =>
          readOption(row, getParametersBefore({ ...unfixed.state.scenario, script: run.script }, Infinity)) === option,
      );
      expect(ahead.includes(option) || isCure, [...lines, ...fromStart.map(({ label }) => label)].join('\n')).toBe(
        true,
      );
    },
  );

  describe.each(dares.map((dare) => [dare.id, dare] as const))('dare %s', (id, dare) => {
    const { seconds, solution, otherSolutions, cheats } = cases.dares[id]!;
    function countStages(steps: readonly Step[], variant: Variant): number {
      const { progress } = playSetup(preset, steps, seconds, { ...variant, dares: [dare], endsWhenSolved: true });
      return progress[0]!.metCount;
    }

    it('is met by its solution, also at half the pace', () => {
      for (const variant of [...VARIANTS, { pace: 2 }])
        expect(countStages(solution, variant), JSON.stringify(variant)).toBe(dare.stages.length);
    });

    it('is met by other sensible solutions', () => {
      expect(otherSolutions).not.toEqual({});
      for (const [name, steps] of Object.entries(otherSolutions))
        expect(countStages(steps, {}), name).toBe(dare.stages.length);
    });

    it.each(Object.entries(cheats))('is not met by the cheat “%s”', (_, steps) => {
      for (const variant of SAMPLED_VARIANTS)
        expect(countStages(steps, variant), JSON.stringify(variant)).toBeLessThan(dare.stages.length);
    });
  });
});
